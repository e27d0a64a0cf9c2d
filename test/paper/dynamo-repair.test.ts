/**
 * Tests repair, conflict resolution, retries and crashes on replicas that the test drives directly, without the
 * simulation kernel. Each test checks one claim of the Dynamo paper (DeCandia et al., SOSP 2007) or of Apache
 * Cassandra's documentation.
 */
import { expect, test } from 'vitest';
import { dynamoProtocol } from '../../src/engine/protocol/dynamo/dynamo.ts';
import { preferenceOrder } from '../../src/engine/protocol/dynamo/ring.ts';
import { operationId } from '../../src/engine/model.ts';
import {
  MS,
  SECOND,
  cluster,
  crash,
  deliver,
  deliverAll,
  drop,
  groups,
  held,
  hintsAt,
  invoke,
  notesOf,
  pay,
  read,
  restart,
  retry,
  run,
  state,
  sync,
  write,
} from '../trace/dynamo/cluster.ts';

const ALWAYS_AN_ANSWER = { read: 'ONE', write: 'ONE', quorum: 'sloppy' } as const;
const NO_REPAIR = { readRepair: 'off', hintedHandoff: false, antiEntropyInterval: 0 } as const;
const ISLAND = groups([0, 1], [2, 3, 4]);

test.each([
  ['hints alone', { antiEntropyInterval: 0, readRepair: 'off' }],
  ['anti-entropy alone', { hintedHandoff: false, readRepair: 'off' }],
] as const)('§4.6, §4.7 after a partition heals, all replicas converge by %s', (_, repairs) => {
  const nodes = cluster(5, { ...ALWAYS_AN_ANSWER, ...repairs });
  run(nodes, SECOND, ISLAND);
  invoke(nodes, 0, pay(400));
  invoke(nodes, 4, pay(300));
  invoke(nodes, 1, write(7, 'bonus'));
  run(nodes, 3 * SECOND, ISLAND);
  expect(new Set(held(nodes)).size).toBe(2);
  run(nodes, 5 * SECOND);
  expect(new Set(held(nodes)).size).toBe(1);
  expect(held(nodes, 'bonus')).toEqual([7, 7, 7, 7, 7]);
  expect([0, 1, 2, 3, 4].map((replica) => hintsAt(nodes, replica))).toEqual([0, 0, 0, 0, 0]);
});

test('hints repair a write whose messages were lost, even if no replica was ever suspected', () => {
  const nodes = cluster(3, { ...ALWAYS_AN_ANSWER, antiEntropyInterval: 0 });
  invoke(nodes, 0, write(500));
  drop(nodes, 0, 1);
  drop(nodes, 0, 2);
  run(nodes, 4 * SECOND);
  expect(held(nodes)).toEqual([500, 500, 500]);
});

test('§4.5 read repair: a stale replica that was asked is brought up to date', () => {
  const nodes = cluster(3, { ...NO_REPAIR, read: 'ALL', readRepair: 'async' });
  invoke(nodes, 0, write(500));
  drop(nodes, 0, 2);
  deliverAll(nodes);
  invoke(nodes, 0, read());
  deliverAll(nodes);
  expect(held(nodes)).toEqual([500, 500, 500]);
  expect(notesOf(nodes, 'read-repaired')).toEqual([
    { kind: 'read-repaired', key: 'wallet', version: expect.any(Number), replicas: [2] },
  ]);
});

test('asynchronous read repair also updates a replica that replied after the client got its answer', () => {
  const nodes = cluster(3, { ...NO_REPAIR, readFanout: 'all', readRepair: 'async' });
  invoke(nodes, 0, write(500));
  drop(nodes, 0, 2);
  deliverAll(nodes);
  const id = invoke(nodes, 0, read());
  deliver(nodes, 0, 1);
  deliver(nodes, 1, 0);
  expect(nodes.replies.get(id)?.seen?.data).toBe(500);
  expect(held(nodes)).toEqual([500, 500, 600]);
  deliverAll(nodes);
  expect(held(nodes)).toEqual([500, 500, 500]);
});

test('Cassandra: blocking read repair gives monotonic quorum reads', () => {
  const reads = (readRepair: 'off' | 'blocking'): (number | null | undefined)[] => {
    const nodes = cluster(3, { ...NO_REPAIR, readRepair });
    invoke(nodes, 0, write(500));
    drop(nodes, 0, 1);
    drop(nodes, 0, 2);
    const first = invoke(nodes, 0, read());
    deliverAll(nodes);
    run(nodes, SECOND, groups([0], [1, 2]));
    const second = invoke(nodes, 1, read());
    run(nodes, 100 * MS, groups([0], [1, 2]));
    return [first, second].map((id) => nodes.replies.get(id)?.seen?.data);
  };
  expect(reads('off')).toEqual([500, 600]);
  expect(reads('blocking')).toEqual([500, 500]);
});

