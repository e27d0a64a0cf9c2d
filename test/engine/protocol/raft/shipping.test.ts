/** Tests Raft log shipping to learners, forced takeovers, leadership transfers and local reads. */
import { describe, expect, test } from 'vitest';
import { evaluateReading } from '../../../../src/engine/reading/evaluate.ts';
import type { ReadingOperand } from '../../../../src/engine/reading/types.ts';
import { createSimulation } from '../../../../src/engine/run/create.ts';
import { evaluateInvariants } from '../../../../src/engine/run/invariants.ts';
import type { Simulation } from '../../../../src/engine/simulation/simulation.ts';
import { decodeLink, encodeLink } from '../../../../src/formats/link/link.ts';
import { BALANCE, MS, S, runOf, sites } from './shipping-sites.ts';

const cut = (at: number) => ({ kind: 'cut', at, fibres: ['a-b', 'a-c'] });
const heal = (at: number) => ({ kind: 'heal', at, fibres: ['a-b', 'a-c'] });
const takeover = (at: number, host: string, more = {}) => ({
  kind: 'takeover' as const,
  at,
  service: 'main',
  host,
  ...more,
});
const transfer = (at: number, host: string, more = {}) => ({
  kind: 'transfer' as const,
  at,
  service: 'main',
  host,
  ...more,
});
const ASYNC = { members: ['a'], shipEvery: { a: S, b: S } };

/** Two clients, named after their hosts `a` and `b`, that send only scripted requests. */
const QUIET = {
  clients: sites({}, [])
    .clients.slice(0, 2)
    .map(({ site, host, service, access, deadline }) => {
      return { id: host, site, host, service, access, deadline, key: 'x' };
    }),
};
const asks = (at: number, client: string, change?: 'pay') => ({
  kind: 'invoke',
  at,
  client,
  request: change
    ? { kind: 'change', key: 'x', change: { kind: change, amount: 1 } }
    : { kind: 'check', key: 'x' },
});
const outcomes = ({ history }: Simulation) => history.map(({ outcome, why }) => why ?? outcome);

function played(raft: object, timeline: object[], until = 12 * S, more = {}): Simulation {
  const simulation = createSimulation(runOf({ ...sites(raft, timeline), ...more }));
  simulation.runUntil(until);
  return simulation;
}
const value = (simulation: Simulation, measure: string, more = {}) =>
  evaluateReading({ measure, ...more } as ReadingOperand, simulation).value;
const leaders = (simulation: Simulation) =>
  ['a', 'b', 'c'].filter((_, slot) => simulation.facts(slot)?.role === 'leader');
const applied = (simulation: Simulation, slot: number) => simulation.facts(slot)!.lastApplied;

describe('a Raft learner that receives log entries at fixed intervals', () => {
  test.each([100_000, 2])(
    'a non-voting replica gets log entries only once per shipping interval (with a snapshot every %i entries)',
    (snapshotAfter) => {
      const simulation = played({ ...ASYNC, snapshotAfter }, [], 3 * S);
      const shipped = applied(simulation, 0);
      simulation.runUntil(3990 * MS);
      expect(applied(simulation, 1)).toBe(shipped);
      expect(applied(simulation, 2)).toBeGreaterThan(shipped + 10);
      // The learner can still forward every request, because heartbeats tell it who the leader is.
      expect(value(simulation, 'unanswered')).toBe(0);
    },
  );

  test('a replica configured as a voter, unlike a learner, receives log entries immediately', () => {
    const simulation = played({ ...ASYNC, members: ['a', 'b'] }, []);
    expect(value(simulation, 'latency', { percentile: 100 })).toBeLessThan(100);
  });
});

