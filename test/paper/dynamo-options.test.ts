import { expect, test } from 'vitest';
import { dynamoProtocol } from '../../src/engine/protocol/dynamo/dynamo.ts';
import { preferenceOrder } from '../../src/engine/protocol/dynamo/ring.ts';
import {
  MS,
  SECOND,
  cluster,
  deliver,
  deliverAll,
  drop,
  groups,
  held,
  invoke,
  notesOf,
  pay,
  read,
  retry,
  run,
  state,
  write,
} from '../trace/dynamo/cluster.ts';
import type { Cluster } from '../trace/dynamo/cluster.ts';

const SILENT = { readRepair: 'off', hintedHandoff: false, antiEntropyInterval: 0 } as const;

/** Returns, for each operation, the replicas that this phase was sent to, as sorted digits. */
const askedIn = (nodes: Cluster, phase: 'read' | 'write'): string[] =>
  notesOf(nodes, 'coordinated')
    .filter((note) => note.phase === phase)
    .map(({ asked }) => asked.toSorted((a, b) => a - b).join(''));

test('randomly chosen quorums are uniformly distributed and reproducible from the salt', () => {
  const drawn = (salt: number): string[] => {
    const random = { readFanout: 'random-quorum', writeFanout: 'random-quorum', salt } as const;
    const nodes = cluster(3, { ...SILENT, ...random });
    for (let i = 0; i < 240; i++) {
      invoke(nodes, 0, pay(1));
      deliverAll(nodes);
    }
    const [reads, writes] = [askedIn(nodes, 'read'), askedIn(nodes, 'write')];
    for (const asked of [reads, writes]) {
      for (const pair of ['01', '02', '12']) {
        // Each of the three replica pairs should be chosen 80 times in 240, within five standard deviations of
        // 7.3.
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
  const nodes = cluster(4, { ...SILENT, outside: [0], read: 'ALL', write: 'ALL' });
  const id = invoke(nodes, 0, pay(100));
  deliverAll(nodes);
  expect(nodes.config.n).toBe(3);
  expect(nodes.replies.get(id)).toMatchObject({ outcome: 'ok', data: 500, answeredBy: [1, 2, 3] });
  expect(held(nodes)).toEqual([null, 500, 500, 500]);
  expect(dynamoProtocol.responsible(state(nodes, 0), 'wallet')).toBe(false);
});

test('with membersCoordinate, a non-owner forwards a request to an owner and relays the reply', () => {
  const nodes = cluster(5, { n: 3, membersCoordinate: true });
  const [first, , , ...others] = preferenceOrder(state(nodes, 0).ring, 'wallet');
  const paid = invoke(nodes, others[0]!, pay(100));
  expect(nodes.flights.map(({ from, message }) => [from, message.kind])).toEqual([
    [others[0], 'pass-on'],
  ]);
  deliverAll(nodes);
  expect(nodes.replies.get(paid)).toMatchObject({ outcome: 'ok', data: 500 });
  const asked = nodes.flights.length;
  const own = invoke(nodes, first!, pay(100));
  expect(nodes.flights.slice(asked).map(({ message }) => message.kind)).toEqual(['read-request']);
  deliverAll(nodes);
  expect(nodes.replies.get(own)).toMatchObject({ outcome: 'ok', data: 400 });
  const alone = groups(
    [others[0]!],
    [0, 1, 2, 3, 4].filter((replica) => replica !== others[0]),
  );
  run(nodes, SECOND, alone);
  const refused = invoke(nodes, others[0]!, pay(100));
  expect(nodes.replies.get(refused)).toMatchObject({ outcome: 'failed', why: 'no-quorum' });
  expect(state(nodes, first!).passedOnBy.size).toBe(0);
});

test('a coordinator answers both a forwarded request and its own client’s concurrent one', () => {
  const nodes = cluster(5, { n: 3, membersCoordinate: true });
  const [first, , , outsider] = preferenceOrder(state(nodes, 0).ring, 'wallet');
  const own = invoke(nodes, first!, read());
  const passedOn = invoke(nodes, outsider!, read());
  deliver(nodes, outsider!, first!);
  deliverAll(nodes);
  for (const id of [passedOn, own]) expect(nodes.replies.get(id)?.outcome).toBe('ok');
});

test('a duplicated read reply counts once toward the quorum', () => {
  const nodes = cluster(5);
  const id = invoke(nodes, 0, read());
  deliver(nodes, 0, 1);
  nodes.flights.push(nodes.flights.at(-1)!);
  deliver(nodes, 1, 0);
  deliver(nodes, 1, 0);
  expect(nodes.replies.has(id)).toBe(false);
  deliverAll(nodes);
  expect(nodes.replies.get(id)?.answeredBy).toEqual([0, 1, 2]);
});

test('Cassandra: speculative retry asks one more replica when a reply is late', () => {
  const nodes = cluster(3, { ...SILENT, speculativeRetry: 50 * MS });
  const id = invoke(nodes, 0, read());
  const silent = nodes.flights[0]!.to;
  drop(nodes, 0, silent);
  run(nodes, 49 * MS);
  expect(nodes.replies.has(id)).toBe(false);
  run(nodes, 1 * MS);
  const other = [1, 2].find((replica) => replica !== silent);
  expect(nodes.replies.get(id)).toMatchObject({ outcome: 'ok', answeredBy: [0, other] });
  const quick = invoke(nodes, 0, read());
  deliverAll(nodes);
  run(nodes, SECOND);
  const notes = notesOf(nodes, 'coordinated').filter(({ operation }) => operation === quick);
  expect(notes).toHaveLength(1);
});

test('Cassandra: speculative retry waits for a percentile of recent reads, or initially half the timeout', () => {
  const nodes = cluster(3, { ...SILENT, speculativeRetry: '80p' });
  /** Returns the latency of a read whose first request to another replica is lost. */
  const rescued = (): number => {
    const [id, began] = [invoke(nodes, 0, read()), nodes.now];
    drop(nodes, 0, nodes.flights[0]!.to);
    while (!nodes.replies.has(id)) run(nodes, MS);
    return nodes.now - began;
  };
  run(nodes, 10 * SECOND);
  expect(rescued()).toBe(2500 * MS);
  for (const took of [30, 80, 10, 100, 20, 90, 50, 40, 70, 60]) {
    invoke(nodes, 0, read());
    nodes.now += took * MS;
    deliverAll(nodes);
  }
  // The percentile is recomputed only every 5 s.
  expect(rescued()).toBe(2500 * MS);
  run(nodes, 5 * SECOND);
  // The 80th percentile of the twelve reads is the tenth fastest, which took 100 ms; the two slower ones took half
  // the timeout.
  expect(rescued()).toBe(100 * MS);
});

/**
 * Makes a write that only n0 has, then starts a read at n0. Returns the read's id and the stale replicas that
 * replied.
 */
function readsWhatOneHas(nodes: Cluster): { id: number; stale: readonly number[] } {
  invoke(nodes, 0, write(500));
  for (const other of [1, 2, 3, 4]) drop(nodes, 0, other);
  const id = invoke(nodes, 0, read());
  const stale = nodes.flights.map(({ to }) => to);
  for (const replica of stale) {
    deliver(nodes, 0, replica);
    deliver(nodes, replica, 0);
  }
  return { id, stale };
}

test('an unacknowledged blocking read repair is retried on the other replicas', () => {
  const nodes = cluster(5, { ...SILENT, readRepair: 'blocking', speculativeRetry: 50 * MS });
  const { id, stale } = readsWhatOneHas(nodes);
  const [silent] = stale;
  drop(nodes, 0, silent!);
  run(nodes, 49 * MS);
  expect(nodes.replies.has(id)).toBe(false);
  run(nodes, MS);
  expect(nodes.replies.get(id)).toMatchObject({ outcome: 'ok', seen: { data: 500 } });
  const without = [0, 1, 2, 3, 4].filter((replica) => held(nodes)[replica] === 600);
  expect(without).toEqual([silent]);
});

test('a duplicated read repair acknowledgement counts once', () => {
  const nodes = cluster(5, { ...SILENT, readRepair: 'blocking' });
  const { id, stale } = readsWhatOneHas(nodes);
  const [first, second] = stale;
  deliver(nodes, 0, first!);
  nodes.flights.push(nodes.flights.at(-1)!);
  deliver(nodes, first!, 0);
  deliver(nodes, first!, 0);
  expect(nodes.replies.has(id)).toBe(false);
  deliver(nodes, 0, second!);
  deliver(nodes, second!, 0);
  expect(nodes.replies.get(id)?.seen?.data).toBe(500);
});

test('speculative retry asks a replica in the datacentre that is short of its quorum', () => {
  const regions = ['a', 'a', 'a', 'b', 'b', 'b'];
  const nodes = cluster(6, { ...SILENT, regions, read: 'EACH_QUORUM', speculativeRetry: 50 * MS });
  const id = invoke(nodes, 0, read());
  const silent = nodes.flights.find(({ to }) => to > 2)!.to;
  drop(nodes, 0, silent);
  run(nodes, 50 * MS);
  const answered = nodes.replies.get(id)!.answeredBy.filter((replica) => replica > 2);
  expect(answered.toSorted((a, b) => a - b)).toEqual([3, 4, 5].filter((one) => one !== silent));
});

test('a deleted key reads as null everywhere, including at a replica that missed the delete', () => {
  const nodes = cluster(3);
  invoke(nodes, 0, write(500));
  deliverAll(nodes);
  nodes.now += MS;
  const removed = invoke(nodes, 0, write(null));
  drop(nodes, 0, 2);
  run(nodes, 10 * SECOND);
  expect(nodes.replies.get(removed)).toEqual({ outcome: 'ok', answeredBy: [0, 1] });
  expect(held(nodes)).toEqual([null, null, null]);
  const seen = invoke(nodes, 2, read());
  const paid = invoke(nodes, 2, pay(1));
  deliverAll(nodes);
  expect(nodes.replies.get(seen)?.seen).toEqual({ id: removed, data: null });
  expect(nodes.replies.get(paid)?.outcome).toBe('declined');
});

test('a duplicated request is applied once, even by a coordinator that is not an owner', () => {
  const nodes = cluster(4, { n: 2 });
  const outsider = preferenceOrder(state(nodes, 0).ring, 'wallet')[3]!;
  const id = invoke(nodes, outsider, pay(100));
  retry(nodes, outsider, id, pay(100));
  deliverAll(nodes);
  retry(nodes, outsider, id, pay(100));
  deliverAll(nodes);
  expect(nodes.replies.get(id)).toMatchObject({ outcome: 'ok', data: 500 });
  expect(held(nodes).filter((data) => data !== null)).toEqual([500, 500]);
});

test('retries of any of a client’s last sixteen payments are deduplicated', () => {
  const nodes = cluster(3);
  const paid = Array.from({ length: 16 }, () => {
    const id = invoke(nodes, 0, pay(10));
    deliverAll(nodes);
    return id;
  });
  for (const id of paid) retry(nodes, 0, id, pay(10));
  deliverAll(nodes);
  expect(held(nodes)).toEqual([440, 440, 440]);
});

test('a retry of a declined payment is declined again, even if funds have arrived since', () => {
  const nodes = cluster(3);
  const id = invoke(nodes, 0, pay(700));
  deliverAll(nodes);
  expect(nodes.replies.get(id)?.outcome).toBe('declined');
  invoke(nodes, 1, write(1000));
  deliverAll(nodes);
  retry(nodes, 0, id, pay(700));
  deliverAll(nodes);
  expect(nodes.replies.get(id)?.outcome).toBe('declined');
  expect(held(nodes)).toEqual([1000, 1000, 1000]);
});