test('last writer wins: one of two acknowledged concurrent writes is discarded and recorded as superseded', () => {
  const nodes = cluster(5, ALWAYS_AN_ANSWER);
  run(nodes, SECOND, ISLAND);
  const south = invoke(nodes, 0, write(100));
  nodes.now += 1;
  const north = invoke(nodes, 4, write(200));
  run(nodes, 100 * MS, ISLAND);
  expect([south, north].map((id) => nodes.replies.get(id)?.outcome)).toEqual(['ok', 'ok']);
  run(nodes, 2 * SECOND);
  expect(held(nodes)).toEqual([200, 200, 200, 200, 200]);
  const dropped = new Set(notesOf(nodes, 'superseded').map((note) => note.dropped));
  expect([...dropped]).toEqual([south]);
});

test('with skewed clocks even a write that began after the other had finished is lost', () => {
  const slow = -10 * SECOND;
  const nodes = cluster(3, { read: 'ONE', write: 'ONE' }, [0, slow, slow]);
  invoke(nodes, 0, write(500));
  nodes.now += SECOND;
  const later = invoke(nodes, 1, write(400));
  expect(nodes.replies.get(later)?.outcome).toBe('ok');
  deliverAll(nodes);
  expect(held(nodes)).toEqual([500, 500, 500]);
  expect(notesOf(nodes, 'superseded').every(({ dropped }) => dropped === later)).toBe(true);
});

test('a write gets a later timestamp than the version that its coordinator read, even with a slow clock', () => {
  const nodes = cluster(3, {}, [0, -10 * SECOND, 0]);
  invoke(nodes, 0, write(500));
  drop(nodes, 0, 1);
  deliverAll(nodes);
  const paid = invoke(nodes, 1, pay(100));
  deliverAll(nodes);
  expect(nodes.replies.get(paid)?.data).toBe(400);
  expect(held(nodes)).toEqual([400, 400, 400]);
  expect(notesOf(nodes, 'superseded')).toEqual([]);
});

test('Cassandra: with client timestamps, a write from a slow clock loses to the replica’s stored value', () => {
  const nodes = cluster(2, { read: 'ONE', write: 'ONE', stamp: 'client' }, [0, -10 * SECOND]);
  invoke(nodes, 0, write(500));
  deliverAll(nodes);
  const later = invoke(nodes, 1, write(400));
  deliverAll(nodes);
  expect(nodes.replies.get(later)?.outcome).toBe('ok');
  expect(held(nodes)).toEqual([500, 500]);
});

test('equal timestamps are tie-broken by replica id, identically on every replica', () => {
  const nodes = cluster(3, ALWAYS_AN_ANSWER);
  invoke(nodes, 1, write(100));
  invoke(nodes, 0, write(200));
  deliverAll(nodes);
  expect(held(nodes)).toEqual([100, 100, 100]);
});

test('two writes by one coordinator at the same instant get different timestamps', () => {
  const nodes = cluster(1, { stamp: 'client' });
  for (const key of ['wallet', 'bonus']) invoke(nodes, 0, write(1, key));
  const stamps = dynamoProtocol.versions(state(nodes, 0)).map(({ stamp }) => String(stamp));
  expect(new Set(stamps).size).toBe(2);
});

test('a retry at any coordinator that has the write gets the original reply and writes nothing', () => {
  const nodes = cluster(3);
  const id = invoke(nodes, 0, pay(100));
  deliverAll(nodes);
  const before = state(nodes, 1).store.get('wallet');
  for (const replica of [0, 1]) {
    nodes.replies.delete(id);
    retry(nodes, replica, id, pay(100));
    deliverAll(nodes);
    expect(nodes.replies.get(id)).toMatchObject({ outcome: 'ok', data: 500, seen: { data: 600 } });
  }
  expect(state(nodes, 1).store.get('wallet')).toEqual(before);
  expect(held(nodes)).toEqual([500, 500, 500]);
});

test('a retried payment is deduplicated even after many of its client’s older writes arrive', () => {
  const nodes = cluster(3, { ...ALWAYS_AN_ANSWER, ...NO_REPAIR });
  const older = Array.from({ length: 40 }, (_, ordinal) => ({
    key: `key-${ordinal}`,
    value: { id: operationId(0, ordinal), data: 1 },
    stamp: [ordinal, 2] as const,
    vector: [0, 0, ordinal],
    seen: null,
  }));
  nodes.ordinals[0] = older.length;
  const id = invoke(nodes, 0, pay(50));
  deliverAll(nodes);
  nodes.flights.push({ from: 2, to: 0, message: { kind: 'handoff', versions: older } });
  deliverAll(nodes);
  retry(nodes, 0, id, pay(50));
  deliverAll(nodes);
  expect(held(nodes)).toEqual([550, 550, 550]);
});

