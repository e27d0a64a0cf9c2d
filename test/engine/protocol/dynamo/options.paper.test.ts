// @everyday
import { expect, test } from 'vitest';
import { dynamoProtocol } from '../../../../src/engine/protocol/dynamo/dynamo.ts';
import { preferenceOrder } from '../../../../src/engine/protocol/dynamo/ring.ts';
import {
  Cluster,
  groups,
  MS,
  NO_REPAIR,
  pay,
  read,
  SECOND,
  write,
} from '../../../trace/dynamo/cluster.ts';

/** For each operation, the replicas that the coordinator contacted in `phase`, as sorted ids in a string like '02'. */
const askedIn = (nodes: Cluster, phase: 'read' | 'write'): string[] =>
  nodes
    .notesOf('coordinated')
    .filter((note) => note.phase === phase)
    .map(({ asked }) => asked.toSorted((a, b) => a - b).join(''));

test('randomly chosen quorums are uniformly distributed and reproducible from their seed (`salt`)', () => {
  const drawn = (salt: number): string[] => {
    const random = { readFanout: 'random-quorum', writeFanout: 'random-quorum', salt } as const;
    const nodes = new Cluster(3, { ...NO_REPAIR, ...random });
    for (let i = 0; i < 240; i++) nodes.perform(0, pay(1));
    const reads = askedIn(nodes, 'read');
    const writes = askedIn(nodes, 'write');
    for (const asked of [reads, writes]) {
      for (const pair of ['01', '02', '12']) {
        // Each of the 3 replica pairs should be drawn 80 times in 240, give or take 37 (5 standard deviations).
        expect(Math.abs(asked.filter((each) => each === pair).length - 80)).toBeLessThan(37);
      }
    }
    const same = reads.filter((pair, i) => pair === writes[i]).length;
    expect(Math.abs(same - 80)).toBeLessThan(37);
    return reads;
  };
  expect(drawn(1)).toEqual(drawn(1));
  expect(drawn(1)).not.toEqual(drawn(2));
});

test('a coordinator outside the ring (`outside`) stores nothing and does not count toward N', () => {
  const nodes = new Cluster(4, { ...NO_REPAIR, outside: [0], read: 'ALL', write: 'ALL' });
  const id = nodes.perform(0, pay(100));
  expect(nodes.config.n).toBe(3);
  expect(nodes.replies.get(id)).toMatchObject({ outcome: 'ok', data: 500, answeredBy: [1, 2, 3] });
  expect(nodes.held()).toEqual([null, 500, 500, 500]);
  expect(dynamoProtocol.responsible(nodes.state(0), 'wallet')).toBe(false);
});

test('with `membersCoordinate`, a replica that does not own the key forwards the request to an owner and relays the reply', () => {
  const nodes = new Cluster(5, { n: 3, membersCoordinate: true });
  const [first, , , ...others] = preferenceOrder(nodes.state(0).ring, 'wallet');
  const paid = nodes.invoke(others[0]!, pay(100));
  expect(nodes.flights.map(({ from, message }) => [from, message.kind])).toEqual([
    [others[0], 'pass-on'],
  ]);
  nodes.deliverAll();
  expect(nodes.replies.get(paid)).toMatchObject({ outcome: 'ok', data: 500 });
  const asked = nodes.flights.length;
  const own = nodes.invoke(first!, pay(100));
  expect(nodes.flights.slice(asked).map(({ message }) => message.kind)).toEqual(['read-request']);
  nodes.deliverAll();
  expect(nodes.replies.get(own)).toMatchObject({ outcome: 'ok', data: 400 });
  const alone = groups(
    [others[0]!],
    [0, 1, 2, 3, 4].filter((replica) => replica !== others[0]),
  );
  nodes.run(SECOND, alone);
  const refused = nodes.invoke(others[0]!, pay(100));
  expect(nodes.replies.get(refused)).toMatchObject({ outcome: 'failed', why: 'no-quorum' });
  expect(nodes.state(first!).passedOnBy.size).toBe(0);
});

