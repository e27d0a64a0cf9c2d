// @everyday
import { describe, expect, test } from 'vitest';
import type { Reply } from '../../../../src/engine/model.ts';
import { createRegisterMachine } from '../../../../src/engine/protocol/state-machine/register.ts';
import { Cluster, elected } from '../../../trace/raft/cluster.ts';
import { read, write } from './logs.ts';

const pay = (amount: number) =>
  ({ f: 'update', key: 'x', change: { kind: 'pay', amount } }) as const;
const answers = (cluster: Cluster, id: number): Reply[] =>
  cluster.replies.filter((r) => r.id === id).map(({ reply }) => reply);
const island = [
  [0, 1],
  [2, 3, 4],
] as const;

describe('Raft’s ReadIndex algorithm (dissertation 6.4)', () => {
  test('step 1: a read waits until the leader has committed the no-op entry of its term', () => {
    const cluster = new Cluster({ size: 3, settings: { preVote: false } });
    cluster.timeout(0);
    cluster.exchange(0, 1);
    const id = cluster.invoke(0, read);
    expect(cluster.state(0).role).toMatchObject({ reads: [{ readIndex: -1 }] });
    cluster.stabilize();
    expect(answers(cluster, id)).toMatchObject([{ outcome: 'ok', seen: { data: 0 } }]);
  });

  test('step 2: the read index is the commit index at the start of the read', () => {
    const cluster = elected({ size: 3 });
    cluster.perform(0, write(7));
    cluster.invoke(0, read);
    expect(cluster.state(0).role).toMatchObject({ reads: [{ readIndex: 2 }] });
  });

  test('step 3: a read waits for a majority to acknowledge a heartbeat sent after the read began', () => {
    const cluster = elected({ size: 5 });
    cluster.timeout(0, 'heartbeat');
    for (const to of [1, 2, 3, 4]) cluster.deliver(0, to);
    const id = cluster.invoke(0, read);
    for (const from of [1, 2, 3, 4]) cluster.deliver(from, 0);
    expect(answers(cluster, id)).toEqual([]);
    cluster.exchange(0, 3);
    expect(answers(cluster, id)).toEqual([]);
    cluster.exchange(0, 4);
    expect(answers(cluster, id)).toMatchObject([{ outcome: 'ok', seen: { data: 0 } }]);
  });

  test('step 4: the leader answers a read with the latest committed write', () => {
    const cluster = elected({ size: 3 });
    cluster.perform(0, write(7));
    const id = cluster.perform(1, read, 1);
    expect(answers(cluster, id)).toMatchObject([
      { outcome: 'ok', seen: { data: 7 }, answeredBy: [0] },
    ]);
  });

  test('a deposed leader does not answer a read from its own state', () => {
    const cluster = elected({ size: 3 });
    cluster.cut([0], [1, 2]);
    cluster.now = 200_000;
    cluster.elect(1);
    cluster.invoke(1, write(7));
    const id = cluster.perform(0, read, 1);
    cluster.heal();
    cluster.heartbeat(0);
    expect(answers(cluster, id)).toMatchObject([{ outcome: 'failed', why: 'stepped-down' }]);
  });

  test('a read appends no log entry', () => {
    const cluster = elected({ size: 3 });
    cluster.perform(0, read);
    expect(cluster.state(0).log.length).toBe(2);
  });
});

describe('Raft client sessions, which deduplicate retries (§8, dissertation 6.3)', () => {
  test('a retried operation applies once and gets the same reply', () => {
    const cluster = elected({ size: 3, initial: { x: 500 } });
    const id = cluster.perform(0, pay(100), 0, 4);
    cluster.perform(1, pay(100), 0, 4);
    expect(cluster.value(0)).toBe(400);
    const [first, second] = answers(cluster, id);
    expect(second).toEqual(first);
    expect(first).toMatchObject({ outcome: 'ok', seen: { data: 500 }, data: 400 });
  });

  test('a retry while the original is in flight appends no second entry', () => {
    const cluster = elected({ size: 3, initial: { x: 500 } });
    cluster.invoke(1, pay(100), 0, 0);
    cluster.perform(1, pay(100), 0, 0);
    expect(cluster.state(0).log.length).toBe(3);
    expect(cluster.value(2)).toBe(400);
  });

  test('a new leader deduplicates a retry of an operation that its predecessor committed', () => {
    const cluster = elected({ size: 3, initial: { x: 500 } });
    const id = cluster.perform(0, pay(100), 0, 0);
    cluster.crash(0);
    cluster.now = 200_000;
    cluster.elect(2);
    cluster.invoke(2, pay(100), 0, 0);
    expect(answers(cluster, id)).toHaveLength(2);
    expect(cluster.value(2)).toBe(400);
  });

  test('a retried payment is applied once, even if the new leader already has it as an uncommitted entry', () => {
    const cluster = elected({ size: 3, initial: { x: 500 }, settings: { preVote: false } });
    cluster.invoke(0, pay(100), 0, 0);
    cluster.deliver(0, 1);
    cluster.crash(0);
    cluster.timeout(1);
    cluster.exchange(1, 2);
    // Replica 1 is now the leader and has the payment in its log, uncommitted. The client retries the payment.
    const id = cluster.perform(1, pay(100), 0, 0);
    expect(answers(cluster, id)).toMatchObject([{ outcome: 'ok', data: 400 }]);
    expect(cluster.value(1)).toBe(400);
  });

  test('an operation older than its client’s latest is not applied', () => {
    const cluster = elected({ size: 3, initial: { x: 500 } });
    cluster.perform(0, pay(100), 0, 5);
    const late = cluster.invoke(0, pay(50), 0, 4);
    expect(answers(cluster, late)).toMatchObject([{ outcome: 'unknown' }]);
    cluster.stabilize();
    expect(cluster.value(0)).toBe(400);
  });
});