describe('a forced takeover, in which a replica claims Raft leadership without an election', () => {
  test('unreplicated writes are reported as lost, even while the old primary is still down', () => {
    const simulation = played(
      ASYNC,
      [{ kind: 'crash', at: 3500 * MS, host: 'a' }, takeover(5 * S, 'b')],
      4900 * MS,
    );
    expect(value(simulation, 'lostWrites')).toBe(0);
    simulation.runUntil(8 * S);
    const lost = simulation
      .measures()
      .lostWrites.map(({ version }) => simulation.operation(version)!);
    expect(lost.length).toBeGreaterThan(8);
    expect(lost.every(({ finishedAt }) => finishedAt > 3 * S && finishedAt < 3520 * MS)).toBe(true);
  });

  test('a takeover during a partition creates two primaries, and the old one rolls back once the partition heals', () => {
    const simulation = played(ASYNC, [cut(3 * S), takeover(4 * S, 'b'), heal(8 * S)], 7 * S);
    expect(leaders(simulation)).toEqual(['a', 'b']);
    // The `stored` metric must use the new primary (replica 1), although the old one has the longer log.
    expect(value(simulation, 'stored', { key: 'x' })).toBe(simulation.held(1, 'x')!.data);
    simulation.runUntil(12 * S);
    expect(leaders(simulation)).toEqual(['b']);
    const { agree, convergedAt, violations } = simulation.measures();
    expect(agree).toBe(true);
    expect(convergedAt).toBeGreaterThan(8 * S);
    expect(new Set(violations.map(({ cause }) => cause.kind))).toEqual(new Set(['rollback']));
    const paid = value(simulation, 'amount', { outcome: 'ok' })!;
    expect(value(simulation, 'stored')).toBe(BALANCE - paid + value(simulation, 'lostWrites')!);
  });

  test('does not let the new primary serve requests until the takeover’s `delay` has passed', () => {
    const simulation = played(ASYNC, [cut(3 * S), takeover(4 * S, 'b', { delay: '3 s' })]);
    expect(value(simulation, 'ok', { host: 'b', from: 3 * S, to: 6900 * MS })).toBe(0);
    expect(value(simulation, 'unanswered', { host: 'b', from: 7 * S })).toBe(0);
  });

  test('after two successive takeovers, the second replica stays primary and only the first loses writes', () => {
    const simulation = played(ASYNC, [
      cut(3 * S),
      takeover(4 * S, 'b'),
      takeover(6 * S, 'a'),
      heal(8 * S),
    ]);
    expect(leaders(simulation)).toEqual(['a']);
    expect(value(simulation, 'lostWrites', { host: 'a' })).toBe(0);
    expect(value(simulation, 'lostWrites', { host: 'b' })).toBeGreaterThan(20);
  });

  test('writes blocked by an unreachable voter complete once the leader forces a takeover, which removes that voter', () => {
    const raft = { members: ['a', 'b'], start: { a: { elapsed: S } } };
    const simulation = played(raft, [cut(3 * S), takeover(3040 * MS, 'a'), heal(8 * S)]);
    expect(value(simulation, 'unanswered', { host: 'a' })).toBe(0);
    expect(value(simulation, 'lostWrites')).toBe(0);
    expect(simulation.measures().agree).toBe(true);
  });

  test('a read that is blocked on an unreachable follower completes once the leader itself forces a takeover', () => {
    const raft = { members: ['a', 'b'], start: { a: { elapsed: S } } };
    const timeline = [cut(3 * S), asks(3010 * MS, 'a'), takeover(3040 * MS, 'a')];
    expect(outcomes(played(raft, timeline, 4 * S, QUIET))).toEqual(['ok']);
  });

  test('requests blocked by a stalled leadership transfer are served once the leader forces a takeover', () => {
    const raft = { members: ['a', 'b'], start: { a: { elapsed: S } } };
    // The transfer stalls: its target, `b`, is cut off before the first payment is replicated to it.
    const timeline = [
      transfer(3 * S, 'b'),
      asks(3025 * MS, 'a', 'pay'),
      cut(3035 * MS),
      asks(3050 * MS, 'b', 'pay'),
      takeover(3100 * MS, 'a'),
    ];
    const clients = QUIET.clients.map((client) => ({ ...client, site: 'a', host: 'a' }));
    expect(outcomes(played(raft, timeline, 4 * S, { clients }))).toEqual(['ok', 'ok']);
  });

  test('writes rolled back by a takeover remain reported as lost after a switch to AP', () => {
    const toAp = { kind: 'switch', at: 9 * S, service: 'main', mode: 'ap' };
    const simulation = played(
      ASYNC,
      [cut(3 * S), takeover(4 * S, 'b'), heal(8 * S), toAp],
      8900 * MS,
    );
    const lost = value(simulation, 'lostWrites');
    simulation.runUntil(12 * S);
    expect(lost).toBeGreaterThan(50);
    expect(value(simulation, 'lostWrites', { cause: 'rollback' })).toBe(lost);
  });

  test('gives the same trace hash when the simulation is repeatedly cloned', () => {
    const timeline = [
      cut(3 * S),
      takeover(4 * S, 'b', { delay: S }),
      heal(6 * S),
      transfer(8 * S, 'a'),
    ];
    const raft = { ...ASYNC, reads: 'local', maxAge: S, session: true, snapshotAfter: 16 };
    let simulation = played(raft, timeline, 0);
    for (let at = 30 * MS; at <= 12 * S; at += 30 * MS) {
      const original = simulation;
      simulation = original.clone();
      original.runUntil(at);
      simulation.runUntil(at);
    }
    expect(simulation.traceHash()).toBe(played(raft, timeline).traceHash());
  });

  test('voids the linearizability and no-lost-writes guarantees, but not convergence', () => {
    const invariants = ['linearizable', 'nothing-lost', 'converged'].map((name) => ({
      name,
      guaranteedIn: ['cp'],
    }));
    const promised = (timeline: object[]) => {
      const simulation = played(ASYNC, timeline, 6 * S, { invariants });
      return evaluateInvariants(simulation, simulation.measures(), null).map((one) => one.promised);
    };
    expect(promised([takeover(4 * S, 'b')])).toEqual([false, false, true]);
    expect(promised([transfer(4 * S, 'b')])).toEqual([true, true, true]);
  });
});

