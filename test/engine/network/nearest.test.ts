/**
 * Checks that a coordinator contacts its nearest replicas, so that waiting for k replies takes one round trip to the
 * k-th nearest.
 */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { DynamoState } from '../../../src/engine/protocol/dynamo/types.ts';
import type {
  Intervention,
  ConsistencyLevelName,
  Scenario,
} from '../../../src/engine/scenario/types.ts';
import { check, ms, SECOND, simulationOf } from '../runs.ts';
import { clientAt, constant, scenarioFrom } from '../scenarios.ts';

/** `PHONE` is the client-replica round-trip time. `INSIDE` is the tolerance for hops between hosts in one city. */
const PHONE = ms(2);
const INSIDE = ms(0.3);

/** Up to four cities with `copies` replicas each. `ways` holds the one-way latencies in ms, in the order of PAIRS. */
interface Country {
  readonly cities: number;
  readonly copies: number;
  readonly ways: readonly number[];
}

const PAIRS = [
  [0, 1],
  [0, 2],
  [1, 2],
  [0, 3],
  [1, 3],
  [2, 3],
] as const;
const pairsOf = ({ cities }: Country) => PAIRS.filter(([, b]) => b < cities);
const fibreOf = (a: number, b: number): string => `f${a}${b}`;

function scenarioOf(country: Country, level: ConsistencyLevelName): Scenario {
  const cities = Array.from({ length: country.cities }, (_, city) => `city-${city}`);
  const hosts = cities.flatMap((site) =>
    Array.from({ length: country.copies }, (_, copy) => ({ id: `${site}-${copy}`, site })),
  );
  return scenarioFrom({
    name: 'nearest',
    duration: 20 * SECOND,
    sites: cities.map((id, city) => ({ id, lon: 70 + city, lat: 20, region: id })),
    fibres: pairsOf(country).map(([a, b], index) => ({
      id: fibreOf(a, b),
      a: cities[a]!,
      b: cities[b]!,
      latency: constant(ms(country.ways[index]!)),
    })),
    hosts,
    services: {
      main: {
        mode: 'tunable',
        hosts: hosts.map(({ id }) => id),
        initial: { wallet: 600 },
        read: level,
        write: level,
        dynamo: { perRegion: country.copies },
      },
    },
    clients: cities.map((site) =>
      clientAt(site, { id: `of-${site}`, host: `${site}-0`, access: constant(PHONE / 2) }),
    ),
  });
}

/** Returns the simulated read latency from each city in µs, or null where the read fails. */
function measured(
  country: Country,
  level: ConsistencyLevelName,
  cut: readonly string[],
): (number | null)[] {
  const timeline: Intervention[] = cut.length > 0 ? [{ kind: 'cut', at: 1, fibres: [...cut] }] : [];
  const simulation = simulationOf({
    scenario: { ...scenarioOf(country, level), timeline },
    seed: 1,
  });
  simulation.scenario.clients.forEach(({ id }) => simulation.intervene(check(8 * SECOND, id)));
  simulation.runUntil(10 * SECOND);
  return simulation.history.map(({ outcome, finishedAt, invokedAt }) =>
    outcome === 'ok' ? finishedAt - invokedAt : null,
  );
}

/** Returns the round trips between all cities in µs, over the shortest uncut path. */
function roundTrips(country: Country, cut: readonly string[]): number[][] {
  const far = Array.from({ length: country.cities }, (_, a) =>
    Array.from({ length: country.cities }, (_, b) => (a === b ? 0 : Infinity)),
  );
  pairsOf(country).forEach(([a, b], index) => {
    if (!cut.includes(fibreOf(a, b))) far[a]![b] = far[b]![a] = 2 * ms(country.ways[index]!);
  });
  for (const via of far.keys()) {
    for (const from of far) {
      for (const to of from.keys()) from[to] = Math.min(from[to]!, from[via]! + far[via]![to]!);
    }
  }
  return far;
}

function expected(
  country: Country,
  level: ConsistencyLevelName,
  cut: readonly string[],
): (number | null)[] {
  const majority = (of: number): number => Math.floor(of / 2) + 1;
  const copiesOf = (trip: number): number[] => Array.from({ length: country.copies }, () => trip);
  return roundTrips(country, cut).map((trips, home) => {
    const all = trips.flatMap(copiesOf).toSorted((a, b) => a - b);
    const byLevel: Partial<Record<ConsistencyLevelName, number | undefined>> = {
      ONE: all[0],
      QUORUM: all[majority(all.length) - 1],
      LOCAL_QUORUM: trips[home],
      EACH_QUORUM: Math.max(...trips),
      ALL: all.at(-1),
    };
    const trip = byLevel[level]!;
    return trip === Infinity ? null : trip + PHONE;
  });
}

const country = fc.record({
  cities: fc.integer({ min: 2, max: 4 }),
  copies: fc.integer({ min: 1, max: 3 }),
  ways: fc.array(fc.integer({ min: 3, max: 60 }), { minLength: 6, maxLength: 6 }),
});
const level = fc.constantFrom<ConsistencyLevelName>(
  'ONE',
  'QUORUM',
  'LOCAL_QUORUM',
  'EACH_QUORUM',
  'ALL',
);

