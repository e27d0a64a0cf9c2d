// @everyday
import { expect, test } from 'vitest';
import { entriesFrom } from '../../../../src/engine/protocol/raft/log.ts';
import type { RaftMessage } from '../../../../src/engine/protocol/raft/messages.ts';
import { messageClassOf, operationIdOfMessage } from '../../../../src/engine/protocol/raft/wire.ts';
import { Cluster, elected } from '../../../trace/raft/cluster.ts';
import { logOf, noop, write } from './logs.ts';

const pay = { f: 'update', key: 'x', change: { kind: 'pay', amount: 100 } } as const;

function retained(cluster: Cluster, id: number): [first: number, terms: number[]] {
  const { log } = cluster.state(id);
  return [log.first, entriesFrom(log, log.first).map(({ term }) => term)];
}

/** A cluster whose leader committed `writes` writes while replica 2 was partitioned away. */
function ahead(writes: number, snapshotAfter = 4): Cluster {
  const cluster = elected({ size: 3, settings: { snapshotAfter } });
  cluster.cut([0, 1], [2]);
  for (let i = 1; i <= writes; i++) cluster.perform(0, write(i));
  return cluster;
}

function snapshotOf(index: number, term: number): RaftMessage {
  const cells = [['x', { value: { id: 9, data: 42 }, index }]] as const;
  const configuration = { index: 0, groups: [[0, 1]], order: 0 };
  const snapshot = { index, last: noop(term), configuration, machine: cells, sessions: [] };
  return { kind: 'install-snapshot', term: 5, round: 1, snapshot, ids: [9], serves: 0 };
}

test('§7 log compaction keeps half a snapshot interval’s worth of recent entries, for followers that lag behind', () => {
  const cluster = ahead(8);
  expect(retained(cluster, 0)).toEqual([6, [1, 1, 1, 1]]);
  expect(retained(cluster, 1)).toEqual([6, [1, 1, 1, 1]]);
  expect(cluster.value(1)).toBe(8);
});

test('§7 the leader sends a snapshot to a follower that needs compacted entries', () => {
  const cluster = ahead(8);
  cluster.heal();
  cluster.heartbeat(0);
  expect(cluster.value(2)).toBe(8);
  cluster.perform(0, write(9));
  expect(cluster.value(2)).toBe(9);
  const sent = cluster.notes.filter(({ note }) => note.kind === 'sent-snapshot');
  expect(sent).toHaveLength(1);
  expect(cluster.invariants.broken).toEqual([]);
});

function catchingUp() {
  const cluster = ahead(8);
  cluster.heal();
  cluster.timeout(0, 'heartbeat');
  cluster.exchange(0, 2);
  return cluster;
}

test('the leader sends only heartbeats to a follower that is waiting for a snapshot', () => {
  const cluster = catchingUp();
  const { message } = cluster.take(0, 2);
  expect([messageClassOf(message), operationIdOfMessage(message)]).toEqual(['copy', 0]);
  cluster.invoke(0, write(9));
  expect(() => cluster.take(0, 2)).toThrow('nothing on its way');
  cluster.timeout(0, 'heartbeat');
  expect(cluster.take(0, 2).message).toMatchObject({ prevLogIndex: 9 });
  cluster.inject(0, 2, message);
  expect(messageClassOf(cluster.take(2, 0).message)).toBe('answer');
});

test('a follower acknowledges a snapshot only once the snapshot is on its disk', () => {
  const cluster = catchingUp();
  cluster.holdDisk(2);
  cluster.deliver(0, 2);
  expect(() => cluster.take(2, 0)).toThrow('nothing on its way');
  cluster.sync(2);
  expect(cluster.take(2, 0).message).toMatchObject({ refused: null, index: 9 });
});

test('a snapshot that is lost is sent again after the next heartbeat', () => {
  const cluster = ahead(8);
  cluster.heal();
  cluster.timeout(0, 'heartbeat');
  cluster.exchange(0, 2);
  cluster.drop(0, 2, 'install-snapshot');
  cluster.heartbeat(0);
  expect(cluster.value(2)).toBe(8);
});

