import { expect, test } from 'vitest';
import { SECOND } from './runs.ts';
import { asOf, createSimulation, parseScenario } from '../../src/engine/index.ts';
import { ENGINE_REVISION } from '../../src/engine/index.ts';
import type {
  DynamoScenarioSettings,
  Intervention,
  OperationRecord,
  Scenario,
} from '../../src/engine/index.ts';

const MS = 1000;
const HOSTS = ['a', 'b', 'c'];
const LEG = 5 * MS;

function scenarioWith(
  dynamo: DynamoScenarioSettings,
  timeline: Intervention[],
  more = {},
): Scenario {
  return {
    version: 1,
    name: 'ages',
    duration: 20 * SECOND,
    detectionDelay: 0,
    sites: HOSTS.map((id, i) => ({ id, lon: 72 + i, lat: 19 })),
    fibres: [
      { id: 'ab', a: 'a', b: 'b', latency: { kind: 'constant', micros: LEG } },
      { id: 'bc', a: 'b', b: 'c', latency: { kind: 'constant', micros: LEG } },
      { id: 'ca', a: 'c', b: 'a', latency: { kind: 'constant', micros: LEG } },
    ],
    hosts: HOSTS.map((id) => ({ id, site: id, ...more })),
    services: { main: { mode: 'ap', hosts: HOSTS, initial: { wallet: 600 }, dynamo } },
    clients: HOSTS.map((id) => ({
      id,
      site: id,
      service: 'main',
      host: id,
      access: { kind: 'constant', micros: MS },
      deadline: SECOND,
      key: 'wallet',
    })),
    cuts: [],
    timeline,
  };
}

const check = (client: string, at: number): Intervention => ({
  kind: 'invoke',
  at,
  client,
  act: { kind: 'check', key: 'wallet' },
});
const pay = (client: string, at: number): Intervention => ({
  kind: 'invoke',
  at,
  client,
  act: { kind: 'change', key: 'wallet', change: { kind: 'pay', amount: 100 } },
});

function played(scenario: Scenario): readonly OperationRecord[] {
  const run = { scenario, settings: [], seed: 1, interventions: [] };
  const simulation = createSimulation({ ...run, engineRevision: ENGINE_REVISION });
  simulation.runUntil(scenario.duration);
  return simulation.history;
}

const CUT: Intervention[] = [
  { kind: 'cut', at: 5 * SECOND, fibres: ['bc', 'ca'] },
  pay('a', 6 * SECOND),
  ...[1, 4, 8, 11, 16].map((at) => check('c', at * SECOND)),
  { kind: 'heal', at: 14 * SECOND, fibres: ['bc', 'ca'] },
];

test('a read’s reported age is near zero when connected, and grows with the partition', () => {
  const reads = played(scenarioWith({ age: true }, CUT)).filter(({ op }) => op.f === 'read');
  const ages = reads.map((read) => (read.invokedAt - asOf(read)!) / SECOND);
  // At most one heartbeat round trip plus one heartbeat interval.
  for (const i of [0, 1, 4]) expect(ages[i]).toBeLessThan(0.15);
  expect(ages[2]).toBeCloseTo(3, 0);
  expect(ages[3]).toBeCloseTo(6, 0);
  expect(reads.map(({ seen }) => seen?.data)).toEqual([600, 600, 600, 600, 500]);
});

test('reads and payments fail once a replica may be staler than darkAfter', () => {
  const timeline = [...CUT, pay('c', 12 * SECOND)];
  const there = played(scenarioWith({ darkAfter: 5 * SECOND }, timeline)).filter(
    ({ client }) => client === 2,
  );
  expect(there.map(({ outcome }) => outcome)).toEqual(['ok', 'ok', 'ok', 'failed', 'failed', 'ok']);
  expect(there[3]).toMatchObject({ why: 'too-old' });
  expect(there.every((read) => asOf(read) === undefined)).toBe(true);
});

test('clock skew does not change the reported age of a read', () => {
  const skewed: Intervention[] = [
    { kind: 'skew', at: 2 * SECOND, host: 'a', offset: 60 * SECOND },
    { kind: 'skew', at: 2 * SECOND, host: 'c', offset: -60 * SECOND },
  ];
  const agesOf = (timeline: Intervention[]) =>
    played(scenarioWith({ age: true }, timeline)).map(asOf);
  expect(agesOf([...skewed, ...CUT])).toEqual(agesOf(CUT));
});

test('a read’s reported age accounts for a write whose coordinator crashed before saving it', () => {
  // The write reaches b but never c, and a crashes before its disk write completes.
  const timeline: Intervention[] = [
    { kind: 'block', at: SECOND, pairs: [['a', 'c']] },
    pay('a', 2 * SECOND),
    { kind: 'crash', at: 2 * SECOND + 100 * MS, host: 'a' },
    { kind: 'unblock', at: 3 * SECOND, pairs: [['a', 'c']] },
    { kind: 'restart', at: 3 * SECOND, host: 'a' },
    check('b', 3 * SECOND + 500 * MS),
    check('c', 5 * SECOND),
  ];
  const slow = { disk: { kind: 'constant', micros: 300 * MS } };
  const alone = { age: true, antiEntropyInterval: 0 };
  const [, first, second] = played(scenarioWith(alone, timeline, slow));
  const isOlder = second!.seen!.id !== first!.seen!.id;
  expect(isOlder && asOf(second!)! > first!.finishedAt).toBe(false);
});

test('bounded staleness is rejected unless every host stores every key', () => {
  for (const sparing of [{ n: 2 }, { perRegion: 1 }, { coordinator: 'outside' }] as const) {
    const { clients, ...rest } = scenarioWith({ darkAfter: SECOND, ...sparing }, []);
    const parsed = parseScenario({ ...rest, clients: clients.slice(0, 1) });
    expect(parsed).toMatchObject({ ok: false, problem: { kind: 'contradicts' } });
  }
  expect(parseScenario(scenarioWith({ age: true, n: 3 }, [])).ok).toBe(true);
});
