import { expect, test } from 'vitest';
import { compareStamps } from '../../../src/engine/causality/stamp.ts';
import type { Stamp } from '../../../src/engine/causality/stamp.ts';
import { compareVectors } from '../../../src/engine/causality/version-vector.ts';
import { packOperationId } from '../../../src/engine/model.ts';
import type { HeldVersion, Key } from '../../../src/engine/model.ts';
import { dynamoConfig } from '../../../src/engine/protocol/dynamo/config.ts';
import { journalAfterSwitchToDynamo } from '../../../src/engine/protocol/dynamo/inherit.ts';
import { exportVersions } from '../../../src/engine/protocol/raft/handover.ts';
import type { RaftEntry } from '../../../src/engine/protocol/raft/log.ts';
import { createMergingStateMachine } from '../../../src/engine/protocol/raft/merging.ts';
import { createRegisterMachine } from '../../../src/engine/protocol/state-machine/register.ts';
import { Cluster } from '../../trace/raft/cluster.ts';

function payment(client: number, amount: number): RaftEntry {
  const op = { f: 'update', key: 'x', change: { kind: 'pay', amount } } as const;
  return { term: 3, kind: 'command', request: { id: packOperationId(client, 0), client, op } };
}

const version = (key: Key, time: number): HeldVersion => ({
  key,
  value: { id: time, data: time },
  stamp: [time, 1],
});

test('on a mode switch, the state that a Raft replica hands over includes its uncommitted log entries', () => {
  const initial = { x: 500, y: 5 };
  const cluster = new Cluster({ size: 2, initial });
  const entries = [payment(0, 100), payment(0, 100), payment(1, 900)];
  const message = { kind: 'append-entries', term: 3, prevLogIndex: 0, prevLogTerm: 0 } as const;
  cluster.inject(0, 1, { ...message, entries, leaderCommit: 0, round: 1, serves: 0 });
  expect(cluster.value(1)).toBe(500);
  expect(exportVersions(cluster.state(1), createRegisterMachine(initial))).toEqual([
    {
      key: 'x',
      value: { id: packOperationId(0, 0), data: 400 },
      stamp: [3, 1],
      seen: { id: 0, data: 500 },
    },
  ]);
});

test('when Raft exports its state at a mode switch, versions not yet in its log get older timestamps than those in it', () => {
  const brings = [[version('x', 7)], [version('x', 8), version('y', 9), version('z', 10)]];
  const cluster = new Cluster({ size: 2, brings });
  cluster.timeout(0);
  // Elect replica 0 (pre-vote, then vote). It sends replica 1 a no-op and its own pre-switch versions.
  for (const _ of [1, 2]) cluster.exchange(0, 1);
  cluster.deliver(0, 1);
  cluster.deliver(0, 1);
  // A forwarded pre-switch version belongs to no client operation, so `serves` returns operation id 0.
  expect(cluster.protocol.serves(cluster.take(1, 0, 'forward').message)).toBe(0);
  const left = exportVersions(
    cluster.state(1),
    createMergingStateMachine(createRegisterMachine({}), [0, 1]),
  );
  expect(left.map(({ key, value }) => [key, value.data])).toEqual([
    ['x', 7],
    ['y', 9],
    ['z', 10],
  ]);
  const [x, y, z] = left.map(({ stamp }) => stamp) as [Stamp, Stamp, Stamp];
  expect(compareStamps(y, z)).toBeLessThan(0);
  expect(compareStamps(z, x)).toBeLessThan(0);
  expect([y[1], z[1]]).toEqual([1, 1]);
});

test('version vectors derived from a Raft log preserve the log’s order', () => {
  const versions = [5, 7].map((index): HeldVersion => ({ ...version('x', 1), stamp: [1, index] }));
  const [earlier, later] = journalAfterSwitchToDynamo(0, dynamoConfig([0, 1, 2]), versions, 0).map(
    (record) => (record.kind === 'applied' ? record.version.vector : []),
  );
  expect(compareVectors(later!, earlier!)).toBe('after');
});
