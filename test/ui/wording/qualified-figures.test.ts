/** What a verdict, a share or the other mode's sentence would hide without its qualifier. */
import { expect, test } from 'vitest';
import type { Intervention, Mode } from '../../../src/engine/internal.ts';
import { en as dashboard } from '../../../src/ui/meters/text/en.ts';
import { en } from '../../../src/ui/text/en.ts';
import { otherModeText } from '../../../src/ui/wording/other-mode-text.ts';
import { reasonForNeutralVerdict, verdictsOf } from '../../../src/ui/wording/outcomes.ts';
import { measureMetrics } from '../../../src/worker/run/run-figures.ts';
import { summarizeRun } from '../../../src/worker/run/summary.ts';
import { ISLAND, SECOND, pay, simulated } from '../../engine/runs.ts';
import { readingsOf } from './true-screen/meter-claims.ts';

type Fields = Record<string, string | number>;

function measured(mode: Mode, interventions: Intervention[], fields: Fields = {}, map = 'mumbai') {
  const settings = Object.entries(fields).map(([field, value]) => ({
    path: /traffic|replicas/.test(field) ? field : `services.main.${field}`,
    value,
  }));
  const simulation = simulated({ scenario: map, mode, interventions, settings }, 9 * SECOND);
  const metrics = measureMetrics(simulation);
  const summary = summarizeRun(simulation);
  return { mode, scenario: simulation.scenario, summary, metrics, outcomes: metrics.outcomes };
}

const CUT: Intervention = { kind: 'cut', at: 2 * SECOND, fibres: ISLAND };
const CRASH: Intervention = { kind: 'crash', at: 2 * SECOND, host: 'vashi' };
const traffic = 'light';

test.each<[Mode, Fields, string | null]>([
  ['cp', {}, null],
  ['tunable', { read: 'SERIAL', write: 'SERIAL' }, null],
  ['ap', { replicas: 1 }, null],
  ['ap', { replicas: 1, 'dynamo.commitLog': 'periodic' }, 'unread'],
  ['ap', {}, 'unread'],
  ['cp', { 'raft.reads': 'local' }, 'unread'],
  ['cp', { 'raft.bug': 'no-dedupe' }, 'unread'],
  ['tunable', { write: 'SERIAL' }, 'unread'],
  ['tunable', { traffic }, 'unpromised'],
])('a clean history is green only where that is promised: %s with %j', (mode, fields, reason) => {
  const { scenario, metrics, outcomes } = measured(
    mode,
    [CUT, pay(4 * SECOND, 'ravi', 300)],
    fields,
  );
  const { soFar, linearizable } = en.outcomes.verdict;
  expect(verdictsOf(en, scenario, metrics, outcomes).consistency).toEqual(
    reason ? { grade: 'none', text: soFar } : { grade: 'good', text: linearizable },
  );
  expect(reasonForNeutralVerdict(metrics, outcomes)).toBe(reason);
});

test('a fault in which nobody was answered says so', () => {
  const { metrics, outcomes } = measured('cp', [CUT, CRASH], { traffic });
  expect(reasonForNeutralVerdict(metrics, outcomes)).toBe('unanswered');
});

test('reads and payments are shown apart only where they fare differently', () => {
  const notesOf = (run: ReturnType<typeof measured>) => readingsOf(run).availability.notes.join();
  expect(notesOf(measured('tunable', [CRASH], { traffic, write: 'ALL' }))).toMatch(
    /^Reads 100\s%, payments 0\s%/,
  );
  expect(notesOf(measured('cp', [CUT], { traffic }))).toBe('');
});

test('the other mode’s sentence names a different number of replicas, and those that are down', () => {
  const under = (mode: Mode) => measured(mode, [CRASH], { traffic, 'dynamo.n': 2 });
  const { scenario, metrics } = under('tunable');
  expect(otherModeText(en, dashboard, scenario, { ...under('cp'), name: 'CP' }, metrics)).toMatch(
    /^CP \(5 replicas, not 2\) would answer everyone at a working replica, and get nothing wrong/,
  );
});

test.each([
  [1, 3, [null, 'reads']],
  [1, 4, ['reads', 'reads']],
  [1, 1, [null, null]],
  [3, 1, [null, null]],
])('under R %i and W %i, north and south serve only %j', (read, write, served) => {
  const { bars } = readingsOf(measured('tunable', [CUT], { traffic, read, write })).availability;
  expect(bars.map(({ text }) => /(\w+) only/.exec(text)?.[1] ?? null)).toEqual(served);
});

test.each<[Mode, Fields, string]>([
  ['ap', {}, 'Available, guaranteed'],
  ['tunable', { read: 1, write: 1 }, 'Available, guaranteed'],
  ['ap', { 'dynamo.n': 3 }, 'Available for now'],
  ['tunable', {}, 'Available for now'],
  ['cp', {}, 'Available for now'],
])('without a fault, %s with %j is “%s”', (mode, fields, verdict) => {
  const { availability } = readingsOf(measured(mode, [], { traffic, ...fields }));
  expect(availability.verdict).toEqual({ grade: 'good', text: verdict });
});

test('a run without answers has no figure and no green', () => {
  const { availability, consistency } = readingsOf(measured('cp', []));
  for (const meter of [availability, consistency])
    expect(meter).toMatchObject({ share: null, tone: 'plain', verdict: { grade: 'none' } });
});

test('when Delhi’s cable is so slow that it times out, latency says that it leaves Delhi out', () => {
  const path = 'fibres.mumbai-delhi.extra';
  const slow: Intervention = { kind: 'set', at: 2 * SECOND, path, value: SECOND / 2 };
  const noteOf = (interventions: Intervention[]) =>
    readingsOf(measured('cp', interventions, { traffic }, 'india')).latency.note;
  expect(noteOf([])).toBe('');
  expect(noteOf([slow])).toMatch(/^not counting (unanswered requests in )?Delhi$/);
});

test('a latency on the Mumbai map says that its cables are slowed', () => {
  expect(readingsOf(measured('cp', [CUT], { traffic })).latency.note).toBe(
    'not counting the south; cables slowed 25 times',
  );
});
