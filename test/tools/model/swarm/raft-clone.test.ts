import { expect, test } from 'vitest';
import type { ReplicaInput, StepEffects } from '../../../../src/engine/model.ts';
import { entriesFrom, termAt } from '../../../../src/engine/protocol/raft/log.ts';
import type { RaftState, RaftTypes } from '../../../../src/engine/protocol/raft/state.ts';
import { runAdversary } from './raft-adversary.ts';

/** Deep-copies a replica's state. Clones share one log array, so copy only this replica's own entries from it. */
function snapshotOf(state: RaftState): unknown {
  const { log, ...rest } = state;
  return structuredClone({ ...rest, first: log.first, log: entriesFrom(log, log.first) });
}

function recorder(): { out: StepEffects<RaftTypes>; effects: unknown[] } {
  const effects: unknown[] = [];
  const record =
    (kind: string) =>
    (...of: unknown[]): void => {
      effects.push([kind, ...structuredClone(of)]);
    };
  return {
    effects,
    out: {
      send: record('send'),
      setTimer: record('setTimer'),
      cancelTimer: record('cancelTimer'),
      respond: record('respond'),
      persist: record('persist'),
      persistMeanwhile: (of) => {
        record('persistMeanwhile')(of);
        return false;
      },
      note: record('note'),
      call: record('call'),
    },
  };
}

/** Returns inputs that together touch every part of the replica's state. */
function inputsFor(state: RaftState, now: number): ReplicaInput<RaftTypes>[] {
  const { term, log, self } = state;
  const from = (self + 1) % state.members.length;
  const prevLogIndex = log.length - 1;
  const write = { f: 'write', key: 'x', data: 1 } as const;
  const request = { id: 9 * 2 ** 24, client: 8, op: write };
  const entries = [{ term: term + 1, kind: 'no-op' }] as const;
  const append = {
    kind: 'append-entries',
    term: term + 1,
    prevLogIndex,
    prevLogTerm: termAt(log, prevLogIndex),
    entries,
    leaderCommit: log.length,
    round: now,
    serves: 0,
  } as const;
  return [
    { kind: 'invoke', now, request },
    { kind: 'timeout', now, timer: 'election' },
    { kind: 'deliver', now, from, message: append },
    { kind: 'timeout', now, timer: 'gather' },
    { kind: 'synced', now, record: { kind: 'entries', from: prevLogIndex, entries } },
    { kind: 'timeout', now, timer: 'election' },
  ];
}

test('a cloned Raft replica is independent of the original and reacts identically to the same inputs', () => {
  let compared = 0;
  for (let seed = 1; seed <= 40; seed++) {
    const { cluster } = runAdversary(seed, 300);
    const { protocol, config, now } = cluster;
    for (const { state } of cluster.seats) {
      if (!state) continue;
      const before = snapshotOf(state);
      const clone = protocol.clone(state);
      expect(snapshotOf(clone)).toEqual(before);
      const ofClone = recorder();
      const inputs = inputsFor(state, now);
      for (const input of inputs) protocol.step(clone, input, config, ofClone.out);
      expect(snapshotOf(clone)).not.toEqual(before);
      expect(snapshotOf(state)).toEqual(before);
      const ofOriginal = recorder();
      for (const input of inputs) protocol.step(state, input, config, ofOriginal.out);
      expect(ofOriginal.effects).toEqual(ofClone.effects);
      expect(snapshotOf(state)).toEqual(snapshotOf(clone));
      compared++;
    }
  }
  expect(compared).toBeGreaterThan(80);
});
