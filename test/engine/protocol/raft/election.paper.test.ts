// @everyday
import { expect, test } from 'vitest';
import type { RaftJournalRecord } from '../../../../src/engine/protocol/raft/messages.ts';
import { Cluster, elected } from '../../../trace/raft/cluster.ts';
import { appendEntries, logOf } from './logs.ts';

const plain = { preVote: false, checkQuorum: false };
const roles = (cluster: Cluster): string[] => cluster.seats.map(({ state }) => state!.role.kind);

test('Raft §5.1 a replica that sees a higher term adopts it and becomes a follower', () => {
  const cluster = elected({ size: 3, settings: plain });
  cluster.inject(1, 0, { kind: 'request-vote-reply', term: 9, granted: false });
  expect(cluster.state(0)).toMatchObject({ term: 9, votedFor: null, role: { kind: 'follower' } });
});

test('Raft §5.1 a request with a stale term is refused', () => {
  const cluster = elected({ size: 3, settings: plain });
  cluster.elect(1);
  const vote = { kind: 'request-vote', lastLogIndex: 99, lastLogTerm: 99 } as const;
  cluster.inject(2, 0, { ...vote, term: 1 });
  expect(cluster.take(0, 2).message).toMatchObject({ term: 2, granted: false });
  cluster.inject(2, 0, appendEntries(1));
  expect(cluster.take(0, 2).message).toMatchObject({ term: 2, refused: {} });
  expect(cluster.state(0).leader).toBe(1);
  // The stale request is refused even if the replica has not voted in this term.
  cluster.inject(1, 0, { kind: 'request-vote-reply', term: 9, granted: false });
  cluster.inject(2, 0, { ...vote, term: 8 });
  expect(cluster.take(0, 2).message).toMatchObject({ term: 9, granted: false });
});

test('Raft §5.1 a vote survives a crash', () => {
  const cluster = new Cluster({ size: 3, settings: plain });
  cluster.timeout(0);
  cluster.deliver(0, 1);
  cluster.reboot(1);
  expect(cluster.state(1)).toMatchObject({ term: 1, votedFor: 0 });
  cluster.timeout(2);
  cluster.deliver(2, 1);
  expect(cluster.take(1, 2).message).toMatchObject({ granted: false });
});

test('Raft §5.1 a vote is sent only after it is on disk', () => {
  const cluster = new Cluster({ size: 3, settings: plain });
  cluster.holdDisk(1);
  cluster.timeout(0);
  cluster.deliver(0, 1);
  expect(() => cluster.take(1, 0)).toThrow('nothing on its way');
  cluster.sync(1);
  expect(cluster.take(1, 0).message).toMatchObject({ granted: true });
});

test('Raft §5.2 a replica starts as a follower and stays one as long as it hears from its leader', () => {
  const cluster = new Cluster({ size: 3 });
  expect(roles(cluster)).toEqual(['follower', 'follower', 'follower']);
  cluster.elect(0);
  cluster.seats[1]!.timers.clear();
  cluster.heartbeat(0);
  expect(cluster.seats[1]!.timers.get('election')).toEqual([150_000, 300_000]);
  expect(roles(cluster)).toEqual(['leader', 'follower', 'follower']);
});

test('Raft §5.2 a candidate increments its term, votes for itself and requests votes from all peers', () => {
  const cluster = new Cluster({ size: 5, settings: plain });
  cluster.timeout(0);
  expect(cluster.state(0)).toMatchObject({ term: 1, votedFor: 0, role: { kind: 'candidate' } });
  expect(cluster.inFlight.map(({ to, message }) => [to, message.kind])).toEqual(
    [1, 2, 3, 4].map((to) => [to, 'request-vote']),
  );
});

test('Raft §5.2 a candidate wins with the votes of a majority, and not before', () => {
  const cluster = new Cluster({ size: 5, settings: plain });
  cluster.timeout(0);
  cluster.exchange(0, 1);
  expect(cluster.state(0).role.kind).toBe('candidate');
  cluster.exchange(0, 2);
  expect(cluster.state(0).role.kind).toBe('leader');
});