test('a coordinator answers both a forwarded request and a concurrent request from its own client', () => {
  const nodes = new Cluster(5, { n: 3, membersCoordinate: true });
  const [first, , , outsider] = preferenceOrder(nodes.state(0).ring, 'wallet');
  const own = nodes.invoke(first!, read());
  const passedOn = nodes.invoke(outsider!, read());
  nodes.deliver(outsider!, first!);
  nodes.deliverAll();
  for (const id of [passedOn, own]) expect(nodes.replies.get(id)?.outcome).toBe('ok');
});

test('a duplicated read reply counts once toward the quorum', () => {
  const nodes = new Cluster(5);
  const id = nodes.invoke(0, read());
  nodes.deliver(0, 1);
  nodes.flights.push(nodes.flights.at(-1)!);
  nodes.deliver(1, 0);
  nodes.deliver(1, 0);
  expect(nodes.replies.has(id)).toBe(false);
  nodes.deliverAll();
  expect(nodes.replies.get(id)?.answeredBy).toEqual([0, 1, 2]);
});

test('Cassandra: speculative retry asks one more replica when a reply is late', () => {
  const nodes = new Cluster(3, { ...NO_REPAIR, speculativeRetry: 50 * MS });
  const id = nodes.invoke(0, read());
  const silent = nodes.flights[0]!.to;
  nodes.drop(0, silent);
  nodes.run(49 * MS);
  expect(nodes.replies.has(id)).toBe(false);
  nodes.run(1 * MS);
  const other = [1, 2].find((replica) => replica !== silent);
  expect(nodes.replies.get(id)).toMatchObject({ outcome: 'ok', answeredBy: [0, other] });
  const quick = nodes.perform(0, read());
  nodes.run(SECOND);
  const notes = nodes.notesOf('coordinated').filter(({ operation }) => operation === quick);
  expect(notes).toHaveLength(1);
});

test('Cassandra: the speculative retry delay is a percentile of read latency, initially half the timeout', () => {
  const nodes = new Cluster(3, { ...NO_REPAIR, speculativeRetry: '80p' });
  /** Returns the latency of a read whose first request to another replica is lost. */
  const rescued = (): number => {
    const id = nodes.invoke(0, read());
    const began = nodes.now;
    nodes.drop(0, nodes.flights[0]!.to);
    while (!nodes.replies.has(id)) nodes.run(MS);
    return nodes.now - began;
  };
  nodes.run(10 * SECOND);
  expect(rescued()).toBe(2500 * MS);
  for (const took of [30, 80, 10, 100, 20, 90, 50, 40, 70, 60]) {
    nodes.invoke(0, read());
    nodes.now += took * MS;
    nodes.deliverAll();
  }
  // The percentile is recomputed only every 5 s, so the retry delay still has its initial value: half the timeout.
  expect(rescued()).toBe(2500 * MS);
  nodes.run(5 * SECOND);
  // The retry delay is now 100 ms, the 80th percentile of the reads so far.
  expect(rescued()).toBe(100 * MS);
});

/**
 * Stores a write on replica 0 only, then starts a read coordinated by replica 0. Returns the read's id and the other
 * replicas queried, which are all stale.
 */
function readsWhatOneHas(nodes: Cluster): { id: number; stale: readonly number[] } {
  nodes.invoke(0, write(500));
  for (const other of [1, 2, 3, 4]) nodes.drop(0, other);
  const id = nodes.invoke(0, read());
  const stale = nodes.flights.map(({ to }) => to);
  for (const replica of stale) nodes.exchange(0, replica);
  return { id, stale };
}

test('an unacknowledged blocking read repair is retried on the other replicas', () => {
  const nodes = new Cluster(5, { ...NO_REPAIR, readRepair: 'blocking', speculativeRetry: 50 * MS });
  const { id, stale } = readsWhatOneHas(nodes);
  const [silent] = stale;
  nodes.drop(0, silent!);
  nodes.run(49 * MS);
  expect(nodes.replies.has(id)).toBe(false);
  nodes.run(MS);
  expect(nodes.replies.get(id)).toMatchObject({ outcome: 'ok', seen: { data: 500 } });
  const without = [0, 1, 2, 3, 4].filter((replica) => nodes.held()[replica] === 600);
  expect(without).toEqual([silent]);
});

