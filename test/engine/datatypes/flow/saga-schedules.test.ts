/** Runs two systems' sagas under random faults, checking only stored values and client replies. */
import { describe, expect, test } from 'vitest';
import type { Intervention, Scenario, Simulation } from '../../../../src/library.ts';
import { parentOperationId } from '../../../../src/engine/model.ts';
import { flipkartScenario } from '../../../../src/course/content/systems/flipkart/scenario.ts';
import { microservicesScenario } from '../../../../src/course/content/systems/microservices/scenario.ts';
import { blockage, ms, outage, partition, SECOND, simulationOf } from '../../runs.ts';
import { sized } from '../../../tiers.ts';

const SCHEDULES = sized(12, 1000);
/** How many random fault schedules to try when looking for one that breaks a deliberately flawed saga. */
const SEARCHED = 40;
const FAULTS_UNTIL = 9 * SECOND;
const GIVE_UP_AT = 60 * SECOND;

/**
 * Randomly generates two to five faults (crashes, link cuts, one-way blocks). They may overlap, and all end by
 * `FAULTS_UNTIL`.
 */
function faultsOf({ hosts, fibres }: Scenario, seed: number): Intervention[] {
  let state = Math.imul(seed, 0x9e3779b1);
  const below = (bound: number): number => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * bound);
  };
  return Array.from({ length: 2 + below(4) }).flatMap((): Intervention[] => {
    const at = SECOND + below(6 * SECOND);
    const end = Math.min(FAULTS_UNTIL, at + ms(50) + below(4 * SECOND));
    const { id: host } = hosts[below(hosts.length)]!;
    const own = fibres.filter(({ a, b }) => a === host || b === host).map(({ id }) => id);
    const pairs = hosts.flatMap(({ id }): [string, string][] => (id === host ? [] : [[host, id]]));
    const kinds: Intervention[][] = [
      outage(host, at, end),
      partition(own, at, end),
      blockage(pairs, at, end),
    ];
    return kinds[below(kinds.length)]!;
  });
}

/** Keeps only the clients whose ids match `customers`, shortens their workload, and drops the services in `without`. */
function shortened(scenario: Scenario, customers: RegExp, without: string[] = []): Scenario {
  const times = { start: SECOND, end: 6 * SECOND, gapMin: SECOND, gapMax: 2 * SECOND };
  const clients = scenario.clients
    .filter(({ id }) => customers.test(id))
    .map((client) => ({ ...client, workload: { ...client.workload!, ...times } }));
  const isNeeded = (key: string): boolean =>
    !/(buyer|diner)-/.test(key) || clients.some(({ workload }) => workload.keys[0] === key);
  const kept = Object.entries(scenario.services)
    .filter(([id]) => !without.includes(id))
    .map(([id, one]) => {
      const initial = Object.entries(one.initial).filter(([key]) => isNeeded(key));
      return [id, { ...one, initial: Object.fromEntries(initial) }] as const;
    });
  return { ...scenario, clients, services: Object.fromEntries(kept), timeline: [] };
}

function heldIn(run: Simulation, service: string, key: string) {
  const index = Object.keys(run.scenario.services).indexOf(service);
  return run.replicas
    .filter((replica) => replica.service === index)
    .map(({ slot }) => run.held(slot, key)!);
}

const changeOf = (run: Simulation, service: string, key: string): number =>
  heldIn(run, service, key)[0]!.data! - run.scenario.services[service]!.initial[key]!;

/** True if no saga has a call left to make, and all replicas of each key hold the same value. */
const isSettled = (run: Simulation): boolean =>
  Object.entries(run.scenario.services).every(([service, { initial, keys = {} }]) => {
    const ends = Object.values(keys).flatMap(({ flow }) =>
      Object.entries(flow?.stages ?? {}).flatMap(([name, { call }]) => (call ? [] : name)),
    );
    return Object.keys(initial).every((key) => {
      const all = heldIn(run, service, key);
      if (ends.length === 0) return all.every(({ data }) => data === all[0]!.data);
      return (all[0]!.is as { stage: string }[]).every(({ stage }) => ends.includes(stage));
    });
  });