test('Raft §5.2 a duplicated vote counts once', () => {
  const cluster = new Cluster({ size: 5, settings: plain });
  cluster.timeout(0);
  for (let i = 0; i < 3; i++) {
    cluster.inject(1, 0, { kind: 'request-vote-reply', term: 1, granted: true });
  }
  expect(cluster.state(0).role.kind).toBe('candidate');
});

test('Raft §5.2 a replica votes for at most one candidate a term, first come first served', () => {
  const cluster = new Cluster({ size: 3, settings: plain });
  cluster.timeout(0);
  cluster.timeout(2);
  cluster.deliver(2, 1);
  cluster.deliver(0, 1);
  expect(cluster.take(1, 2).message).toMatchObject({ granted: true });
  expect(cluster.take(1, 0).message).toMatchObject({ granted: false });
});

test('Raft §5.2 a candidate steps down when it receives AppendEntries for its own term', () => {
  const cluster = new Cluster({ size: 3, settings: plain });
  cluster.timeout(0);
  cluster.inject(1, 0, appendEntries(1));
  expect(cluster.state(0)).toMatchObject({ leader: 1, role: { kind: 'follower' } });
});

test('Raft §5.2 a candidate refuses AppendEntries of a lower term and stays a candidate', () => {
  const cluster = new Cluster({ size: 3, settings: plain });
  cluster.timeout(0);
  cluster.timeout(0);
  cluster.inject(1, 0, appendEntries(1));
  expect(cluster.state(0)).toMatchObject({ term: 2, leader: null, role: { kind: 'candidate' } });
});

test('Raft §5.2: after a split vote, a candidate times out and starts a new term', () => {
  const cluster = new Cluster({ size: 4, settings: plain });
  cluster.timeout(0);
  cluster.timeout(1);
  cluster.deliver(0, 2);
  cluster.deliver(1, 3);
  cluster.stabilize();
  expect(roles(cluster)).toEqual(['candidate', 'candidate', 'follower', 'follower']);
  cluster.elect(1);
  expect(cluster.state(1).term).toBe(2);
});

test('Raft §5.2 a new leader sends AppendEntries immediately', () => {
  const cluster = new Cluster({ size: 3, settings: plain });
  cluster.timeout(0);
  cluster.exchange(0, 1);
  expect(cluster.take(0, 1).message.kind).toBe('append-entries');
  expect(cluster.seats[0]!.timers.get('heartbeat')).toEqual([50_000, 50_000]);
});

test.each([
  ['a later last term', [1, 2], [1, 1, 1], true],
  ['an earlier last term', [1, 1, 1], [1, 2], false],
  ['the same last term and a longer log', [1, 1], [1], true],
  ['the same last term and a shorter log', [1], [1, 1], false],
  ['an equal log', [1, 1], [1, 1], true],
])(
  'Raft §5.4.1 a vote is granted only if the candidate’s log is up to date (the candidate has %s)',
  (_, candidate, voter, granted) => {
    const journals = [logOf(3, candidate), logOf(3, voter)];
    const cluster = new Cluster({ size: 2, settings: plain, journals });
    cluster.timeout(0);
    cluster.deliver(0, 1);
    expect(cluster.take(1, 0).message).toMatchObject({ granted });
  },
);

test('a Raft candidate needs a majority of the members listed in its log, not just of the peers that it can reach', () => {
  const members = [0, 1, 2, 3, 4];
  const record: RaftJournalRecord = {
    kind: 'entries',
    from: 0,
    entries: [{ term: 0, kind: 'configuration', members }],
  };
  const journals = [[record], [record]];
  const cluster = new Cluster({ size: 2, settings: plain, journals });
  cluster.timeout(0);
  cluster.exchange(0, 1);
  expect(cluster.state(0)).toMatchObject({ members, role: { kind: 'candidate' } });
});

test.each([
  [100_000, 300_000, [50_000, 200_000]],
  [150_000, 150_000, [1, 1]],
])(
  'a Raft replica that starts with %i µs of its election timeout already elapsed waits only for the rest',
  (elapsed, max, left) => {
    const past = { term: 2, log: [1, 2], elapsed };
    const cluster = new Cluster({ size: 3, settings: { electionTimeoutMax: max }, past });
    expect(cluster.state(0).term).toBe(2);
    expect(cluster.seats[0]!.timers.get('election')).toEqual(left);
    cluster.reboot(0);
    expect(cluster.state(0)).toMatchObject({ term: 2, log: { length: 3 } });
  },
);

