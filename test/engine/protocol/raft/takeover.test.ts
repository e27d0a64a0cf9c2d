/** Tests forced leader takeovers by a failover policy, and their effect on multi-step transactions. */
import { describe, expect, test } from 'vitest';
import { accountOf } from '../../../../src/engine/datatypes/account/record.ts';
import { parentOperationId } from '../../../../src/engine/model.ts';
import { evaluateReading } from '../../../../src/engine/reading/evaluate.ts';
import { createSimulation } from '../../../../src/engine/run/create.ts';
import type { Simulation } from '../../../../src/engine/simulation/simulation.ts';
import { BALANCE, MS, S, runOf, sites } from './shipping-sites.ts';

const HOSTS = ['a', 'b', 'c'];
const ALL_LINKS = ['a-b', 'a-c', 'b-c'];
const ASYNC = { members: ['a'], shipEvery: { b: S } };
const takeover = (at: number, host: string) => ({ kind: 'takeover', at, service: 'main', host });

function played(scenario: object, until: number): Simulation {
  const simulation = createSimulation(runOf(scenario));
  simulation.runUntil(until);
  return simulation;
}
const leaders = (simulation: Simulation) =>
  HOSTS.filter((_, slot) => simulation.facts(slot)?.role === 'leader');

describe.each([
  ['no clock skew', {}],
  ['host b’s clock a minute ahead', { b: 60 * S }],
  ['host c’s clock a minute ahead', { c: 60 * S }],
  ['two hosts’ clocks a minute behind', { b: -60 * S, c: -60 * S }],
])(
  'Raft takeovers (a replica is made leader by force), with %s',
  (_, offsets: Record<string, number>) => {
    function under(rules: object[], timeline: object[]): Simulation {
      const { hosts, services, ...rest } = sites(ASYNC, timeline);
      const scenario = {
        ...rest,
        hosts: hosts.map((host) => ({ ...host, clockOffset: offsets[host.id] ?? 0 })),
        services: { main: { ...services.main, policy: { every: 100 * MS, rules } } },
        clients: [],
      };
      return played(scenario, 7 * S);
    }
    const failover = (host: string, silentAfter: number) => ({
      id: host,
      hosts: [host],
      when: { silent: ['a'], silentAfter },
      takeover: true,
    });
    const apart = [
      { kind: 'cut', at: S, fibres: ALL_LINKS },
      { kind: 'heal', at: 5 * S, fibres: ALL_LINKS },
    ];

    test.each([
      [S, 2 * S],
      [2 * S, S],
    ])(
      'if two partitioned hosts both take over automatically, the one listed later in `hosts` ends up as leader (case %#)',
      (b, c) => {
        expect(leaders(under([failover('b', b), failover('c', c)], apart))).toEqual(['c']);
      },
    );

    test('an automatic takeover still succeeds after an earlier manual one, and leaves a single leader', () => {
      const crash = { kind: 'crash', at: 2 * S, host: 'a' };
      expect(leaders(under([failover('b', S)], [takeover(S, 'c'), crash]))).toEqual(['b']);
    });

    test('a manual takeover overrides an earlier automatic one', () => {
      expect(leaders(under([failover('c', S)], [...apart, takeover(4 * S, 'a')]))).toEqual(['a']);
    });

    test('a manual leadership transfer succeeds after an automatic takeover', () => {
      const transfer = { kind: 'transfer', at: 6 * S, service: 'main', host: 'a' };
      expect(leaders(under([failover('b', S)], [...apart, transfer]))).toEqual(['a']);
    });

    test('after a manual takeover, an automatic rule can still change which replicas vote', () => {
      const rule = { id: 'both', hosts: ['b'], when: { silent: ['c'] }, members: ['a', 'b'] };
      const simulation = under([rule], [takeover(S, 'b'), { kind: 'crash', at: 2 * S, host: 'c' }]);
      expect(simulation.deciders('main', 'x', ['a', 'b'])).toEqual([['a', 'b']]);
    });
  },
);

test('a learner that is handed the leadership takes the old leader’s place among the voters', () => {
  const transfer = { kind: 'transfer', at: 2 * S, service: 'main', host: 'b' };
  const simulation = played({ ...sites(ASYNC, [transfer]), clients: [] }, 5 * S);
  expect([leaders(simulation), simulation.deciders('main', 'x', HOSTS)]).toEqual([['b'], [['b']]]);
});

describe('a multi-step payment during the failover of a service that it calls', () => {
  const flow = {
    request: 'pay',
    calls: { debit: { act: 'take', service: 'main' } },
    start: 'sending',
    stages: {
      sending: { call: ['debit'], onOk: 'paid', onDeclined: 'bounced' },
      paid: { reply: 'ok' },
      bounced: { reply: 'insufficient' },
    },
  };
  /**
   * Builds a scenario in which `b` takes over from the partitioned primary `a`. The payment coordinator (`shop`) also
   * runs on host `a`, so it keeps calling the old primary during the partition.
   */
  function shop(snapshotAfter: number) {
    const { services, clients, ...rest } = sites({ ...ASYNC, snapshotAfter }, [
      { kind: 'cut', at: 2 * S, fibres: ['a-b', 'a-c'] },
      takeover(3 * S, 'b'),
      { kind: 'heal', at: 4 * S, fibres: ['a-b', 'a-c'] },
    ]);
    return {
      ...rest,
      services: {
        main: { ...services.main, keys: { x: { kind: 'account' } } },
        shop: { mode: 'cp', hosts: ['a'], initial: { x: 0 }, keys: { x: { kind: 'flow', flow } } },
      },
      clients: clients
        .slice(0, 8)
        .map((client) => ({ ...client, service: 'shop', site: 'a', host: 'a' })),
    };
  }
  /** Ids of acknowledged payments that have no debit in the new primary's account. */
  function missingFromBooks(simulation: Simulation): number[] {
    const { postings } = accountOf(simulation.held(1, 'x')!);
    const booked = new Set(postings.map(({ id }) => parentOperationId(id)));
    return simulation.history
      .filter(({ id, op, outcome }) => op.f === 'update' && outcome === 'ok' && !booked.has(id))
      .map(({ id }) => id);
  }

  test.each([100_000, 4])(
    'is reported as lost if the new primary has no record of its debit (snapshot every %i log entries)',
    (snapshotAfter) => {
      const simulation = played(shop(snapshotAfter), 2900 * MS);
      expect(simulation.measures().lostWrites).toEqual([]);
      const later = simulation.clone();
      later.runUntil(12 * S);
      const missing = missingFromBooks(later);
      expect(missing.length).toBeGreaterThan(15);
      expect(evaluateReading({ measure: 'lostWrites' }, later).operations).toEqual(missing);
      const paid = evaluateReading({ measure: 'amount', outcome: 'ok' }, later).value!;
      expect(later.held(1, 'x')!.data).toBe(BALANCE - paid + missing.length);
    },
  );

  test('during split brain, the `notApplied` filter finds the acknowledged payments that the new primary has not debited', () => {
    const simulation = played(shop(100_000), 3900 * MS);
    const { operations } = evaluateReading({ measure: 'ok', notApplied: ['debit'] }, simulation);
    expect(operations).toEqual(missingFromBooks(simulation));
  });
});