test('Figure 13, rule 1: a replica rejects a snapshot from a stale term and replies with its current term', () => {
  const cluster = new Cluster({ size: 2, journals: [logOf(9, []), logOf(9, [1])] });
  cluster.inject(0, 1, snapshotOf(7, 5));
  expect(retained(cluster, 1)).toEqual([0, [0, 1]]);
  // The reply must be marked `refused`. Otherwise a sender that had since become leader of term 9 would take it as a
  // success.
  expect(cluster.take(1, 0).message).toMatchObject({ term: 9, refused: { conflictIndex: 2 } });
});

test('Figure 13, step 6: a follower keeps its log if the log contains the snapshot’s last entry', () => {
  const cluster = new Cluster({ size: 2, journals: [logOf(3, []), logOf(3, [1, 2, 3, 3])] });
  cluster.inject(0, 1, snapshotOf(2, 2));
  expect(retained(cluster, 1)).toEqual([0, [0, 1, 2, 3, 3]]);
  expect(cluster.state(1)).toMatchObject({ commitIndex: 2, lastApplied: 2 });
});

test('Figure 13, steps 7 and 8: a snapshot replaces a follower’s log that conflicts with it', () => {
  const cluster = new Cluster({ size: 2, journals: [logOf(3, []), logOf(3, [1, 1, 1, 1])] });
  cluster.inject(0, 1, snapshotOf(2, 2));
  expect(retained(cluster, 1)).toEqual([2, [2]]);
  expect(cluster.value(1)).toBe(42);
  expect(cluster.take(1, 0).message).toMatchObject({ index: 2, refused: null });
});

test('a delayed older snapshot does not roll back the state', () => {
  const cluster = ahead(8);
  cluster.heal();
  const { snapshot } = snapshotOf(3, 1) as Extract<RaftMessage, { kind: 'install-snapshot' }>;
  cluster.inject(0, 1, { ...snapshotOf(3, 1), term: 1, snapshot } as RaftMessage);
  expect(cluster.value(1)).toBe(8);
  expect(retained(cluster, 1)).toEqual([6, [1, 1, 1, 1]]);
});

test('a delayed AppendEntries for compacted entries succeeds and truncates nothing', () => {
  const cluster = ahead(0);
  cluster.invoke(0, write(1));
  const late = cluster.take(0, 1);
  for (let i = 2; i <= 9; i++) cluster.perform(0, write(i));
  cluster.heartbeat(0);
  expect(cluster.state(1).log.first).toBeGreaterThan(2);
  const before = retained(cluster, 1);
  cluster.inject(0, 1, late.message);
  expect(retained(cluster, 1)).toEqual(before);
  expect(cluster.take(1, 0).message).toMatchObject({ refused: null, index: 2 });
});

test('dissertation 6.3: client sessions are part of the snapshot, so a retry is not applied again', () => {
  const cluster = elected({ size: 3, initial: { x: 500 }, settings: { snapshotAfter: 2 } });
  cluster.cut([0, 1], [2]);
  cluster.perform(0, pay, 7, 0);
  for (let i = 0; i < 4; i++) cluster.perform(0, { ...write(1), key: 'y' }, 1);
  cluster.heal();
  cluster.heartbeat(0);
  cluster.crash(0);
  cluster.now = 400_000;
  cluster.elect(2);
  cluster.perform(2, pay, 7, 0);
  expect(cluster.value(2)).toBe(400);
});

test('dissertation 5.1: a restart recovers from the snapshot if it was synced, else from the log', () => {
  for (const synced of [false, true]) {
    const cluster = ahead(3);
    cluster.holdDisk(1);
    cluster.heartbeat(0);
    expect(retained(cluster, 1)[0]).toBe(2);
    if (synced) cluster.sync(1);
    cluster.reboot(1);
    expect(retained(cluster, 1)[0]).toBe(synced ? 2 : 0);
    expect(cluster.value(1)).toBe(synced ? 3 : 0);
    cluster.heartbeat(0);
    expect(cluster.value(1)).toBe(3);
    expect(cluster.invariants.broken).toEqual([]);
  }
});
