// @everyday
import { expect, test } from 'vitest';
import { lastIndex, termAt } from '../../../../src/engine/protocol/raft/log.ts';
import type { RaftState } from '../../../../src/engine/protocol/raft/state.ts';
import { messageClassOf, operationIdOfMessage } from '../../../../src/engine/protocol/raft/wire.ts';
import { Cluster, elected } from '../../../trace/raft/cluster.ts';
import { appendEntries, logOf, noop, write } from './logs.ts';

const plain = { preVote: false };
const terms = (cluster: Cluster, id: number): number[] => {
  const { log } = cluster.state(id);
  return Array.from({ length: lastIndex(log) }, (_, i) => termAt(log, i + 1));
};

test('§5.3 a command is applied and answered once a majority has stored it, and not before', () => {
  const cluster = elected({ size: 5 });
  const id = cluster.invoke(0, write(7));
  cluster.exchange(0, 1);
  expect(cluster.replies).toEqual([]);
  cluster.exchange(0, 2);
  expect(cluster.replies).toMatchObject([{ id, reply: { outcome: 'ok', data: 7 } }]);
  expect(cluster.value(0)).toBe(7);
});

test('§5.3 a follower applies an entry only after learning that the entry is committed', () => {
  const cluster = elected({ size: 3 });
  cluster.invoke(0, write(7));
  cluster.deliver(0, 1);
  expect(cluster.value(1)).toBe(0);
  cluster.stabilize();
  expect(cluster.value(1)).toBe(7);
});

test('§5.3 a follower acknowledges entries only after they are on disk', () => {
  const cluster = elected({ size: 3 });
  cluster.holdDisk(1);
  cluster.invoke(0, write(7));
  cluster.deliver(0, 1);
  expect(() => cluster.take(1, 0)).toThrow('nothing on its way');
  cluster.sync(1);
  expect(cluster.take(1, 0).message).toMatchObject({ refused: null, index: 2 });
});

test('dissertation 10.2.1: the leader pipelines entries to followers while its own disk write is pending', () => {
  const cluster = elected({ size: 3 });
  cluster.holdDisk(0);
  cluster.invoke(0, write(7));
  cluster.invoke(0, write(8), 1);
  expect(cluster.inFlight.map(({ to }) => to)).toEqual([1, 2, 1, 2]);
});

test('dissertation 10.2.1: the leader counts toward the majority only once the entry is on its disk', () => {
  const cluster = elected({ size: 3 });
  cluster.cut([0, 1], [2]);
  cluster.holdDisk(0);
  const id = cluster.perform(0, write(7));
  expect(cluster.replies).toEqual([]);
  expect(cluster.state(0).commitIndex).toBe(1);
  cluster.sync(0);
  expect(cluster.replies).toMatchObject([{ id, reply: { outcome: 'ok', data: 7 } }]);
  // Once the leader has synced its disk, it must tell the follower about the commit without waiting for a heartbeat.
  cluster.stabilize();
  expect(cluster.value(1)).toBe(7);
});

test('dissertation 10.2.1: an entry commits once a majority has it on disk, even if the leader does not', () => {
  const cluster = elected({ size: 3 });
  cluster.holdDisk(0);
  const id = cluster.perform(0, write(7));
  expect(cluster.replies).toMatchObject([{ id, reply: { outcome: 'ok' } }]);
  cluster.reboot(0);
  cluster.now = 400_000;
  cluster.elect(1);
  expect([0, 1, 2].map((each) => cluster.value(each))).toEqual([7, 7, 7]);
});

test('a sole voter replies only once the entry is on its disk', () => {
  const cluster = elected({ size: 3, settings: { voters: [0] } });
  cluster.holdDisk(0);
  cluster.perform(0, write(7));
  expect([cluster.replies.length, cluster.value(0), cluster.value(1)]).toEqual([0, 0, 0]);
  cluster.sync(0);
  cluster.stabilize();
  expect([cluster.replies.length, cluster.value(0), cluster.value(1)]).toEqual([1, 7, 7]);
});

test('a late fsync from an earlier term does not advance the leader’s match index', () => {
  const cluster = elected({ size: 3, settings: plain });
  cluster.holdDisk(0);
  cluster.cut([0], [1, 2]);
  cluster.perform(0, write(7));
  const { announced } = cluster.seats[0]!;
  cluster.sync(0);
  cluster.elect(1);
  cluster.heal();
  cluster.heartbeat(1);
  cluster.elect(0);
  cluster.cut([0], [1, 2]);
  cluster.holdDisk(0);
  cluster.invoke(0, write(8));
  const own = (): unknown => {
    const { role } = cluster.state(0);
    return role.kind === 'leader' && role.progress[0]!.match;
  };
  const before = own();
  cluster.seats[0]!.announced = announced;
  cluster.sync(0);
  expect(own()).toBe(before);
});