test('a retried payment takes effect twice through a coordinator that has not seen it', () => {
  const nodes = cluster(3, { ...ALWAYS_AN_ANSWER, ...NO_REPAIR });
  const id = invoke(nodes, 0, pay(100));
  nodes.now += 1;
  const other = invoke(nodes, 1, pay(50));
  retry(nodes, 1, id, pay(100));
  expect(nodes.replies.get(other)?.outcome).toBe('ok');
  deliverAll(nodes);
  expect(held(nodes)).toEqual([450, 450, 450]);
});

test('a restart keeps only the durable state: versions, hints and the latest timestamp', () => {
  const nodes = cluster(3, { ...ALWAYS_AN_ANSWER, antiEntropyInterval: 0 });
  const apart = groups([0], [1, 2]);
  run(nodes, SECOND, apart);
  const wrote = invoke(nodes, 0, write(500));
  crash(nodes, 0);
  restart(nodes, 0);
  expect(dynamoProtocol.held(state(nodes, 0), 'wallet')).toEqual({ id: wrote, data: 500 });
  expect(hintsAt(nodes, 0)).toBe(2);
  expect(state(nodes, 0).suspected.size).toBe(0);
  nodes.now -= SECOND;
  const again = invoke(nodes, 0, write(400));
  expect(dynamoProtocol.held(state(nodes, 0), 'wallet')).toEqual({ id: again, data: 400 });
});

test('Cassandra: a periodic commit log acknowledges before syncing, so a crash can lose the write', () => {
  const after = (commitLog: 'batch' | 'periodic'): (string | null | undefined)[] => {
    const nodes = cluster(1, { commitLog });
    nodes.disk = 'manual';
    const id = invoke(nodes, 0, write(500));
    const outcome = nodes.replies.get(id)?.outcome;
    // Simulate the crash losing the unsynced journal.
    nodes.journals[0]!.length = 0;
    crash(nodes, 0);
    restart(nodes, 0);
    return [outcome, String(held(nodes)[0])];
  };
  expect(after('batch')).toEqual([undefined, '600']);
  expect(after('periodic')).toEqual(['ok', '600']);
});

test('a fallback replica acknowledges a hint only once it is on disk', () => {
  const nodes = cluster(2, { n: 1, write: 'ONE', quorum: 'sloppy' });
  const [owner, standIn] = preferenceOrder(state(nodes, 0).ring, 'wallet');
  run(nodes, SECOND, groups([0], [1]));
  nodes.disk = 'manual';
  const id = invoke(nodes, standIn!, write(500));
  expect(nodes.replies.has(id)).toBe(false);
  sync(nodes, standIn!);
  expect(nodes.replies.get(id)?.outcome).toBe('ok');
  expect(dynamoProtocol.hintsFor(state(nodes, standIn!))).toMatchObject([{ owner }]);
});

test('§4.8.3 failure detection is local: a silent replica is suspected until any message arrives from it', () => {
  const nodes = cluster(3);
  run(nodes, 300 * MS, groups([0, 1], [2]));
  expect([...state(nodes, 0).suspected]).toEqual([]);
  run(nodes, 200 * MS, groups([0, 1], [2]));
  expect([0, 1, 2].map((replica) => [...state(nodes, replica).suspected])).toEqual([
    [2],
    [2],
    [0, 1],
  ]);
  run(nodes, 200 * MS);
  expect([0, 1, 2].map((replica) => state(nodes, replica).suspected.size)).toEqual([0, 0, 0]);
});

test('a payment above the balance is declined and writes nothing', () => {
  const nodes = cluster(3);
  const id = invoke(nodes, 0, pay(700));
  deliverAll(nodes);
  expect(nodes.replies.get(id)).toMatchObject({
    outcome: 'declined',
    why: 'insufficient',
    seen: { data: 600 },
  });
  expect(nodes.journals.flat()).toEqual([]);
});

test('a cloned replica state is unaffected by later changes to the original', () => {
  const nodes = cluster(3, ALWAYS_AN_ANSWER);
  run(nodes, SECOND, groups([0], [1, 2]));
  invoke(nodes, 0, write(500));
  const before = state(nodes, 0);
  const clone = dynamoProtocol.clone(before);
  expect(clone).toEqual(before);
  const frozen = JSON.stringify([
    dynamoProtocol.versions(clone),
    dynamoProtocol.hintsFor(clone),
    dynamoProtocol.facts(clone),
  ]);
  run(nodes, 2 * SECOND);
  invoke(nodes, 0, write(400));
  expect(
    JSON.stringify([
      dynamoProtocol.versions(clone),
      dynamoProtocol.hintsFor(clone),
      dynamoProtocol.facts(clone),
    ]),
  ).toBe(frozen);
  expect(dynamoProtocol.facts(before).hints).toBe(0);
});
