import { expect, test, vi } from 'vitest';
import type { DynamoScenarioSettings } from '../../../../src/engine/protocol/dynamo/settings-schema.ts';
import { parseRun, scenarioProblems } from '../../../../src/engine/scenario/schema.ts';
import type { ConsistencyLevelName, Scenario } from '../../../../src/engine/scenario/types.ts';
import { INJECTABLE_BUGS } from '../../../../src/engine/bugs/bugs.ts';
import { RECOVERED_AT, generateSwarmRun } from '../../../../src/tools/model/swarm/draw.ts';
import { PAXOS_PROFILE } from '../../../../src/engine/bugs/dynamo/bugs.ts';
import { PAYMENT_PROFILE } from '../../../../src/engine/bugs/raft/payment-bugs.ts';
import { DEFAULT_PROFILE } from '../../../../src/engine/bugs/profile.ts';
import {
  SWARM_PROPERTIES,
  applicableProperties,
} from '../../../../src/tools/model/swarm/properties.ts';
import {
  locateViolation,
  firstViolatedProperty,
  shrinkFailure,
  checkSwarmSeed,
} from '../../../../src/tools/model/swarm/swarm.ts';
import { simulated } from '../../../engine/runs.ts';
import { sample, sized } from '../../../tiers.ts';

vi.setConfig({ testTimeout: 3_000_000 });

const SEEDS = sized(25, 2000);
const MERGED = sized(8, 1000);
const SERIAL = sized(20, 10_000);
const PAID = sized(3, 1000);
const MERGING = {
  ...DEFAULT_PROFILE,
  modes: ['ap', 'tunable'],
  merging: true,
  switches: 0,
} as const;
const ON_BLOCKS = (['bft', 'longest-chain'] as const).map((mode) => ({
  ...DEFAULT_PROFILE,
  modes: [mode],
}));
/** Maximum seeds to try per injected bug. */
const MAX_SEEDS = sized(10, 1000);
const QUICK = [
  'read-without-read-index',
  'no-dedupe',
  'snapshot-without-sessions',
  'majority-of-reachable',
  'hints-count-towards-quorum',
  'quorum-of-reachable',
  'lww-keeps-older',
  'repair-writes-older',
  'stamp-of-send-time',
  'merkle-skips-range',
  'retry-without-dedupe',
  'hint-for-wrong-copy',
  'coordinator-counts-twice',
  'time-out-called-refusal',
  'debts-not-counted',
  'adds-when-merging',
  'tags-by-clock',
  'replays-positions',
  'ballot-used-twice',
  'accepted-value-ignored',
  'votes-of-reachable',
  'lock-forgotten',
  'plain-majority',
  'forgets-ids',
  'successor-asks-nobody',
];

// CI already makes random runs with new seeds for each commit.
test(`no correctness property is violated in ${SEEDS} random runs @prove`, () => {
  for (let seed = 1; seed <= SEEDS; seed++) {
    const caught = checkSwarmSeed(seed, DEFAULT_PROFILE);
    expect([seed, caught?.property]).toEqual([seed, undefined]);
  }
});

test(`${MERGED} random runs with CRDT lists, texts and counters violate no correctness property`, () => {
  for (let seed = 1; seed <= MERGED; seed++) {
    expect([seed, checkSwarmSeed(seed, MERGING)?.property]).toEqual([seed, undefined]);
  }
});

test(`money is conserved and no payment stays pending in ${PAID} random runs with interbank payments`, () => {
  for (let seed = 1; seed <= PAID; seed++) {
    expect([seed, checkSwarmSeed(seed, PAYMENT_PROFILE)?.property]).toEqual([seed, undefined]);
  }
});

test(`${SERIAL} random runs at consistency level SERIAL are linearizable and answer every client once faults heal`, () => {
  for (let seed = 1; seed <= SERIAL; seed++) {
    expect([seed, checkSwarmSeed(seed, PAXOS_PROFILE)?.property]).toEqual([seed, undefined]);
  }
});

test('randomly generated runs at consistency level SERIAL are valid and exercise Paxos contention and recovery from faults', () => {
  const seen = new Set<string>();
  for (let seed = 1; seed <= 10; seed++) {
    const run = generateSwarmRun(seed, PAXOS_PROFILE);
    expect(scenarioProblems(run.scenario)).toEqual([]);
    const names = applicableProperties(run.scenario).properties.map(({ name }) => name);
    expect(names).toEqual(expect.arrayContaining(['serial-is-linearizable', 'answers-again']));
    const simulation = simulated(run, run.scenario.duration);
    expect(simulation.history.at(-1)!.invokedAt).toBeGreaterThan(RECOVERED_AT);
    for (const { event } of simulation.chronicle) seen.add(event.kind);
  }
  expect([...seen]).toEqual(
    expect.arrayContaining(['paxos-lost', 'paxos-finishing', 'paxos-recognised']),
  );
});