test('§5.3 a follower rejects entries whose previous index and term do not match its log', () => {
  const cluster = new Cluster({ size: 2, journals: [logOf(3, []), logOf(3, [1, 1])] });
  cluster.inject(0, 1, appendEntries(3, { prevLogIndex: 3, prevLogTerm: 1, entries: [noop(3)] }));
  expect(cluster.take(1, 0).message).toMatchObject({
    refused: { conflictTerm: -1, conflictIndex: 3 },
  });
  cluster.inject(0, 1, appendEntries(3, { prevLogIndex: 2, prevLogTerm: 2, entries: [noop(3)] }));
  expect(cluster.take(1, 0).message).toMatchObject({
    refused: { conflictTerm: 1, conflictIndex: 1 },
  });
  expect(terms(cluster, 1)).toEqual([1, 1]);
});

test('§5.3 a follower deletes an entry that conflicts with the leader’s, and all that follow it', () => {
  const cluster = new Cluster({ size: 2, journals: [logOf(3, []), logOf(3, [1, 2, 2, 2])] });
  const entries = [noop(3)];
  cluster.inject(0, 1, appendEntries(3, { prevLogIndex: 1, prevLogTerm: 1, entries }));
  expect(terms(cluster, 1)).toEqual([1, 3]);
  cluster.reboot(1);
  expect(terms(cluster, 1)).toEqual([1, 3]);
});

test('§5.3 a delayed AppendEntries truncates nothing', () => {
  const cluster = new Cluster({ size: 2, journals: [logOf(3, []), logOf(3, [])] });
  const entries = [noop(3), noop(3), noop(3)];
  cluster.inject(0, 1, appendEntries(3, { entries }));
  cluster.inject(0, 1, appendEntries(3, { entries: entries.slice(0, 1) }));
  cluster.inject(0, 1, appendEntries(3, {}));
  expect(terms(cluster, 1)).toEqual([3, 3, 3]);
});

test('Figure 2: commitIndex = min(leaderCommit, index of the last new entry)', () => {
  const cluster = new Cluster({ size: 2, journals: [logOf(3, []), logOf(3, [1, 1, 1])] });
  const entries = [noop(3)];
  cluster.inject(0, 1, appendEntries(3, { prevLogIndex: 1, prevLogTerm: 1, leaderCommit: 9 }));
  expect(cluster.state(1).commitIndex).toBe(1);
  cluster.inject(
    0,
    1,
    appendEntries(3, { prevLogIndex: 1, prevLogTerm: 1, entries, leaderCommit: 9 }),
  );
  expect(cluster.state(1).commitIndex).toBe(2);
});

test('§5.3 a new leader sets every nextIndex to one past its last entry', () => {
  const cluster = new Cluster({
    size: 2,
    settings: plain,
    journals: [logOf(3, [1, 2]), logOf(3, [])],
  });
  cluster.timeout(0);
  cluster.exchange(0, 1);
  expect(cluster.take(0, 1).message).toMatchObject({ prevLogIndex: 2, prevLogTerm: 2 });
});

test.each([
  ['a', [1, 1, 1, 4, 4, 5, 5, 6, 6]],
  ['b', [1, 1, 1, 4]],
  ['c', [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6]],
  ['d', [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7]],
  ['e', [1, 1, 1, 4, 4, 4, 4]],
  ['f', [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3]],
])('Raft Figure 7 (%s): a new leader makes the follower’s log match its own', (_, follower) => {
  const leader = [1, 1, 1, 4, 4, 5, 5, 6, 6, 6];
  const journals = [logOf(7, leader, 3), logOf(7, leader, 3), logOf(7, follower, 3)];
  const cluster = elected({ size: 3, settings: plain, journals });
  expect(terms(cluster, 2)).toEqual([...leader, 8]);
  expect(cluster.state(2).commitIndex).toBe(11);
  expect(cluster.invariants.broken).toEqual([]);
});

test('§5.3 consecutive conflicting entries of one term are skipped in one step', () => {
  const mine = [1, ...Array.from({ length: 40 }, () => 5)];
  const theirs = [1, ...Array.from({ length: 40 }, () => 3)];
  const journals = [logOf(5, mine, 3), logOf(5, mine, 3), logOf(5, theirs, 3)];
  const cluster = elected({ size: 3, settings: plain, journals });
  const refusals = cluster.notes.filter(({ note }) => note.kind === 'refused-entries');
  // The leader sends a second message before the first rejection arrives, so there are two rejections.
  expect(refusals).toHaveLength(2);
  expect(terms(cluster, 2)).toEqual([...mine, 6]);
});

