// @everyday
/** Tests "Paxos Made Simple" (Lamport 2001) and Cassandra's additions for lightweight transactions. */
import { describe, expect, test } from 'vitest';
import { INITIAL_VERSION_ID } from '../../../../../src/engine/model.ts';
import { dynamoProtocol } from '../../../../../src/engine/protocol/dynamo/dynamo.ts';
import { acceptorOf } from '../../../../../src/engine/protocol/dynamo/paxos/acceptor.ts';
import { backOffRange } from '../../../../../src/engine/protocol/dynamo/paxos/back-off.ts';
import type { DynamoStep } from '../../../../../src/engine/protocol/dynamo/types.ts';
import { MS, SECOND, cas, groups, pay, read, write } from '../../../../trace/dynamo/cluster.ts';
import type { Cluster } from '../../../../trace/dynamo/cluster.ts';
import {
  balanceAt,
  chosenValueSurvives,
  inFlight,
  onlyOneRivalPays,
  proposePayment,
  serial,
  withhold,
} from './steps.ts';

const acceptor = (nodes: Cluster, replica: number) => acceptorOf(nodes.state(replica), 'wallet');
const ballots = (nodes: Cluster) => nodes.notesOf('paxos-prepared').map(({ ballot }) => ballot);
const kindsInFlight = (nodes: Cluster) => [
  ...new Set(nodes.flights.map(({ message }) => message.kind)),
];
const WITHOUT_N0 = groups([1, 2]);

describe('a Paxos acceptor', () => {
  test('rejects a Prepare below its promised ballot, and replies with that ballot', () => {
    const nodes = serial();
    nodes.invoke(0, pay(100));
    nodes.invoke(2, pay(100));
    nodes.deliver(2, 1);
    nodes.deliver(0, 1);
    expect(inFlight(nodes, 'paxos-promise')).toMatchObject([{ to: 2 }]);
    expect(inFlight(nodes, 'paxos-reject')).toMatchObject([
      { to: 0, message: { promised: [1000, 2] } },
    ]);
  });

  test('rejects a proposal whose ballot is lower than the one it has promised (requirement P1a of “Paxos Made Simple”)', () => {
    expect(onlyOneRivalPays(serial())).toBe(true);
  });

  test('accepts a proposal whose Prepare it never saw, and raises its promise to that proposal’s ballot', () => {
    const nodes = serial();
    proposePayment(nodes, 0, 400);
    nodes.deliver(0, 2, 'paxos-propose');
    expect(acceptor(nodes, 2)).toMatchObject({
      promised: [1000, 0],
      accepted: { ballot: [1000, 0] },
    });
  });

  test('does not apply an accepted proposal to its data until the proposal is committed', () => {
    const nodes = serial();
    proposePayment(nodes, 0, 400);
    nodes.deliver(0, 1, 'paxos-propose');
    expect(nodes.held()).toEqual([600, 600, 600]);
  });

  test.each([
    ['paxos-prepare', 'paxos-promise', []],
    ['paxos-propose', 'paxos-accepted', ['paxos-prepare', 'paxos-read']],
    ['paxos-commit', 'paxos-commit-ack', ['paxos-prepare', 'paxos-read', 'paxos-propose']],
  ] as const)(
    'replies to a %s message only after a disk sync, even if its commit log is otherwise synced periodically',
    (asks, answer, before) => {
      const nodes = serial(3, { commitLog: 'periodic' });
      nodes.invoke(0, pay(400));
      for (const kind of before) nodes.exchange(0, 1, kind);
      nodes.disk = 'manual';
      nodes.deliver(0, 1, asks);
      expect(inFlight(nodes, answer)).toEqual([]);
      nodes.sync(1);
      expect(inFlight(nodes, answer)).toHaveLength(1);
    },
  );

  test('remembers its promise and its accepted proposal after a crash', () => {
    const nodes = serial();
    proposePayment(nodes, 0, 400);
    nodes.deliver(0, 1, 'paxos-propose');
    withhold(nodes);
    nodes.invoke(2, read());
    nodes.deliver(2, 1);
    nodes.crash(1);
    nodes.restart(1);
    expect(acceptor(nodes, 1)).toMatchObject({
      promised: [1000, 2],
      accepted: { ballot: [1000, 0] },
    });
  });

  test('keeps a newer proposal when an old Commit arrives late', () => {
    const nodes = serial();
    proposePayment(nodes, 0, 100);
    nodes.exchange(0, 1, 'paxos-propose');
    const late = inFlight(nodes, 'paxos-commit');
    nodes.deliverAll();
    proposePayment(nodes, 2, 200);
    nodes.deliver(2, 1, 'paxos-propose');
    nodes.flights.push(...late);
    nodes.deliver(0, 1, 'paxos-commit');
    expect(acceptor(nodes, 1)).toMatchObject({
      accepted: { version: { value: { data: 300 } } },
      committed: false,
    });
  });
});

