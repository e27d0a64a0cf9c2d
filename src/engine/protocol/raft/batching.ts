/**
 * Raft for a service that collects changes and carries them out at set times. Whoever leads when its clock
 * shows a multiple of the interval puts the batch into the log; while nobody leads, a batch is left out.
 */
import type { KindOf } from '../../data/record.ts';
import { CALLERS, clientOf, operationId, ordinalOf } from '../../model.ts';
import type { Key, Micros, OperationId, Protocol, Request } from '../../model.ts';
import type { RaftTypes } from './state.ts';

/** Beyond the clients in whose names answers to calls are written into a log (errands.ts). */
const BATCHES = 4 * CALLERS;

/** `first`: the oldest change that waits for it, after which it is named. */
function batchOf(key: Key, first: OperationId, at: Micros): Request {
  const client = clientOf(first) + BATCHES;
  const change = { kind: 'act', name: 'batch', fields: { at } } as const;
  return { id: operationId(client, ordinalOf(first)), client, op: { f: 'update', key, change } };
}

export function createBatchingRaft(
  raft: Protocol<RaftTypes>,
  keys: readonly Key[],
  kindOf: KindOf,
): Protocol<RaftTypes> {
  const batched = keys.flatMap((key) => {
    const { batches } = kindOf(key);
    return batches ? [{ key, ...batches }] : [];
  });
  // The same for all keys of a service (scenario/payment-references.ts).
  const { every } = batched[0]!;
  return {
    ...raft,
    step(state, input, config, out) {
      const { now, steady = now } = input;
      const isTime = input.kind === 'timeout' && input.timer === 'batch';
      if (!isTime) raft.step(state, input, config, out);
      if (isTime || input.kind === 'started') {
        const wait = every * (Math.floor(now / every) + 1) - now;
        out.setTimer('batch', wait, wait);
      }
      if (!isTime || state.role.kind !== 'leader') return;
      for (const { key, first } of batched) {
        const oldest = first(raft.held(state, key));
        if (oldest === undefined) continue;
        const request = batchOf(key, oldest, now);
        raft.step(state, { kind: 'invoke', now, steady, request }, config, out);
      }
    },
  };
}
