// @everyday
/** Checks repair, conflicts, retries and crashes against the Dynamo paper (SOSP 2007) and Cassandra's docs. */
import { expect, test } from 'vitest';
import { dynamoProtocol } from '../../../../src/engine/protocol/dynamo/dynamo.ts';
import { preferenceOrder } from '../../../../src/engine/protocol/dynamo/ring.ts';
import { packOperationId } from '../../../../src/engine/model.ts';
import {
  ALWAYS_AN_ANSWER,
  Cluster,
  groups,
  MS,
  NO_REPAIR,
  pay,
  read,
  SECOND,
  write,
} from '../../../trace/dynamo/cluster.ts';

const ISLAND = groups([0, 1], [2, 3, 4]);

test.each([
  ['hints alone', { antiEntropyInterval: 0, readRepair: 'off' }],
  ['anti-entropy alone', { hintedHandoff: false, readRepair: 'off' }],
] as const)(
  'Dynamo §4.6, §4.7 one repair mechanism is enough for replicas to converge after a partition heals: %s',
  (_, repairs) => {
    const nodes = new Cluster(5, { ...ALWAYS_AN_ANSWER, ...repairs });
    nodes.run(SECOND, ISLAND);
    nodes.invoke(0, pay(400));
    nodes.invoke(4, pay(300));
    nodes.invoke(1, write(7, 'bonus'));
    nodes.run(3 * SECOND, ISLAND);
    expect(new Set(nodes.held()).size).toBe(2);
    nodes.run(5 * SECOND);
    expect(new Set(nodes.held()).size).toBe(1);
    expect(nodes.held('bonus')).toEqual([7, 7, 7, 7, 7]);
    expect([0, 1, 2, 3, 4].map((replica) => nodes.hintsAt(replica))).toEqual([0, 0, 0, 0, 0]);
  },
);

test('hinted handoff delivers a write whose messages were lost, even if no replica was suspected of being down', () => {
  const nodes = new Cluster(3, { ...ALWAYS_AN_ANSWER, antiEntropyInterval: 0 });
  nodes.invoke(0, write(500));
  nodes.drop(0, 1);
  nodes.drop(0, 2);
  nodes.run(4 * SECOND);
  expect(nodes.held()).toEqual([500, 500, 500]);
});

test('Dynamo §4.5 read repair updates a stale replica that took part in the read', () => {
  const nodes = new Cluster(3, { ...NO_REPAIR, read: 'ALL', readRepair: 'async' });
  nodes.invoke(0, write(500));
  nodes.drop(0, 2);
  nodes.deliverAll();
  nodes.perform(0, read());
  expect(nodes.held()).toEqual([500, 500, 500]);
  expect(nodes.notesOf('read-repaired')).toEqual([
    { kind: 'read-repaired', key: 'wallet', version: expect.any(Number), replicas: [2] },
  ]);
});

test('asynchronous read repair also updates a replica that replied after the client got its answer', () => {
  const nodes = new Cluster(3, { ...NO_REPAIR, readFanout: 'all', readRepair: 'async' });
  nodes.invoke(0, write(500));
  nodes.drop(0, 2);
  nodes.deliverAll();
  const id = nodes.invoke(0, read());
  nodes.exchange(0, 1);
  expect(nodes.replies.get(id)?.seen?.data).toBe(500);
  expect(nodes.held()).toEqual([500, 500, 600]);
  nodes.deliverAll();
  expect(nodes.held()).toEqual([500, 500, 500]);
});

test('Cassandra: blocking read repair gives monotonic quorum reads', () => {
  const reads = (readRepair: 'off' | 'blocking'): (number | null | undefined)[] => {
    const nodes = new Cluster(3, { ...NO_REPAIR, readRepair });
    nodes.invoke(0, write(500));
    nodes.drop(0, 1);
    nodes.drop(0, 2);
    const first = nodes.perform(0, read());
    nodes.run(SECOND, groups([0], [1, 2]));
    const second = nodes.invoke(1, read());
    nodes.run(100 * MS, groups([0], [1, 2]));
    return [first, second].map((id) => nodes.replies.get(id)?.seen?.data);
  };
  expect(reads('off')).toEqual([500, 600]);
  expect(reads('blocking')).toEqual([500, 500]);
});