describe('a Paxos proposer', () => {
  test('waits for a majority in each of four rounds, and replies to the client only after the commit', () => {
    const nodes = serial(5);
    const id = nodes.invoke(0, pay(400));
    for (const kind of ['paxos-prepare', 'paxos-read', 'paxos-propose', 'paxos-commit'] as const) {
      nodes.exchange(0, 1, kind);
      // Two replies out of five are not a majority, so the proposer is still in the same round.
      expect(nodes.flights.at(-1)!.message.kind).toBe(kind);
      expect(nodes.replies.has(id)).toBe(false);
      nodes.exchange(0, 2, kind);
    }
    expect(nodes.replies.get(id)).toMatchObject({ outcome: 'ok', data: 200, seen: { data: 600 } });
    expect(nodes.held()).toEqual([200, 200, 200, 600, 600]);
  });

  test('counts a duplicated promise once', () => {
    const nodes = serial(5);
    nodes.invoke(0, pay(400));
    nodes.deliver(0, 1);
    const [promise] = inFlight(nodes, 'paxos-promise');
    withhold(nodes);
    nodes.flights.push(promise!, promise!);
    nodes.deliverAll();
    expect(nodes.notesOf('paxos-promised')).toEqual([]);
  });

  test('ignores a promise for its earlier ballot', () => {
    const nodes = serial();
    const id = nodes.invoke(0, pay(400));
    nodes.invoke(2, read());
    nodes.deliver(0, 1);
    const old = inFlight(nodes, 'paxos-promise');
    nodes.deliver(0, 2);
    nodes.deliver(2, 0, 'paxos-reject');
    nodes.timeout(0, `paxos/back-off/${id}`);
    withhold(nodes);
    nodes.flights.push(...old);
    nodes.deliverAll();
    expect(nodes.notesOf('paxos-promised')).toEqual([]);
  });

  test('persists its ballot before using it, and never reuses it even if its clock goes back', () => {
    const nodes = serial(4, { outside: [0] });
    nodes.disk = 'manual';
    nodes.invoke(0, pay(100));
    expect(nodes.flights).toEqual([]);
    nodes.sync(0);
    nodes.crash(0);
    nodes.clockOffsets[0] = -500 * MS;
    nodes.restart(0);
    nodes.invoke(0, pay(100));
    expect(ballots(nodes)).toEqual([
      [1000, 0],
      [1001, 0],
    ]);
  });

  test('finishes a proposal that may already have been chosen (Paxos invariant P2c)', () => {
    expect(chosenValueSurvives(serial())).toBe(true);
  });

  test('completes the highest-ballot proposal if several earlier proposals were accepted (Paxos invariant P2c)', () => {
    const nodes = serial();
    proposePayment(nodes, 0, 400);
    withhold(nodes);
    proposePayment(nodes, 2, 300);
    withhold(nodes);
    nodes.now += MS;
    expect(balanceAt(nodes, 0, groups([0, 2]))).toBe(300);
  });

  test('applies a payment to the balance read from a majority, not to its own stale copy', () => {
    const nodes = serial(3, { hintedHandoff: false });
    nodes.perform(1, pay(400), WITHOUT_N0);
    nodes.now += MS;
    const id = nodes.perform(0, pay(50));
    expect(nodes.replies.get(id)).toMatchObject({ seen: { data: 200 }, data: 150 });
  });

  test('when only one acceptor holds a commit, the proposer replicates it to a majority before proposing', () => {
    const nodes = serial(3, { hintedHandoff: false });
    proposePayment(nodes, 0, 400);
    nodes.exchange(0, 1, 'paxos-propose');
    withhold(nodes);
    expect(nodes.held()).toEqual([200, 600, 600]);
    expect(balanceAt(nodes, 1, groups([0, 1]))).toBe(200);
    nodes.now += 5 * MS;
    expect(balanceAt(nodes, 2, WITHOUT_N0)).toBe(200);
  });

  test('after losing to a higher ballot, backs off and retries with a still higher one, even if its clock is behind', () => {
    const nodes = serial(3, {}, [0, 0, 60 * SECOND]);
    nodes.perform(2, pay(100), WITHOUT_N0);
    const id = nodes.perform(0, pay(100));
    expect(nodes.notesOf('paxos-lost')).toMatchObject([{ operation: id, higher: [61_000, 2] }]);
    expect(nodes.replies.has(id)).toBe(false);
    nodes.run(50 * MS);
    expect(ballots(nodes).at(-1)).toEqual([61_001, 0]);
    expect(nodes.held()).toEqual([400, 400, 400]);
  });

  test('draws its backoff from a range that doubles with each lost round, up to a quarter of the timeout', () => {
    const nodes = serial();
    const id = nodes.invoke(0, pay(100));
    const step = { state: nodes.state(0), config: nodes.config } as DynamoStep;
    const proposer = step.state.paxos.proposers.get(id)!;
    const ranges = [0, 1, 40].map((ballotsLost) =>
      backOffRange(step, { ...proposer, ballotsLost }),
    );
    expect(ranges).toEqual([
      [2 * MS, 8 * MS],
      [2 * MS, 16 * MS],
      [2 * MS, 500 * MS],
    ]);
  });

  test('fails a request without sending anything if it knows that no majority is alive', () => {
    const nodes = serial();
    nodes.run(SECOND, WITHOUT_N0);
    const id = nodes.invoke(0, read());
    expect(nodes.replies.get(id)).toMatchObject({ outcome: 'failed', why: 'no-quorum' });
    expect(nodes.flights).toEqual([]);
  });

  test('reports an unknown outcome on timeout, and the payment can still take effect', () => {
    const nodes = serial();
    const id = proposePayment(nodes, 0, 400);
    withhold(nodes);
    nodes.run(3 * SECOND);
    expect(nodes.replies.get(id)?.outcome).toBe('unknown');
    expect(balanceAt(nodes, 0)).toBe(200);
  });

  test('leaves a hint for a replica that misses the commit', () => {
    const nodes = serial();
    nodes.invoke(1, pay(400));
    nodes.run(3 * SECOND, WITHOUT_N0);
    expect(nodes.hintsAt(1)).toBe(1);
    nodes.run(2 * SECOND);
    expect(nodes.held()).toEqual([200, 200, 200]);
  });
});