test('§5.3 lost entries are resent after the next heartbeat', () => {
  const cluster = elected({ size: 3 });
  cluster.invoke(0, write(1));
  cluster.drop(0, 1);
  cluster.invoke(0, write(2));
  cluster.drop(0, 1);
  cluster.heartbeat(0);
  expect(cluster.value(1)).toBe(2);
});

test('an AppendEntries message is attributed to the client request that it carries, even when resent', () => {
  const cluster = elected({ size: 2 });
  const id = cluster.invoke(0, write(7));
  expect(operationIdOfMessage(cluster.take(0, 1).message)).toBe(id);
  cluster.timeout(0, 'heartbeat');
  const heartbeat = cluster.take(0, 1).message;
  expect(operationIdOfMessage(heartbeat)).toBe(0);
  // The follower lacks the entry, so it rejects the heartbeat.
  cluster.inject(0, 1, heartbeat);
  const refusal = cluster.take(1, 0).message;
  cluster.inject(1, 0, refusal);
  const copy = cluster.take(0, 1).message;
  expect(operationIdOfMessage(copy)).toBe(id);
  cluster.inject(0, 1, copy);
  expect([refusal, cluster.take(1, 0).message].map(messageClassOf)).toEqual(['beat', 'answer']);
});

test('a cloned replica state is independent of the original in every role', () => {
  const cluster = new Cluster({ size: 5 });
  const clones: [RaftState, RaftState['role']][] = [];
  const keep = (): void => {
    const clone = cluster.protocol.clone(cluster.state(0));
    clones.push([clone, structuredClone(clone.role)]);
    expect(clone.role).toEqual(cluster.state(0).role);
  };
  keep();
  cluster.timeout(0);
  for (const _ of ['pre-candidate', 'candidate', 'leader']) {
    keep();
    for (const id of [1, 2]) cluster.exchange(0, id);
  }
  expect(clones.map(([{ role }]) => role.kind)).toEqual([
    'follower',
    'pre-candidate',
    'candidate',
    'leader',
  ]);
  for (const [clone, role] of clones) expect(clone.role).toEqual(role);
});

test('§5.3 when AppendEntries messages are reordered, the logs converge without a flood of retransmissions', () => {
  const cluster = elected({ size: 3 });
  for (let i = 1; i <= 20; i++) cluster.invoke(0, write(i));
  cluster.inFlight.reverse();
  const before = cluster.transcript.length;
  cluster.stabilize();
  cluster.heartbeat(0);
  expect(cluster.value(1)).toBe(20);
  const sent = cluster.transcript.slice(before).filter((line) => /^ {2}n0->/.test(line));
  expect(sent.length).toBeLessThan(60);
});

test('§5.4.2, Figure 8: an entry of an old term is not committed by counting replicas', () => {
  const old = Array.from({ length: 65 }, () => 2);
  const journals = [logOf(3, [1, ...old], 3), logOf(3, [1], 3), logOf(3, [1], 3)];
  const cluster = new Cluster({ size: 3, settings: plain, journals });
  cluster.timeout(0);
  cluster.exchange(0, 1);
  cluster.deliver(0, 1); // The follower rejects this AppendEntries, because it lacks the preceding entry.
  cluster.exchange(1, 0); // One batch carries 64 of the 65 old-term entries, so they reach a majority without any entry of the new term.
  cluster.deliver(1, 0);
  expect(cluster.state(0).role).toMatchObject({ progress: [{}, { match: 65 }, {}] });
  expect(cluster.state(0).commitIndex).toBe(0);
  cluster.deliver(0, 1); // Delivers the remaining entries and the leader's no-op, which commits them all.
  cluster.deliver(1, 0);
  expect(cluster.state(0).commitIndex).toBe(67);
});

test('§8 a new leader appends a no-op of its term', () => {
  const cluster = elected({ size: 3 });
  expect(cluster.state(0).log.entries.slice(1)).toEqual([noop(1)]);
  expect(cluster.state(0).commitIndex).toBe(1);
});

test('Figure 2: only term, vote and log survive a crash', () => {
  const cluster = elected({ size: 3 });
  cluster.perform(0, write(7));
  cluster.reboot(0);
  expect(cluster.state(0)).toMatchObject({ term: 1, votedFor: 0, commitIndex: 0, leader: null });
  expect(terms(cluster, 0)).toEqual([1, 1]);
  expect(cluster.value(0)).toBe(0);
  cluster.now = 200_000;
  cluster.elect(0);
  expect(cluster.value(0)).toBe(7);
});

test('a single replica is its own majority', () => {
  const cluster = elected({ size: 1 });
  cluster.invoke(0, write(7));
  cluster.invoke(0, { f: 'read', key: 'x' });
  expect(cluster.replies).toMatchObject([
    { reply: { outcome: 'ok' } },
    { reply: { seen: { data: 7 } } },
  ]);
});