function agree(found: readonly (number | null)[], model: readonly (number | null)[]): void {
  expect(found.map((time) => time === null)).toEqual(model.map((time) => time === null));
  found.forEach((time, city) => {
    expect(Math.abs((time ?? 0) - (model[city] ?? 0))).toBeLessThanOrEqual(INSIDE);
  });
}

test('for a consistency level that needs k replicas, latency is the round trip to the k-th nearest replica', async () => {
  await fc.assert(
    fc.property(country, level, fc.subarray([...PAIRS]), (drawn, level, apart) => {
      const cut = pairsOf(drawn)
        .filter((pair) => apart.includes(pair))
        .map(([a, b]) => fibreOf(a, b));
      const whole = measured(drawn, level, []);
      const broken = measured(drawn, level, cut);
      agree(whole, expected(drawn, level, []));
      agree(broken, expected(drawn, level, cut));
      broken.forEach((time, city) => {
        if (time !== null) expect(time).toBeGreaterThanOrEqual(whole[city]! - INSIDE);
      });
    }),
    { numRuns: 60, seed: 5 },
  );
});

const TRIANGLE: Country = { cities: 3, copies: 1, ways: [10, 30, 30] };
const NEAREST = 2 * ms(10) + PHONE;
const NEXT = 2 * ms(30) + PHONE;

/** Returns the latencies in µs of reads from the first city, started at the given times. */
function checksFrom(scenario: Scenario, at: readonly number[]): number[] {
  const simulation = simulationOf({
    scenario,
    seed: 1,
    interventions: at.map((moment) => check(moment, 'of-city-0')),
  });
  simulation.runUntil(scenario.duration);
  return simulation.history.map(({ finishedAt, invokedAt }) => finishedAt - invokedAt);
}

test('during a one-way block between the coordinator and a replica, quorum reads use the next nearest replica', () => {
  const apart = { pairs: [['city-0-0', 'city-1-0']] as [string, string][] };
  const timeline: Intervention[] = [
    { kind: 'block', at: 2 * SECOND, ...apart },
    { kind: 'unblock', at: 5 * SECOND, ...apart },
  ];
  const times = checksFrom({ ...scenarioOf(TRIANGLE, 'QUORUM'), timeline }, [
    SECOND,
    3 * SECOND,
    7 * SECOND,
  ]);
  expect(times).toEqual([NEAREST, NEXT, NEAREST]);
});

test('a coordinator avoids a city while its link is slow, and prefers it again afterwards', () => {
  const timeline: Intervention[] = [
    { kind: 'set', at: 2 * SECOND, path: 'fibres.f01.extra', value: ms(25) },
    { kind: 'set', at: 10 * SECOND, path: 'fibres.f01.extra', value: 0 },
  ];
  const at = [SECOND, 9 * SECOND, 19 * SECOND];
  const times = checksFrom({ ...scenarioOf(TRIANGLE, 'QUORUM'), timeline }, at);
  expect(times).toEqual([NEAREST, NEXT, NEAREST]);
});

test('a sloppy-quorum read prefers the key’s surviving replica to a nearer fallback node', () => {
  const { services, ...rest } = scenarioOf(
    { cities: 4, copies: 1, ways: [30, 10, 20, 25, 35, 15] },
    'ONE',
  );
  const main = { ...services['main']!, quorum: 'sloppy', dynamo: { n: 2 } } as const;
  const simulation = simulationOf({ scenario: { ...rest, services: { main } }, seed: 1 });
  const owners = simulation.replicaHosts('main', 'wallet');
  simulation.intervene({ kind: 'crash', at: SECOND, host: owners[0]! });
  simulation.scenario.clients.forEach(({ id }) => simulation.intervene(check(3 * SECOND, id)));
  simulation.runUntil(4 * SECOND);
  const answered = simulation.history.flatMap(({ replica, reply }) =>
    reply?.outcome === 'ok' && !reply.answeredBy.includes(replica) ? reply.answeredBy : [],
  );
  const left = simulation.scenario.services['main']!.hosts.indexOf(owners[1]!);
  expect(answered.length).toBeGreaterThan(0);
  expect(new Set(answered)).toEqual(new Set([left]));
});

test('latency jitter rarely changes the order in which a coordinator asks replicas', () => {
  const { fibres, ...rest } = scenarioOf(
    { cities: 4, copies: 1, ways: [20, 20, 20, 20, 20, 20] },
    'ONE',
  );
  const jitter = { kind: 'uniform', min: ms(15), max: ms(25) } as const;
  for (const seed of [1, 2, 3]) {
    const simulation = simulationOf({
      scenario: { ...rest, fibres: fibres.map((fibre) => ({ ...fibre, latency: jitter })) },
      seed,
    });
    const orders = new Set<unknown>();
    for (let at = 0; at <= 20 * SECOND; at += SECOND / 10) {
      simulation.runUntil(at);
      for (const { state } of simulation.replicas)
        orders.add((state as DynamoState).peersByDistance);
    }
    // Each of the four coordinators starts with its own nearest-first order. Allow four more orders due to jitter.
    expect(orders.size).toBeLessThanOrEqual(4 + 4);
  }
});