describe('a Paxos operation that writes nothing (regression tests for Cassandra’s bug CASSANDRA-12126)', () => {
  test.each([
    ['a read', read(), 'ok'],
    ['a declined payment', pay(700), 'declined'],
    ['a failed compare-and-set', cas(INITIAL_VERSION_ID + 1, 5), 'failed'],
  ])(
    'prevents an earlier proposal that it did not see from committing later (operation: %s)',
    (_, op, outcome) => {
      const nodes = serial();
      proposePayment(nodes, 0, 400);
      withhold(nodes);
      const id = nodes.perform(2, op, WITHOUT_N0);
      expect(nodes.replies.get(id)).toMatchObject({ outcome, seen: { data: 600 } });
      nodes.now += 5 * MS;
      expect(balanceAt(nodes, 0, groups([0, 1]))).toBe(600);
    },
  );

  test('takes only three rounds (prepare, read, propose), since there is nothing to commit', () => {
    const nodes = serial();
    const id = nodes.invoke(0, read());
    for (const kind of ['paxos-prepare', 'paxos-read', 'paxos-propose'] as const) {
      expect(nodes.replies.has(id)).toBe(false);
      nodes.exchange(0, 1, kind);
    }
    expect(nodes.replies.get(id)?.outcome).toBe('ok');
    expect(kindsInFlight(nodes)).not.toContain('paxos-commit');
  });
});