function shopDisagreements(run: Simulation): string[] {
  const { entries } = heldIn(run, 'orders', 'orders')[0]!.is as { entries: { id: number }[] };
  const ordered = new Set(entries.map(({ id }) => parentOperationId(id)));
  const wrongReply = run.history.some(
    ({ id, outcome }) => outcome !== 'unknown' && (outcome === 'ok') !== ordered.has(id),
  );
  const wrongBalance = Object.keys(run.scenario.services['payment']!.initial).some((key) => {
    const own = run.history.filter(({ id, op }) => op.key === key && ordered.has(id));
    return changeOf(run, 'payment', key) + 15_000 * own.length !== 0;
  });
  return [
    heldIn(run, 'stock', 'stock:phones')[0]!.data! < 0 && 'oversold',
    changeOf(run, 'stock', 'stock:phones') + ordered.size !== 0 && 'stock does not match orders',
    wrongBalance && 'money debited does not match orders',
    wrongReply && 'a reply contradicts the stored orders',
  ].filter((one) => one !== false);
}

function lunchDisagreements(run: Simulation): string[] {
  return Object.keys(run.scenario.services['pay']!.initial).flatMap((key) => {
    const lunches = -changeOf(run, 'kitchen', key);
    const paid = -changeOf(run, 'pay', key) / 200;
    return [
      paid !== lunches && 'payments do not match meals',
      changeOf(run, 'orders', key) !== lunches && 'orders do not match meals',
      changeOf(run, 'points', key) !== 10 * lunches && 'loyalty points do not match meals',
    ].filter((one) => one !== false);
  });
}

describe.each([
  {
    name: 'flipkart',
    // Buyers 145 and 147 have no money, so they exercise declined payments.
    scenario: shortened(flipkartScenario, /^buyer-([1-6]|145|147)$/, ['catalogue', 'cart']),
    settings: [{ path: 'services.stock.initial.stock:phones', value: 10 }],
    disagreements: shopDisagreements,
    delivered: (run: Simulation) => changeOf(run, 'orders', 'orders'),
    wrong: { 'stock-ap': 'oversold' },
  },
  {
    name: 'microservices',
    // Diners 5 and 10 order sold-out dishes. The cooking stage is cut to 1 s so that faults can hit every saga stage.
    scenario: shortened(microservicesScenario, /^diner-([1-5]|10)$/),
    settings: [{ path: 'services.desk.keys.pay:.flow.stages.cooking.delay', value: SECOND }],
    disagreements: lunchDisagreements,
    delivered: (run: Simulation) => -changeOf(run, 'kitchen', 'pay:diner-1'),
    wrong: {
      'dual-write': 'payments do not match meals',
      'charge-first': 'orders do not match meals',
      'refund-once': 'payments do not match meals',
      'no-key': 'loyalty points do not match meals',
    },
  },
])('the saga of the $name system under random crashes and partitions', (one) => {
  const { scenario, disagreements, delivered, wrong } = one;

  function settled(seed: number, strategy?: string): Simulation {
    const settings = [
      ...one.settings,
      ...(strategy ? [{ path: 'strategy', value: strategy }] : []),
    ];
    const interventions = faultsOf(scenario, seed).toSorted((a, b) => a.at - b.at);
    const options = { measured: false, chronicle: false };
    const run = simulationOf({ scenario, settings, seed, interventions }, options);
    // By 2 s after the last fault, restarted hosts have replayed their logs and each request has ended.
    run.runUntil(FAULTS_UNTIL + 2 * SECOND);
    while (!isSettled(run) && run.now < GIVE_UP_AT) run.runUntil(run.now + SECOND);
    expect(isSettled(run), `seed ${seed} has settled`).toBe(true);
    return run;
  }

  test(`stock, money and orders are consistent after each of ${SCHEDULES} random fault schedules`, () => {
    let disturbed = 0;
    let fruitful = 0;
    for (let seed = 1; seed <= SCHEDULES; seed++) {
      const run = settled(seed);
      expect(disagreements(run), `seed ${seed}`).toEqual([]);
      if (run.history.some(({ id }) => run.flows!.way(id).some((call) => call.attempts > 1)))
        disturbed++;
      if (delivered(run) > 0) fruitful++;
    }
    // Guard against a vacuous test: in most runs a fault must hit a saga, and something must be sold.
    expect(Math.min(disturbed, fruitful)).toBeGreaterThan(SCHEDULES / 2);
  }, 600_000);

  test.each(Object.entries(wrong))(
    'under some random faults, the flawed saga design `%s` ends in an inconsistent state: %s',
    (strategy, symptom) => {
      const seeds = Array.from({ length: SEARCHED }, (_, i) => i + 1);
      expect(seeds.some((seed) => disagreements(settled(seed, strategy)).includes(symptom))).toBe(
        true,
      );
    },
  );
});