test('the random run generator makes valid runs that together exercise every correctness property', () => {
  const given = new Set<string>();
  for (let seed = 1; seed <= sized(300, 1000); seed++) {
    const profile = seed % 10 === 0 ? MERGING : seed % 10 === 5 ? PAYMENT_PROFILE : DEFAULT_PROFILE;
    const run = generateSwarmRun(seed, profile);
    expect(parseRun(run).ok).toBe(true);
    expect(scenarioProblems(run.scenario)).toEqual([]);
    expect(generateSwarmRun(seed, profile)).toEqual(run);
    for (const { name } of applicableProperties(run.scenario).properties) given.add(name);
  }
  // Random runs never enable Dynamo's `reportsStaleness` option (reads report their staleness), so add a run that does.
  const aged = generateSwarmRun(1, {
    ...DEFAULT_PROFILE,
    modes: ['ap'],
    places: 3,
    dynamo: { n: 3, reportsStaleness: true },
  });
  for (const { scenario } of [
    aged,
    generateSwarmRun(1, PAXOS_PROFILE),
    ...ON_BLOCKS.map((profile) => generateSwarmRun(1, profile)),
  ])
    for (const { name } of applicableProperties(scenario).properties) given.add(name);
  expect([...given].toSorted()).toEqual(SWARM_PROPERTIES.map(({ name }) => name).toSorted());
});

test('reads are checked for freshness only when read and write quorums overlap across all regions', () => {
  // True if the freshness check applies when reads and writes use `level`. The fixed settings below are chosen so that
  // they do not disable that check.
  const applies = (dynamo: DynamoScenarioSettings, level: ConsistencyLevelName): boolean => {
    const { scenario } = generateSwarmRun(1, {
      ...DEFAULT_PROFILE,
      modes: ['tunable'],
      clocks: false,
      switches: 0,
    });
    const { quorum: _, ...main } = scenario.services['main']!;
    const system: Scenario = {
      ...scenario,
      sites: scenario.sites.map((site, i) => ({ ...site, region: i % 2 === 0 ? 'west' : 'east' })),
      clients: scenario.clients.map((client) => ({ ...client, retries: 0 })),
      services: { main: { ...main, read: level, write: level, dynamo } },
      timeline: [],
    };
    return applicableProperties(system).properties.some(
      ({ name }) => name === 'quorum-reads-are-fresh',
    );
  };
  expect(applies({ perRegion: 1 }, 'QUORUM')).toBe(true);
  expect(applies({ perRegion: 1 }, 'LOCAL_QUORUM')).toBe(false);
  expect(applies({ perRegion: 1 }, 'ONE')).toBe(false);
  expect(applies({ n: 1 }, 'ONE')).toBe(true);
});

const SOUGHT = sample(INJECTABLE_BUGS, ({ name }) => QUICK.includes(name));

test.each(SOUGHT.map((bug) => [bug.name, bug] as const))(
  'random runs find %s',
  (_, { profile, property }) => {
    const seeds = Array.from({ length: MAX_SEEDS }, (_, index) => index + 1);
    expect(seeds.some((seed) => checkSwarmSeed(seed, profile, property) !== null)).toBe(true);
  },
);

test('shrinking a failing random run leaves a minimal set of faults that still violates the same property', () => {
  const { profile } = INJECTABLE_BUGS.find(({ name }) => name === 'majority-of-reachable')!;
  let seed = 1;
  let caught = checkSwarmSeed(seed, profile);
  while (!caught && seed < 50) caught = checkSwarmSeed(++seed, profile);
  if (!caught) throw new Error('nothing was found to shrink');
  const { at: until } = locateViolation(caught);
  const { scenario, ...run } = shrinkFailure(caught);
  const { timeline } = scenario;
  const repairedAt = timeline.at(-1)!.at;
  const faults = timeline.filter(({ at }) => at < repairedAt);
  expect(faults.length).toBeLessThan(caught.run.scenario.timeline.length);
  expect(firstViolatedProperty({ ...run, scenario }, caught.property, until)).not.toBeNull();
  for (const spared of faults) {
    const fewer = { ...scenario, timeline: timeline.filter((fault) => fault !== spared) };
    expect(firstViolatedProperty({ ...run, scenario: fewer }, caught.property, until)).toBeNull();
  }
});

test('when a payment is applied twice, the violation’s evidence names a replica whose balance is too low', () => {
  const { profile, property } = INJECTABLE_BUGS.find(({ name }) => name === 'no-dedupe')!;
  let seed = 1;
  let caught = checkSwarmSeed(seed, profile, property);
  while (!caught && seed < 50) caught = checkSwarmSeed(++seed, profile, property);
  const { evidence, at } = locateViolation(caught!);
  if (evidence?.kind !== 'taken-twice') throw new Error('nothing was taken twice');
  const { host, key, held, right } = evidence;
  expect(held).toBeLessThan(right);
  const simulation = simulated(caught!.run, at);
  const slot = simulation.replicas.findIndex(
    (replica) => simulation.scenario.hosts[replica.host]!.id === host,
  );
  expect(simulation.held(slot, key)?.data).toBe(held);
});
