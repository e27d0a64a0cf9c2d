/**
 * Wraps Raft for a service that applies changes in periodic batches. The leader logs a batch at each multiple of
 * the interval on its clock. If there is no leader at that time, the batch is skipped.
 */
import type { DataKindLookup } from '../../datatypes/record.ts';
import { FIRST_SERVICE_CLIENT_ID, clientOf, packOperationId, ordinalOf } from '../../model.ts';
import type { Key, Micros, OperationId, Protocol, Request } from '../../model.ts';
import type { RaftTypes } from './state.ts';

/**
 * A batch is logged as a request, so it needs an operation id that no real request has. The id is
 * built from a client id plus this offset.
 */
const BATCH_CLIENT_OFFSET = 4 * FIRST_SERVICE_CLIENT_ID;

/** Builds the request that applies a key's queued changes as one batch. `first` is the id of the oldest change. */
function batchOf(key: Key, first: OperationId, at: Micros): Request {
  const client = clientOf(first) + BATCH_CLIENT_OFFSET;
  const change = { kind: 'act', name: 'batch', fields: { at } } as const;
  return {
    id: packOperationId(client, ordinalOf(first)),
    client,
    op: { f: 'update', key, change },
  };
}

/** Wraps `raft` so that the leader periodically applies each key's queued changes as one batch. */
export function createBatchingRaft(
  raft: Protocol<RaftTypes>,
  keys: readonly Key[],
  kindOf: DataKindLookup,
): Protocol<RaftTypes> {
  const batched = keys.flatMap((key) => {
    const { batches } = kindOf(key);
    return batches ? [{ key, ...batches }] : [];
  });
  // Take the batch interval from the first key. Validation ensures that all of a service's keys
  // have the same one.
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