test('a duplicated read repair acknowledgement counts once', () => {
  const nodes = new Cluster(5, { ...NO_REPAIR, readRepair: 'blocking' });
  const { id, stale } = readsWhatOneHas(nodes);
  const [first, second] = stale;
  nodes.deliver(0, first!);
  nodes.flights.push(nodes.flights.at(-1)!);
  nodes.deliver(first!, 0);
  nodes.deliver(first!, 0);
  expect(nodes.replies.has(id)).toBe(false);
  nodes.deliver(0, second!);
  nodes.deliver(second!, 0);
  expect(nodes.replies.get(id)?.seen?.data).toBe(500);
});

test('at EACH_QUORUM, a speculative retry goes to the datacentre that still lacks a quorum', () => {
  const regions = ['a', 'a', 'a', 'b', 'b', 'b'];
  const nodes = new Cluster(6, {
    ...NO_REPAIR,
    regions,
    read: 'EACH_QUORUM',
    speculativeRetry: 50 * MS,
  });
  const id = nodes.invoke(0, read());
  const silent = nodes.flights.find(({ to }) => to > 2)!.to;
  nodes.drop(0, silent);
  nodes.run(50 * MS);
  const answered = nodes.replies.get(id)!.answeredBy.filter((replica) => replica > 2);
  expect(answered.toSorted((a, b) => a - b)).toEqual([3, 4, 5].filter((one) => one !== silent));
});

test('a deleted key reads as null everywhere, including at a replica that missed the delete', () => {
  const nodes = new Cluster(3);
  nodes.perform(0, write(500));
  nodes.now += MS;
  const removed = nodes.invoke(0, write(null));
  nodes.drop(0, 2);
  nodes.run(10 * SECOND);
  expect(nodes.replies.get(removed)).toEqual({ outcome: 'ok', answeredBy: [0, 1] });
  expect(nodes.held()).toEqual([null, null, null]);
  const seen = nodes.invoke(2, read());
  const paid = nodes.perform(2, pay(1));
  expect(nodes.replies.get(seen)?.seen).toEqual({ id: removed, data: null });
  expect(nodes.replies.get(paid)?.outcome).toBe('declined');
});

test('a duplicated request is applied once, even by a coordinator that is not an owner', () => {
  const nodes = new Cluster(4, { n: 2 });
  const outsider = preferenceOrder(nodes.state(0).ring, 'wallet')[3]!;
  const id = nodes.invoke(outsider, pay(100));
  nodes.retry(outsider, id, pay(100));
  nodes.deliverAll();
  nodes.retry(outsider, id, pay(100));
  nodes.deliverAll();
  expect(nodes.replies.get(id)).toMatchObject({ outcome: 'ok', data: 500 });
  expect(nodes.held().filter((data) => data !== null)).toEqual([500, 500]);
});

test('a retry is deduplicated if it repeats any of the client’s last sixteen payments', () => {
  const nodes = new Cluster(3);
  const paid = Array.from({ length: 16 }, () => {
    const id = nodes.perform(0, pay(10));
    return id;
  });
  for (const id of paid) nodes.retry(0, id, pay(10));
  nodes.deliverAll();
  expect(nodes.held()).toEqual([440, 440, 440]);
});

test('a retry of a declined payment is declined again, even if funds have arrived since', () => {
  const nodes = new Cluster(3);
  const id = nodes.perform(0, pay(700));
  expect(nodes.replies.get(id)?.outcome).toBe('declined');
  nodes.perform(1, write(1000));
  nodes.retry(0, id, pay(700));
  nodes.deliverAll();
  expect(nodes.replies.get(id)?.outcome).toBe('declined');
  expect(nodes.held()).toEqual([1000, 1000, 1000]);
});