describe('Raft client requests during elections and partitions', () => {
  test('a replica in a minority with no leader refuses a request and reports how many replicas it can reach', () => {
    const cluster = new Cluster({ size: 5, initial: { x: 500 } });
    cluster.elect(2);
    cluster.cut(...island);
    cluster.now = 300_000;
    cluster.timeout(0);
    cluster.timeout(1);
    cluster.stabilize();
    const id = cluster.perform(0, pay(400));
    expect(answers(cluster, id)).toEqual([]);
    cluster.now += 100_000;
    cluster.timeout(0, 'gather');
    expect(answers(cluster, id)).toEqual([
      {
        outcome: 'failed',
        why: 'no-leader',
        answeredBy: [],
        gathered: { have: 2, of: 5, need: 3 },
      },
    ]);
    cluster.heal();
    cluster.heartbeat(2);
    expect(cluster.value(0)).toBe(500);
  });

  test('when a replica probes which peers it can reach, peers that answered only an earlier probe do not count', () => {
    const cluster = new Cluster({ size: 5 });
    cluster.perform(0, read);
    cluster.now = 100_000;
    cluster.timeout(0, 'gather');
    cluster.cut([0], [1, 2, 3, 4]);
    const id = cluster.perform(0, read);
    cluster.now = 200_000;
    cluster.timeout(0, 'gather');
    expect(answers(cluster, id)).toMatchObject([{ gathered: { have: 1, of: 5, need: 3 } }]);
  });

  test('a replica that probes which peers it can reach ignores late replies to its previous probe', () => {
    const cluster = new Cluster({ size: 3 });
    cluster.invoke(0, read);
    cluster.deliver(0, 1);
    cluster.drop(0, 2);
    cluster.now = 100_000;
    cluster.timeout(0, 'gather');
    const id = cluster.invoke(0, read);
    cluster.deliver(1, 0);
    cluster.now = 200_000;
    cluster.timeout(0, 'gather');
    expect(answers(cluster, id)).toMatchObject([{ gathered: { have: 1, of: 3, need: 2 } }]);
  });

  test('a replica’s probe for reachable peers starts no election and changes no term', () => {
    const cluster = new Cluster({ size: 3 });
    cluster.perform(0, read);
    expect(cluster.seats.map(({ state }) => [state!.role.kind, state!.term])).toEqual([
      ['follower', 0],
      ['follower', 0],
      ['follower', 0],
    ]);
  });

  test('at a leaderless replica, concurrent requests share one probe for reachable peers, but each has its own timeout', () => {
    const cluster = new Cluster({ size: 3 });
    cluster.now = 1_000_000;
    const first = cluster.invoke(0, read, 0);
    cluster.now = 1_060_000;
    const second = cluster.invoke(0, read, 1);
    expect(cluster.inFlight).toHaveLength(2);
    cluster.now = 1_100_000;
    cluster.timeout(0, 'gather');
    expect(answers(cluster, first)).toHaveLength(1);
    expect(answers(cluster, second)).toHaveLength(0);
    expect(cluster.seats[0]!.timers.get('gather')).toEqual([60_000, 60_000]);
  });

  test('a queued request is forwarded to a leader elected before its deadline', () => {
    const cluster = new Cluster({ size: 3 });
    const id = cluster.invoke(0, write(7));
    cluster.elect(1);
    expect(answers(cluster, id)).toMatchObject([{ outcome: 'ok', data: 7 }]);
    expect(cluster.seats[0]!.timers.has('gather')).toBe(false);
  });

  test('a replica that becomes leader serves its queued requests', () => {
    const cluster = new Cluster({ size: 3 });
    const writing = cluster.invoke(0, write(7), 0);
    const reading = cluster.invoke(0, read, 1);
    cluster.elect(0);
    expect(answers(cluster, writing)).toMatchObject([{ outcome: 'ok' }]);
    expect(answers(cluster, reading)).toMatchObject([{ outcome: 'ok' }]);
  });

  test('a leader that loses its majority fails pending reads and reports pending writes as unknown', () => {
    const cluster = elected({ size: 5 });
    cluster.cut(...island);
    const writing = cluster.invoke(0, write(7), 0);
    const reading = cluster.invoke(0, read, 1);
    const relayed = cluster.perform(1, write(8), 2);
    cluster.timeout(0);
    cluster.stabilize();
    expect(answers(cluster, writing)).toMatchObject([{ outcome: 'unknown', why: 'stepped-down' }]);
    expect(answers(cluster, reading)).toMatchObject([
      { outcome: 'failed', why: 'stepped-down', gathered: { have: 2, of: 5, need: 3 } },
    ]);
    expect(answers(cluster, relayed)).toMatchObject([{ outcome: 'unknown', why: 'stepped-down' }]);
  });

  test('a forwarded write has an unknown outcome if the leader crashes before replying', () => {
    const cluster = elected({ size: 5 });
    const id = cluster.invoke(3, write(7));
    cluster.deliver(3, 0);
    cluster.deliver(0, 2);
    cluster.crash(0);
    cluster.inFlight.length = 0;
    cluster.now = 200_000;
    cluster.elect(2);
    expect(answers(cluster, id)).toMatchObject([{ outcome: 'unknown', why: 'stepped-down' }]);
    expect(cluster.value(3)).toBe(7);
  });

  test('when a follower loses its leader, a read that it had forwarded ends as `failed`, not `unknown`', () => {
    const cluster = elected({ size: 3 });
    const id = cluster.invoke(1, read);
    cluster.timeout(1);
    expect(answers(cluster, id)).toMatchObject([{ outcome: 'failed', why: 'stepped-down' }]);
  });

  test('a request forwarded to a former leader is rejected and queued again', () => {
    const cluster = elected({ size: 5 });
    cluster.cut(...island);
    cluster.timeout(0);
    const id = cluster.perform(1, write(7));
    expect(answers(cluster, id)).toEqual([]);
    cluster.now += 100_000;
    cluster.timeout(1, 'gather');
    expect(answers(cluster, id)).toMatchObject([{ outcome: 'failed', why: 'no-leader' }]);
  });

  test('a forwarded request still succeeds if the leader that it was sent to steps down and is re-elected', () => {
    const cluster = elected({ size: 3 });
    const refused = cluster.invoke(1, write(7), 1);
    const late = cluster.invoke(1, write(8), 2);
    cluster.timeout(0);
    cluster.exchange(1, 0);
    const { message } = cluster.take(1, 0);
    cluster.now = 200_000;
    cluster.elect(0);
    cluster.inject(1, 0, message);
    cluster.stabilize();
    for (const id of [refused, late]) {
      expect(answers(cluster, id)).toMatchObject([{ outcome: 'ok' }]);
    }
  });

  test('the majority side of a partition keeps serving writes', () => {
    const cluster = elected({ size: 5, initial: { x: 500 } });
    cluster.cut(...island);
    cluster.now = 200_000;
    cluster.elect(3);
    const id = cluster.perform(4, pay(300));
    expect(answers(cluster, id)).toMatchObject([{ outcome: 'ok', data: 200 }]);
  });
});

