// @everyday
/** Checks placement, quorums and hints against the Dynamo paper (SOSP 2007, cited by §) and Cassandra's docs. */
import { expect, test } from 'vitest';
import {
  advanceVector,
  compareVectors,
  joinVectors,
} from '../../../../src/engine/causality/version-vector.ts';
import { dynamoProtocol } from '../../../../src/engine/protocol/dynamo/dynamo.ts';
import { preferenceOrder, createRing } from '../../../../src/engine/protocol/dynamo/ring.ts';
import {
  ALWAYS_AN_ANSWER,
  cas,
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

test('Dynamo §4.2 a joining replica takes over some keys, and no key moves between the existing replicas', () => {
  const four = createRing([0, 1, 2, 3], 1);
  const five = createRing([0, 1, 2, 3, 4], 1);
  const keys = Array.from({ length: 1000 }, (_, index) => `wallet-${index}`);
  const first = (ring: typeof four, key: string): number => preferenceOrder(ring, key)[0]!;
  const moved = keys.filter((key) => first(four, key) !== first(five, key));
  expect(moved.every((key) => first(five, key) === 4)).toBe(true);
  // The new replica's fair share of the 1,000 keys is 200; virtual nodes keep it near that.
  expect(moved.length).toBeGreaterThan(100);
  expect(moved.length).toBeLessThan(300);
});

test('Dynamo §4.3 a key is stored on exactly the first n replicas of its preference list', () => {
  const nodes = new Cluster(5, { n: 3 });
  nodes.perform(0, write(500));
  const owners = preferenceOrder(nodes.state(0).ring, 'wallet').slice(0, 3);
  const holders = [0, 1, 2, 3, 4].filter(
    (replica) => dynamoProtocol.held(nodes.state(replica), 'wallet').data === 500,
  );
  expect(holders).toEqual([...owners].sort((x, y) => x - y));
});

test('Dynamo §4.4: in the paper’s vector clock example, version D5 reconciles the concurrent versions D3 and D4', () => {
  const Sx = 0;
  const Sy = 1;
  const Sz = 2;
  const d1 = advanceVector([], Sx, 1);
  const d2 = advanceVector(d1, Sx, 2);
  const d3 = advanceVector(d2, Sy, 1);
  const d4 = advanceVector(d2, Sz, 1);
  expect(compareVectors(d1, d2)).toBe('before');
  expect(compareVectors(d3, d4)).toBe('concurrent');
  const d5 = advanceVector(joinVectors(d3, d4), Sx, 3);
  expect(d5).toEqual([3, 1, 1]);
  expect([compareVectors(d5, d3), compareVectors(d5, d4)]).toEqual(['after', 'after']);
});

test('Dynamo §4.5 any node can coordinate a request, even for a key that it does not store', () => {
  const nodes = new Cluster(5, { n: 2 });
  const outsider = preferenceOrder(nodes.state(0).ring, 'wallet')[4]!;
  const paid = nodes.perform(outsider, pay(100));
  expect(nodes.replies.get(paid)).toMatchObject({ outcome: 'ok', data: 500 });
  expect(nodes.state(outsider).store.has('wallet')).toBe(false);
});

test('Dynamo §4.5 a write succeeds once W - 1 other replicas have acknowledged it to the coordinator', () => {
  const nodes = new Cluster(5, { write: 3 });
  const id = nodes.invoke(0, write(500));
  nodes.exchange(0, 1);
  expect(nodes.replies.get(id)).toBeUndefined();
  nodes.exchange(0, 2);
  expect(nodes.replies.get(id)).toEqual({ outcome: 'ok', data: 500, answeredBy: [0, 1, 2] });
});

test('as in Cassandra, a write goes to all replicas, but a read goes to only as many as its quorum needs', () => {
  const nodes = new Cluster(5);
  nodes.invoke(0, write(500));
  expect(nodes.flights.map(({ to }) => to).sort((x, y) => x - y)).toEqual([1, 2, 3, 4]);
  nodes.deliverAll();
  nodes.invoke(0, read());
  expect(nodes.flights).toHaveLength(2);
});

test('with `readFanout` set to `all`, a read asks every live replica but still completes after R replies', () => {
  const nodes = new Cluster(5, { readFanout: 'all' });
  const id = nodes.invoke(0, read());
  expect(nodes.flights.map(({ to }) => to).sort((x, y) => x - y)).toEqual([1, 2, 3, 4]);
  for (const replica of [4, 3]) {
    expect(nodes.replies.get(id)).toBeUndefined();
    nodes.exchange(0, replica);
  }
  expect(nodes.replies.get(id)?.outcome).toBe('ok');
});

test('with `writeFanout` set to `quorum`, a write is sent to only W replicas rather than to all', () => {
  const nodes = new Cluster(5, { writeFanout: 'quorum' });
  nodes.perform(0, write(500));
  expect(nodes.held().filter((data) => data === 500)).toHaveLength(3);
});

test('Dynamo §4.5 when R + W > N, a read returns the last acknowledged write', () => {
  const nodes = new Cluster(3, NO_REPAIR);
  nodes.invoke(0, write(500));
  nodes.drop(0, 2);
  nodes.deliverAll();
  const seen = nodes.perform(2, read());
  expect(nodes.replies.get(seen)?.seen?.data).toBe(500);
});

test('an operation leaves no coordinator state or timer once every replica has replied', () => {
  const nodes = new Cluster(3);
  for (const op of [write(500), pay(100), read()]) {
    nodes.perform(0, op);
    expect(nodes.state(0).coordinations.size).toBe(0);
    expect([...nodes.timers[0]!.keys()].sort()).toEqual(['anti-entropy', 'heartbeat', 'hints']);
  }
});

test('R + W <= N: a read can miss an acknowledged write', () => {
  const nodes = new Cluster(3, { ...NO_REPAIR, read: 'ONE', write: 'ONE' });
  const wrote = nodes.invoke(0, write(500));
  expect(nodes.replies.get(wrote)?.outcome).toBe('ok');
  const seen = nodes.invoke(2, read());
  expect(nodes.replies.get(seen)?.seen?.data).toBe(600);
});

test('even with R + W > N, the later of two reads during a write can return the older value, which is not linearizable', () => {
  const nodes = new Cluster(3, { readRepair: 'async' });
  const wrote = nodes.invoke(2, write(500));
  const first = nodes.invoke(2, read());
  nodes.deliver(2, 0, 'read-request');
  nodes.deliver(0, 2, 'read-reply');
  expect(nodes.replies.get(first)?.seen?.data).toBe(500);
  // The read repair sent to replica 0 and both of the write's replication messages are still in flight.
  const second = nodes.invoke(1, read());
  nodes.deliver(1, 0, 'read-request');
  nodes.deliver(0, 1, 'read-reply');
  expect(nodes.replies.get(second)?.seen?.data).toBe(600);
  expect(nodes.replies.has(wrote)).toBe(false);
});

test('a write that timed out can still be returned by a later read', () => {
  const nodes = new Cluster(3, NO_REPAIR);
  const wrote = nodes.invoke(0, write(500));
  nodes.drop(0, 1);
  nodes.drop(0, 2);
  nodes.timeout(0, `operation/${wrote}`);
  expect(nodes.replies.get(wrote)).toMatchObject({ outcome: 'unknown', why: 'timed-out' });
  const seen = nodes.perform(0, read());
  expect(nodes.replies.get(seen)?.seen).toEqual({ id: wrote, data: 500 });
});

test('a quorum is not a lock: two concurrent payments at QUORUM both succeed from the same balance', () => {
  const nodes = new Cluster(3);
  const both = [nodes.invoke(0, pay(400)), nodes.invoke(1, pay(300))];
  nodes.deliverAll();
  expect(both.map((id) => nodes.replies.get(id)?.outcome)).toEqual(['ok', 'ok']);
  expect(both.map((id) => nodes.replies.get(id)?.seen?.data)).toEqual([600, 600]);
  expect(new Set(nodes.held()).size).toBe(1);
});

test('two concurrent compare-and-sets at QUORUM can both succeed', () => {
  const nodes = new Cluster(3);
  const both = [nodes.invoke(0, cas(0, 1)), nodes.invoke(1, cas(0, 2))];
  nodes.deliverAll();
  expect(both.map((id) => nodes.replies.get(id)?.outcome)).toEqual(['ok', 'ok']);
});

test('at R = W = 1, payments through one coordinator are applied serially', () => {
  const nodes = new Cluster(3, ALWAYS_AN_ANSWER);
  const ids = [pay(400), pay(400)].map((op) => nodes.invoke(0, op));
  expect(ids.map((id) => nodes.replies.get(id)?.outcome)).toEqual(['ok', 'declined']);
});

test('Cassandra: a request without a reachable quorum fails before any message is sent', () => {
  const nodes = new Cluster(5);
  nodes.run(SECOND, ISLAND);
  for (const op of [read(), write(1), pay(1), cas(0, 1)]) {
    const id = nodes.invoke(0, op);
    expect(nodes.flights).toEqual([]);
    expect(nodes.replies.get(id)).toMatchObject({
      outcome: 'failed',
      why: 'no-quorum',
      gathered: { have: 2, of: 5, need: 3 },
    });
  }
  expect(nodes.held()).toEqual([600, 600, 600, 600, 600]);
});

test('as in Cassandra, a write times out after 2 s and a read after 5 s', () => {
  const nodes = new Cluster(3);
  const alone = groups([0], [1], [2]);
  const wrote = nodes.invoke(0, write(500));
  const saw = nodes.invoke(1, read());
  nodes.run(2 * SECOND - 1, alone);
  expect(nodes.replies.size).toBe(0);
  nodes.run(1, alone);
  expect(nodes.replies.get(wrote)).toMatchObject({ outcome: 'unknown', why: 'timed-out' });
  nodes.run(3 * SECOND, alone);
  expect(nodes.replies.get(saw)).toMatchObject({ outcome: 'unknown', why: 'timed-out' });
});

test('as in Cassandra, a write at ONE fails if no owner of the key is reachable, since a hint does not count', () => {
  const nodes = new Cluster(4, { n: 2, read: 'ONE', write: 'ONE', quorum: 'strict' });
  const [a, b, ...others] = preferenceOrder(nodes.state(0).ring, 'wallet');
  const ownersCutOff = groups([a!, b!], others);
  nodes.run(SECOND, ownersCutOff);
  const id = nodes.invoke(others[0]!, write(500));
  expect(nodes.replies.get(id)).toMatchObject({ outcome: 'failed', why: 'no-quorum' });
  expect(nodes.hintsAt(others[0]!)).toBe(0);
});

test('Dynamo §4.6 sloppy quorum: if a key’s owners are unreachable, the first n healthy replicas accept the write', () => {
  const nodes = new Cluster(4, { n: 2, ...ALWAYS_AN_ANSWER, write: 2 });
  const [a, b, ...others] = preferenceOrder(nodes.state(0).ring, 'wallet');
  const ownersCutOff = groups([a!, b!], others);
  nodes.run(SECOND, ownersCutOff);
  const id = nodes.invoke(others[0]!, write(500));
  nodes.run(100 * MS, ownersCutOff);
  expect(nodes.replies.get(id)?.outcome).toBe('ok');
  expect(others.map((replica) => nodes.state(replica).store.has('wallet'))).toEqual([false, false]);
  const owners = others.flatMap((replica) =>
    dynamoProtocol.hintsFor(nodes.state(replica)).map(({ owner }) => owner),
  );
  expect(owners.sort((x, y) => x - y)).toEqual([a!, b!].sort((x, y) => x - y));
  const seen = nodes.invoke(others[1]!, read());
  nodes.run(100 * MS, ownersCutOff);
  expect(nodes.replies.get(seen)?.seen?.data).toBe(500);
  nodes.run(SECOND);
  expect(
    [a, b].map((replica) => dynamoProtocol.held(nodes.state(replica!), 'wallet').data),
  ).toEqual([500, 500]);
  expect(others.map((replica) => nodes.hintsAt(replica))).toEqual([0, 0]);
});

test('Cassandra: the coordinator stores hints for suspected replicas and for those that time out', () => {
  const nodes = new Cluster(5);
  nodes.run(SECOND, ISLAND);
  nodes.invoke(2, write(500));
  expect(dynamoProtocol.hintsFor(nodes.state(2)).map(({ owner }) => owner)).toEqual(
    expect.arrayContaining([0, 1]),
  );
  // n4 is unreachable but not yet suspected, so its hint is stored at the write timeout.
  nodes.drop(2, 4);
  nodes.run(2 * SECOND, groups([0, 1], [2, 3], [4]));
  expect(nodes.hintsAt(2)).toBe(3);
});

test('Cassandra: no new hints are stored for a replica unreachable for three hours, but existing ones are delivered', () => {
  const nodes = new Cluster(2, {
    read: 'ONE',
    write: 'ONE',
    heartbeat: 60 * SECOND,
    suspectAfter: 61 * SECOND,
    hintInterval: 60 * SECOND,
    antiEntropyInterval: 0,
  });
  const apart = groups([0], [1]);
  nodes.run(180 * SECOND, apart);
  nodes.invoke(0, write(500));
  nodes.run(3 * 3600 * SECOND - 200 * SECOND, apart);
  nodes.invoke(0, write(5, 'early'));
  nodes.run(200 * SECOND, apart);
  nodes.invoke(0, write(7, 'late'));
  expect(nodes.notesOf('no-hint')).toMatchObject([{ owner: 1, key: 'late' }]);
  nodes.run(24 * 3600 * SECOND, apart);
  expect(nodes.hintsAt(0)).toBe(2);
  nodes.run(120 * SECOND);
  expect(nodes.hintsAt(0)).toBe(0);
  const here = ['wallet', 'early', 'late'].map(
    (key) => dynamoProtocol.held(nodes.state(1), key).data,
  );
  expect(here).toEqual([500, 5, null]);
});

test('a fallback replica accepts a sloppy-quorum write even if the key’s owners have been down longer than the hint window', () => {
  const nodes = new Cluster(4, { n: 2, ...ALWAYS_AN_ANSWER, write: 2, hintWindow: SECOND });
  const [a, b, ...others] = preferenceOrder(nodes.state(0).ring, 'wallet');
  const ownersCutOff = groups([a!, b!], others);
  nodes.run(10 * SECOND, ownersCutOff);
  const id = nodes.invoke(others[0]!, write(500));
  nodes.run(SECOND, ownersCutOff);
  expect(nodes.replies.get(id)?.outcome).toBe('ok');
  nodes.run(2 * SECOND);
  const here = [a, b].map((replica) => dynamoProtocol.held(nodes.state(replica!), 'wallet').data);
  expect(here).toEqual([500, 500]);
});