test('last writer wins: one of two acknowledged concurrent writes is discarded and recorded as superseded', () => {
  const nodes = new Cluster(5, ALWAYS_AN_ANSWER);
  nodes.run(SECOND, ISLAND);
  const south = nodes.invoke(0, write(100));
  nodes.now += 1;
  const north = nodes.invoke(4, write(200));
  nodes.run(100 * MS, ISLAND);
  expect([south, north].map((id) => nodes.replies.get(id)?.outcome)).toEqual(['ok', 'ok']);
  nodes.run(2 * SECOND);
  expect(nodes.held()).toEqual([200, 200, 200, 200, 200]);
  const dropped = new Set(nodes.notesOf('superseded').map((note) => note.dropped));
  expect([...dropped]).toEqual([south]);
});

test('with skewed clocks, an earlier write can win over a later one', () => {
  const slow = -10 * SECOND;
  const nodes = new Cluster(3, { read: 'ONE', write: 'ONE' }, [0, slow, slow]);
  nodes.invoke(0, write(500));
  nodes.now += SECOND;
  const later = nodes.invoke(1, write(400));
  expect(nodes.replies.get(later)?.outcome).toBe('ok');
  nodes.deliverAll();
  expect(nodes.held()).toEqual([500, 500, 500]);
  expect(nodes.notesOf('superseded').every(({ dropped }) => dropped === later)).toBe(true);
});

test('a write gets a later timestamp than the version that its coordinator read, even with a slow clock', () => {
  const nodes = new Cluster(3, {}, [0, -10 * SECOND, 0]);
  nodes.invoke(0, write(500));
  nodes.drop(0, 1);
  nodes.deliverAll();
  const paid = nodes.perform(1, pay(100));
  expect(nodes.replies.get(paid)?.data).toBe(400);
  expect(nodes.held()).toEqual([400, 400, 400]);
  expect(nodes.notesOf('superseded')).toEqual([]);
});

test('as in Cassandra, with client timestamps, a write from a client with a slow clock loses to the stored value', () => {
  const nodes = new Cluster(2, { read: 'ONE', write: 'ONE', timestampSource: 'client' }, [
    0,
    -10 * SECOND,
  ]);
  nodes.perform(0, write(500));
  const later = nodes.perform(1, write(400));
  expect(nodes.replies.get(later)?.outcome).toBe('ok');
  expect(nodes.held()).toEqual([500, 500]);
});

test('equal timestamps are tie-broken by replica id, identically on every replica', () => {
  const nodes = new Cluster(3, ALWAYS_AN_ANSWER);
  nodes.invoke(1, write(100));
  nodes.perform(0, write(200));
  expect(nodes.held()).toEqual([100, 100, 100]);
});

test('two writes by one coordinator at the same instant get different timestamps', () => {
  const nodes = new Cluster(1, { timestampSource: 'client' });
  for (const key of ['wallet', 'bonus']) nodes.invoke(0, write(1, key));
  const stamps = dynamoProtocol.versions(nodes.state(0)).map(({ stamp }) => String(stamp));
  expect(new Set(stamps).size).toBe(2);
});

test('when a write is retried at a coordinator that already has it, the original reply is returned and nothing is written', () => {
  const nodes = new Cluster(3);
  const id = nodes.perform(0, pay(100));
  const before = nodes.state(1).store.get('wallet');
  for (const replica of [0, 1]) {
    nodes.replies.delete(id);
    nodes.retry(replica, id, pay(100));
    nodes.deliverAll();
    expect(nodes.replies.get(id)).toMatchObject({ outcome: 'ok', data: 500, seen: { data: 600 } });
  }
  expect(nodes.state(1).store.get('wallet')).toEqual(before);
  expect(nodes.held()).toEqual([500, 500, 500]);
});

test('a retried payment is still deduplicated after the replica receives many older writes from the same client', () => {
  const nodes = new Cluster(3, { ...ALWAYS_AN_ANSWER, ...NO_REPAIR });
  const older = Array.from({ length: 40 }, (_, ordinal) => ({
    key: `key-${ordinal}`,
    value: { id: packOperationId(0, ordinal), data: 1 },
    stamp: [ordinal, 2] as const,
    vector: [0, 0, ordinal],
    seen: null,
  }));
  nodes.ordinals[0] = older.length;
  const id = nodes.perform(0, pay(50));
  nodes.flights.push({ from: 2, to: 0, message: { kind: 'handoff', versions: older } });
  nodes.deliverAll();
  nodes.retry(0, id, pay(50));
  nodes.deliverAll();
  expect(nodes.held()).toEqual([550, 550, 550]);
});