describe('register operations under Raft', () => {
  test('a declined payment changes nothing and reports the balance that it read', () => {
    const cluster = elected({ size: 3, initial: { x: 500 } });
    const id = cluster.perform(0, pay(900));
    expect(answers(cluster, id)).toMatchObject([
      { outcome: 'declined', why: 'insufficient', seen: { data: 500 } },
    ]);
    expect(cluster.value(0)).toBe(500);
  });

  test('compare-and-set compares version ids, not values', () => {
    const cluster = elected({ size: 3, initial: { x: 5 } });
    const won = cluster.perform(0, { f: 'cas', key: 'x', expected: 0, data: 5 });
    const lost = cluster.perform(0, { f: 'cas', key: 'x', expected: 0, data: 6 });
    expect(answers(cluster, won)).toMatchObject([{ outcome: 'ok', seen: { id: 0 }, data: 5 }]);
    expect(answers(cluster, lost)).toMatchObject([{ outcome: 'failed', why: 'mismatch' }]);
    expect(cluster.value(0)).toBe(5);
  });

  test('writing null deletes the value and returns no data', () => {
    const cluster = elected({ size: 1, initial: { x: 5 } });
    const id = cluster.invoke(0, { f: 'write', key: 'x', data: null });
    expect(answers(cluster, id)).toEqual([{ outcome: 'ok', answeredBy: [0] }]);
    expect(cluster.value(0)).toBeNull();
  });

  test('a read applied through the log leaves the state unchanged', () => {
    const registers = createRegisterMachine({ x: 5 });
    const state = registers.initial();
    const seen = { id: 0, data: 5 };
    expect(registers.apply(state, { id: 9, client: 0, op: read }, 3, 1)).toMatchObject({ seen });
    expect(registers.read(state, read)).toMatchObject({ seen });
  });

  test('a key that was never written reads as null', () => {
    const cluster = elected({ size: 1 });
    cluster.invoke(0, { f: 'read', key: 'y' });
    expect(cluster.replies).toMatchObject([{ reply: { seen: { id: 0, data: null } } }]);
  });
});