test('Raft dissertation 9.6 (PreVote): a partitioned replica does not raise its term', () => {
  const cluster = elected({ size: 3 });
  cluster.cut([2], [0, 1]);
  for (let i = 0; i < 5; i++) cluster.timeout(2);
  cluster.stabilize();
  cluster.heal();
  expect(cluster.state(2).term).toBe(1);
  cluster.heartbeat(0);
  expect(roles(cluster)).toEqual(['leader', 'follower', 'follower']);
});

test('Raft dissertation 4.2.3: a follower with a live leader rejects pre-votes', () => {
  const cluster = elected({ size: 3 });
  cluster.timeout(1);
  cluster.deliver(1, 2);
  expect(cluster.take(2, 1).message).toMatchObject({ kind: 'pre-vote-reply', granted: false });
  cluster.now = 150_000;
  cluster.timeout(1);
  cluster.drop(1, 2);
  expect(() => cluster.take(1, 2)).toThrow();
});

test('Raft dissertation 4.2.3: a follower grants pre-votes once a higher term has made it forget its leader', () => {
  const cluster = elected({ size: 3 });
  cluster.inject(2, 1, { kind: 'request-vote', term: 5, lastLogIndex: 0, lastLogTerm: 0 });
  expect(cluster.take(1, 2).message).toMatchObject({ term: 5, granted: false });
  cluster.timeout(2);
  cluster.drop(2, 1);
  const asked = { kind: 'pre-vote', term: 6, lastLogIndex: 1, lastLogTerm: 1 } as const;
  cluster.inject(2, 1, { ...asked, round: 0, serves: 0 });
  expect(cluster.take(1, 2).message).toMatchObject({ kind: 'pre-vote-reply', granted: true });
});

test('Raft dissertation 9.6 (PreVote): a pre-vote granted for one term does not count in a later term', () => {
  const cluster = new Cluster({ size: 5 });
  cluster.timeout(0);
  for (const id of [1, 2]) cluster.deliver(0, id);
  cluster.inject(4, 0, { kind: 'request-vote-reply', term: 7, granted: false });
  cluster.timeout(0);
  for (const id of [1, 2]) cluster.deliver(id, 0);
  expect(cluster.state(0)).toMatchObject({ term: 7, role: { kind: 'pre-candidate' } });
});

test('Raft dissertation 9.6 (PreVote): granting a pre-vote changes neither the voter’s term nor its vote', () => {
  const cluster = new Cluster({ size: 3 });
  cluster.timeout(0);
  cluster.deliver(0, 1);
  expect(cluster.take(1, 0).message).toMatchObject({ granted: true, term: 1 });
  expect(cluster.state(1)).toMatchObject({ term: 0, votedFor: null });
});

test('Raft dissertation 6.2 (CheckQuorum): a leader steps down after an election timeout without hearing from a majority', () => {
  const cluster = elected({ size: 5 });
  expect(cluster.seats[0]!.timers.get('election')?.[0]).toBeLessThanOrEqual(300_001);
  cluster.timeout(0);
  expect(cluster.state(0)).toMatchObject({ leader: null, role: { kind: 'follower' } });
  expect(cluster.seats[0]!.timers.has('heartbeat')).toBe(false);
});

test('Raft dissertation 6.2 (CheckQuorum): the step-down timeout starts when a heartbeat is sent, not when it is acknowledged', () => {
  const cluster = elected({ size: 5 });
  cluster.now = 1_000_000;
  cluster.timeout(0, 'heartbeat');
  cluster.now = 1_080_000;
  cluster.exchange(0, 1);
  cluster.exchange(0, 2);
  expect(cluster.seats[0]!.timers.get('election')).toEqual([220_000, 220_000]);
});

test('Raft dissertation 6.2: when CheckQuorum is disabled, the leader sets no step-down timer', () => {
  const cluster = elected({ size: 3, settings: plain });
  expect(cluster.seats[0]!.timers.has('election')).toBe(false);
});