describe('failover and replication metrics', () => {
  test('the metrics give the recovery point (RPO) and recovery time (RTO) after the primary crashes', () => {
    const timeline = [
      { kind: 'crash', at: 3500 * MS, host: 'a' },
      takeover(5 * S, 'b', { delay: S }),
    ];
    const simulation = played(ASYNC, timeline);
    // The log was last shipped at 3 s and the primary crashed at 3.5 s, so 0.5 s of data is lost.
    expect(value(simulation, 'recoveryPoint')! / 1000).toBeCloseTo(0.5, 0.7);
    const failed = simulation.history.filter(
      ({ replica, op, outcome }) => replica === 1 && op.f !== 'read' && outcome !== 'ok',
    );
    const from = failed[0]!.invokedAt;
    const to = failed.at(-1)!.finishedAt;
    expect([from, to].map((at) => Math.round((2 * at) / S) / 2)).toEqual([3.5, 6]);
    expect(value(simulation, 'longestOutage', { site: 'b', operation: 'write' })).toBe(
      (to - from) / MS,
    );
    // Clients at the crashed site get no reply from 3.5 s until their workload ends at 11 s.
    expect(value(simulation, 'longestOutage')).toBeGreaterThan(7000);
    expect(value(simulation, 'splitBrainTime', { service: 'main' })).toBe(0);
    const calm = played(ASYNC, []);
    expect(value(calm, 'recoveryPoint')).toBe(0);
    expect(value(calm, 'longestOutage')).toBe(0);
  });

  test('the split-brain time metric equals the time during which two leaders are active', () => {
    const pause = [
      { kind: 'pause', at: 5 * S, host: 'a' },
      { kind: 'resume', at: 6 * S, host: 'a' },
    ];
    let simulation = played(ASYNC, [cut(3 * S), takeover(4 * S, 'b'), ...pause, heal(8 * S)], 0);
    let sampled = 0;
    for (let at = 10; at <= 9000; at += 10) {
      simulation.runUntil(at * MS);
      if (at === 7000) simulation = simulation.clone();
      if (leaders(simulation).length > 1 && !simulation.replicas[0]!.paused) sampled += 10;
    }
    expect(sampled).toBeGreaterThan(3000);
    expect(
      Math.abs(value(simulation, 'splitBrainTime', { service: 'main' })! - sampled),
    ).toBeLessThan(10);
  });

  test.each([100_000, 2])(
    'a follower’s replication lag is the age of the oldest write that it lacks (snapshot every %i log entries)',
    (snapshotAfter) => {
      const simulation = played({ ...ASYNC, snapshotAfter }, [cut(3500 * MS)], 7 * S);
      const seen = simulation.held(1, 'x')!.data!;
      const oldest = simulation.history.find(({ data }) => data === seen - 1)!;
      expect(value(simulation, 'replicationLag', { service: 'main', host: 'b' })).toBe(
        (7 * S - oldest.finishedAt) / MS,
      );
    },
  );
});