describe('a retried Paxos request', () => {
  test('gets the original reply from another coordinator, even after other writes', () => {
    const nodes = serial();
    const id = nodes.perform(0, pay(100));
    nodes.perform(1, pay(50));
    balanceAt(nodes, 1);
    nodes.replies.clear();
    nodes.retry(2, id, pay(100));
    nodes.deliverAll();
    expect(nodes.replies.get(id)).toMatchObject({ outcome: 'ok', seen: { data: 600 }, data: 500 });
    expect(nodes.held()).toEqual([450, 450, 450]);
  });

  test('is declined again if the original payment was declined, even if the balance has grown', () => {
    const nodes = serial();
    const id = nodes.perform(0, pay(700));
    nodes.perform(1, write(1000));
    nodes.replies.clear();
    nodes.retry(2, id, pay(700));
    nodes.deliverAll();
    expect(nodes.replies.get(id)?.outcome).toBe('declined');
    expect(nodes.held()).toEqual([1000, 1000, 1000]);
  });

  test('has no effect if it arrives after the client’s next payment', () => {
    const nodes = serial();
    const id = nodes.perform(0, pay(100));
    nodes.perform(0, pay(50));
    nodes.retry(2, id, pay(100));
    nodes.deliverAll();
    expect(nodes.held()).toEqual([450, 450, 450]);
  });
});

describe('Paxos within one region (the LOCAL_SERIAL level)', () => {
  const regions = ['west', 'west', 'west', 'east', 'east', 'east'];
  const LOCAL = { read: 'LOCAL_SERIAL', write: 'LOCAL_SERIAL', regions } as const;

  test('sends Prepare only within its own region, but commits to all regions', () => {
    const nodes = serial(6, LOCAL);
    nodes.invoke(0, pay(400));
    expect(nodes.flights.map(({ to }) => to).toSorted((a, b) => a - b)).toEqual([1, 2]);
    nodes.deliverAll();
    expect(nodes.held()).toEqual([200, 200, 200, 200, 200, 200]);
    expect(acceptor(nodes, 3).accepted).toBeNull();
  });

  test.each([
    ['one region', 1, ['declined', 'ok']],
    ['two regions', 3, ['ok', 'ok']],
  ])(
    'two concurrent payments can overdraw a balance only if they are made in different regions (%s)',
    (_, rival, outcomes) => {
      const nodes = serial(6, LOCAL);
      const ids = [nodes.invoke(0, pay(400)), nodes.invoke(rival, pay(400))];
      nodes.run(SECOND);
      expect(ids.map((id) => nodes.replies.get(id)!.outcome).toSorted()).toEqual(outcomes);
    },
  );

  test('does not forward a request to a coordinator in another region', () => {
    const nodes = serial(6, { ...LOCAL, outside: [0], membersCoordinate: true });
    nodes.run(SECOND, groups([0, 3, 4, 5]));
    const id = nodes.invoke(0, pay(400));
    expect(nodes.replies.get(id)?.why).toBe('no-quorum');
  });
});

test('when a replica’s state is cloned during a Paxos round, the original’s later steps do not affect the clone', () => {
  const nodes = serial();
  proposePayment(nodes, 0, 400);
  const clone = dynamoProtocol.clone(nodes.state(0));
  const before = structuredClone(clone.paxos);
  nodes.exchange(0, 1, 'paxos-propose');
  nodes.invoke(0, read());
  expect(clone.paxos).toEqual(before);
});