test('a payment is applied twice if it is retried at a coordinator that has not seen the first attempt', () => {
  const nodes = new Cluster(3, { ...ALWAYS_AN_ANSWER, ...NO_REPAIR });
  const id = nodes.invoke(0, pay(100));
  nodes.now += 1;
  const other = nodes.invoke(1, pay(50));
  nodes.retry(1, id, pay(100));
  expect(nodes.replies.get(other)?.outcome).toBe('ok');
  nodes.deliverAll();
  expect(nodes.held()).toEqual([450, 450, 450]);
});

test('a restart keeps only the durable state: versions, hints and the latest timestamp', () => {
  const nodes = new Cluster(3, { ...ALWAYS_AN_ANSWER, antiEntropyInterval: 0 });
  const apart = groups([0], [1, 2]);
  nodes.run(SECOND, apart);
  const wrote = nodes.invoke(0, write(500));
  nodes.crash(0);
  nodes.restart(0);
  expect(dynamoProtocol.held(nodes.state(0), 'wallet')).toEqual({ id: wrote, data: 500 });
  expect(nodes.hintsAt(0)).toBe(2);
  expect(nodes.state(0).suspected.size).toBe(0);
  nodes.now -= SECOND;
  const again = nodes.invoke(0, write(400));
  expect(dynamoProtocol.held(nodes.state(0), 'wallet')).toEqual({ id: again, data: 400 });
});

test('Cassandra: a periodic commit log acknowledges before syncing, so a crash can lose the write', () => {
  const after = (commitLog: 'batch' | 'periodic'): (string | null | undefined)[] => {
    const nodes = new Cluster(1, { commitLog });
    nodes.disk = 'manual';
    const id = nodes.invoke(0, write(500));
    const outcome = nodes.replies.get(id)?.outcome;
    // Simulate the crash losing the unsynced journal.
    nodes.journals[0]!.length = 0;
    nodes.crash(0);
    nodes.restart(0);
    return [outcome, String(nodes.held()[0])];
  };
  expect(after('batch')).toEqual([undefined, '600']);
  expect(after('periodic')).toEqual(['ok', '600']);
});

test('a fallback replica acknowledges a write only once the write’s hint is on disk', () => {
  const nodes = new Cluster(2, { n: 1, write: 'ONE', quorum: 'sloppy' });
  const [owner, standIn] = preferenceOrder(nodes.state(0).ring, 'wallet');
  nodes.run(SECOND, groups([0], [1]));
  nodes.disk = 'manual';
  const id = nodes.invoke(standIn!, write(500));
  expect(nodes.replies.has(id)).toBe(false);
  nodes.sync(standIn!);
  expect(nodes.replies.get(id)?.outcome).toBe('ok');
  expect(dynamoProtocol.hintsFor(nodes.state(standIn!))).toMatchObject([{ owner }]);
});

test('Dynamo §4.8.3 failure detection is local: a silent replica is suspected until any message arrives from it', () => {
  const nodes = new Cluster(3);
  nodes.run(300 * MS, groups([0, 1], [2]));
  expect([...nodes.state(0).suspected]).toEqual([]);
  nodes.run(200 * MS, groups([0, 1], [2]));
  expect([0, 1, 2].map((replica) => [...nodes.state(replica).suspected])).toEqual([
    [2],
    [2],
    [0, 1],
  ]);
  nodes.run(200 * MS);
  expect([0, 1, 2].map((replica) => nodes.state(replica).suspected.size)).toEqual([0, 0, 0]);
});

test('in Dynamo, a payment above the balance is declined and writes nothing', () => {
  const nodes = new Cluster(3);
  const id = nodes.perform(0, pay(700));
  expect(nodes.replies.get(id)).toMatchObject({
    outcome: 'declined',
    why: 'insufficient',
    seen: { data: 600 },
  });
  expect(nodes.journals.flat()).toEqual([]);
});

test('a cloned replica state is unaffected by later changes to the original', () => {
  const nodes = new Cluster(3, ALWAYS_AN_ANSWER);
  nodes.run(SECOND, groups([0], [1, 2]));
  nodes.invoke(0, write(500));
  const before = nodes.state(0);
  const clone = dynamoProtocol.clone(before);
  expect(clone).toEqual(before);
  const frozen = JSON.stringify([
    dynamoProtocol.versions(clone),
    dynamoProtocol.hintsFor(clone),
    dynamoProtocol.facts(clone),
  ]);
  nodes.run(2 * SECOND);
  nodes.invoke(0, write(400));
  expect(
    JSON.stringify([
      dynamoProtocol.versions(clone),
      dynamoProtocol.hintsFor(clone),
      dynamoProtocol.facts(clone),
    ]),
  ).toBe(frozen);
  expect(dynamoProtocol.facts(before).hints).toBe(0);
});