describe('a planned transfer of Raft leadership', () => {
  test.each([
    ['to a learner, which becomes the only voter', ASYNC, {}, ['b']],
    ['to a voter, with lease reads', { members: ['a', 'b'], reads: 'lease' }, {}, ['a', 'b']],
    ['with a new set of voters', ASYNC, { hosts: ['b', 'c'] }, ['b', 'c']],
  ])(
    'a planned leadership transfer (%s) loses no write and fails no request',
    (_, raft, more, voters) => {
      const timeline = [transfer(2 * S, 'a'), transfer(4500 * MS, 'b', more)];
      const simulation = played({ ...raft, leaderSearchTimeout: 300 * MS }, timeline, 4700 * MS);
      expect(leaders(simulation)).toEqual(['b']);
      simulation.runUntil(12 * S);
      expect(simulation.deciders('main', 'x', ['a', 'b', 'c'])).toEqual([voters]);
      expect(value(simulation, 'unanswered')).toBe(0);
      expect(simulation.measures().verdict).toBe('ok');
    },
  );

  test('a planned leadership transfer to an unreachable replica is abandoned without interrupting service', () => {
    const simulation = played(ASYNC, [cut(3 * S), transfer(3100 * MS, 'b'), heal(5 * S)]);
    expect(leaders(simulation)).toEqual(['a']);
    expect(value(simulation, 'unanswered', { host: 'a' })).toBe(0);
    expect(value(simulation, 'latency', { host: 'a', percentile: 100 })).toBeLessThan(20);
  });

  test('is rejected if its target is already the leader', () => {
    const simulation = played(ASYNC, [], 2 * S);
    expect(simulation.intervene(transfer(3 * S, 'a'))).toEqual({ kind: 'changes-nothing' });
  });
});

describe('reads that a Raft replica serves from its local state', () => {
  const reads = { host: 'b', operation: 'read' };
  const local = (settings: object, more = {}) =>
    played({ ...ASYNC, reads: 'local', ...settings }, [cut(4100 * MS)], 12 * S, more);

  test('without a staleness bound, reads at a partitioned learner succeed and report their staleness', () => {
    const simulation = local({ reportsStaleness: true });
    expect(value(simulation, 'unanswered', reads)).toBe(0);
    expect(value(simulation, 'age', { ...reads, from: 2 * S, to: 4 * S })).toBeLessThan(1250);
    expect(value(simulation, 'age', reads)).toBeGreaterThan(6000);
    expect(value(simulation, 'ageViolations')).toBe(0);
  });

  test.each([
    ['refuse', 'too-old'],
    ['forward', 'no-leader'],
  ])(
    'reads at a partitioned learner fail once the staleness bound `maxAge` is exceeded (`whenStale`: %s)',
    (whenStale, reason) => {
      const simulation = local({ maxAge: '3 s', whenStale });
      expect(value(simulation, 'availability', { ...reads, from: 2 * S, to: 6700 * MS })).toBe(1);
      const late = { ...reads, from: 7 * S };
      expect(value(simulation, 'requests', { ...late, reason })).toBe(
        value(simulation, 'requests', late),
      );
    },
  );

  test('a service with only one host never exceeds the staleness bound', () => {
    const { services, clients } = sites({ reads: 'local', maxAge: S, whenStale: 'refuse' }, []);
    const simulation = played({}, [], 12 * S, {
      services: { main: { ...services.main, hosts: ['a'] } },
      clients: clients.filter(({ host }) => host === 'a'),
    });
    expect(value(simulation, 'availability', { from: 2 * S })).toBe(1);
    expect(value(simulation, 'age')).toBeLessThan(200);
  });

  test('a client that sets `linearizableReads` bypasses local reads, so the history stays linearizable', () => {
    const clients = sites({}, []).clients.map((client) => ({ ...client, linearizableReads: true }));
    expect(value(local({}), 'staleReads')).toBeGreaterThan(0);
    expect(local({}, { clients }).measures().verdict).toBe('ok');
  });
});

