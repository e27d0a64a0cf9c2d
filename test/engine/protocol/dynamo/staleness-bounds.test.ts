import { expect, test } from 'vitest';
import { check, pay, SECOND, simulated } from '../../runs.ts';
import { freshnessTimeOf, parseScenario } from '../../../../src/engine/internal.ts';
import type { Intervention, Scenario } from '../../../../src/engine/internal.ts';
import type { DynamoScenarioSettings } from '../../../../src/engine/protocol/dynamo/settings-schema.ts';
import { clientAt, constant, scenarioFrom } from '../../scenarios.ts';

const MS = 1000;
const HOSTS = ['a', 'b', 'c'];
const LEG = 5 * MS;

function scenarioWith(
  dynamo: DynamoScenarioSettings,
  timeline: Intervention[],
  more = {},
): Scenario {
  return scenarioFrom({
    name: 'ages',
    duration: 20 * SECOND,
    detectionDelay: 0,
    sites: HOSTS.map((id, i) => ({ id, lon: 72 + i, lat: 19 })),
    fibres: [
      { id: 'ab', a: 'a', b: 'b', latency: constant(LEG) },
      { id: 'bc', a: 'b', b: 'c', latency: constant(LEG) },
      { id: 'ca', a: 'c', b: 'a', latency: constant(LEG) },
    ],
    hosts: HOSTS.map((id) => ({ id, site: id, ...more })),
    services: { main: { mode: 'ap', hosts: HOSTS, initial: { wallet: 600 }, dynamo } },
    clients: HOSTS.map((id) => clientAt(id, { key: 'wallet' })),
    timeline,
  });
}

const played = (scenario: Scenario) => simulated({ scenario, seed: 1 }).history;

const CUT: Intervention[] = [
  { kind: 'cut', at: 5 * SECOND, fibres: ['bc', 'ca'] },
  pay(6 * SECOND, 'a', 100),
  ...[1, 4, 8, 11, 16].map((at) => check(at * SECOND, 'c')),
  { kind: 'heal', at: 14 * SECOND, fibres: ['bc', 'ca'] },
];

test('a read’s reported staleness is near zero while connected, and grows during a partition', () => {
  const reads = played(scenarioWith({ reportsStaleness: true }, CUT)).filter(
    ({ op }) => op.f === 'read',
  );
  const ages = reads.map((read) => (read.invokedAt - freshnessTimeOf(read)!) / SECOND);
  // While connected, the staleness (in s) is at most one heartbeat interval plus one round trip.
  for (const i of [0, 1, 4]) expect(ages[i]).toBeLessThan(0.15);
  expect(ages[2]).toBeCloseTo(3, 0);
  expect(ages[3]).toBeCloseTo(6, 0);
  expect(reads.map(({ seen }) => seen?.data)).toEqual([600, 600, 600, 600, 500]);
});

test('reads and payments fail once a replica’s staleness may exceed the `maxAge` limit', () => {
  const timeline = [...CUT, pay(12 * SECOND, 'c', 100)];
  const there = played(scenarioWith({ maxAge: 5 * SECOND }, timeline)).filter(
    ({ client }) => client === 2,
  );
  expect(there.map(({ outcome }) => outcome)).toEqual(['ok', 'ok', 'ok', 'failed', 'failed', 'ok']);
  expect(there[3]).toMatchObject({ why: 'too-old' });
  expect(there.every((read) => freshnessTimeOf(read) === undefined)).toBe(true);
});

test('clock skew does not change the reported age of a read', () => {
  const skewed: Intervention[] = [
    { kind: 'skew', at: 2 * SECOND, host: 'a', offset: 60 * SECOND },
    { kind: 'skew', at: 2 * SECOND, host: 'c', offset: -60 * SECOND },
  ];
  const agesOf = (timeline: Intervention[]) =>
    played(scenarioWith({ reportsStaleness: true }, timeline)).map(freshnessTimeOf);
  expect(agesOf([...skewed, ...CUT])).toEqual(agesOf(CUT));
});

test('a read does not understate its staleness when its replica missed a write whose coordinator crashed', () => {
  // The write reaches replica `b` but never `c`. Its coordinator `a` crashes before its own disk write completes.
  const timeline: Intervention[] = [
    { kind: 'block', at: SECOND, pairs: [['a', 'c']] },
    pay(2 * SECOND, 'a', 100),
    { kind: 'crash', at: 2 * SECOND + 100 * MS, host: 'a' },
    { kind: 'unblock', at: 3 * SECOND, pairs: [['a', 'c']] },
    { kind: 'restart', at: 3 * SECOND, host: 'a' },
    check(3 * SECOND + 500 * MS, 'b'),
    check(5 * SECOND, 'c'),
  ];
  const slow = { disk: constant(300 * MS) };
  const alone = { reportsStaleness: true, antiEntropyInterval: 0 };
  const [, first, second] = played(scenarioWith(alone, timeline, slow));
  const isOlder = second!.seen!.id !== first!.seen!.id;
  expect(isOlder && freshnessTimeOf(second!)! > first!.finishedAt).toBe(false);
});

test('validation rejects bounded staleness unless every host stores every key', () => {
  for (const sparing of [{ n: 2 }, { perRegion: 1 }, { coordinator: 'outside' }] as const) {
    const { clients, ...rest } = scenarioWith({ maxAge: SECOND, ...sparing }, []);
    const parsed = parseScenario({ ...rest, clients: clients.slice(0, 1) });
    expect(parsed).toMatchObject({ ok: false, problem: { kind: 'contradicts' } });
  }
  expect(parseScenario(scenarioWith({ reportsStaleness: true, n: 3 }, [])).ok).toBe(true);
});