describe('session consistency for reads that Raft replicas serve locally', () => {
  const raft = { ...ASYNC, reads: 'local', session: true };

  test('a client that has written to the new primary cannot read from the old primary', () => {
    const timeline = [
      cut(3 * S),
      takeover(4 * S, 'b'),
      asks(5 * S, 'b', 'pay'),
      { kind: 'move', at: 6 * S, client: 'b', host: 'a' },
      asks(7 * S, 'b'),
    ];
    expect(outcomes(played(raft, timeline, 8 * S, QUIET))).toEqual(['ok', 'too-old']);
  });

  test('reads are still served after a switch to AP mode and back, which replaces the Raft log', () => {
    const timeline = [
      takeover(2 * S, 'a'),
      asks(3 * S, 'a', 'pay'),
      { kind: 'switch', at: 4 * S, service: 'main', mode: 'ap' },
      { kind: 'switch', at: 5 * S, service: 'main', mode: 'cp' },
      asks(8 * S, 'a'),
    ];
    const simulation = played({ ...raft, whenStale: 'refuse' }, timeline, 9 * S, QUIET);
    expect(outcomes(simulation)).toEqual(['ok', 'ok']);
  });
});

test('a scripted client move is dropped if the target host does not run the client’s service', () => {
  const scenario = sites({}, [{ kind: 'move', at: S, client: 'client-0', host: 'b' }]);
  const run = runOf({
    ...scenario,
    services: { ...scenario.services, other: { mode: 'cp', hosts: ['a'], initial: { x: 1 } } },
    strategies: {
      same: [{ path: 'clients.client-0.service', value: 'main' }],
      other: [{ path: 'clients.client-0.service', value: 'other' }],
    },
  });
  const timelineUnder = (strategy: string) =>
    createSimulation({ ...run, settings: [{ path: 'strategy', value: strategy }] }).scenario
      .timeline;
  expect(timelineUnder('same')).toHaveLength(1);
  expect(timelineUnder('other')).toEqual([]);
});

test('with session consistency, a client that reads from a Raft learner sees the writes of the client that it follows', () => {
  const { clients } = sites({}, []);
  const { workload: _, ...traveller } = {
    ...clients[1],
    follows: { client: 'client-0', after: 100 * MS },
  };
  const staleReads = (session: boolean) =>
    value(
      played({ ...ASYNC, reads: 'local', session }, [], 12 * S, {
        clients: [clients[0], traveller],
      }),
      'staleReads',
      { host: 'b' },
    );
  expect(staleReads(false)).toBeGreaterThan(5);
  expect(staleReads(true)).toBe(0);
});

test('a share link preserves leadership transfers and takeovers, with and without their optional fields', () => {
  const interventions = [
    transfer(2 * S, 'b'),
    transfer(3 * S, 'c', { hosts: ['a', 'c'] }),
    takeover(4 * S, 'a'),
    takeover(5 * S, 'b', { hosts: ['b', 'c'], delay: S }),
  ];
  const link = encodeLink({ run: { ...runOf(sites(ASYNC, [])), interventions }, playhead: 0 });
  const decoded = link.ok ? decodeLink(link.value) : link;
  expect(decoded.ok && decoded.value.run.interventions).toEqual(interventions);
});

test.each([
  ['reportsStaleness', true],
  ['maxAge', S],
  ['session', true],
  ['whenStale', 'refuse'],
])(
  'validation rejects a Raft setting for local reads unless `reads` is `local`: %s',
  (field, setting) => {
    for (const reads of [{}, { reads: 'follower' }])
      expect(() => played({ ...reads, [field]: setting }, [], 1)).toThrow(
        `"services.main.raft.${field}","parameters":{"how":"not-local"`,
      );
    expect(() => played({ reads: 'local', [field]: setting }, [], 1)).not.toThrow();
  },
);
