/** What a verdict, a share or the other mode's sentence would hide without its qualifier. */
import { expect, test } from 'vitest';
import type { Intervention, Mode } from '../../src/engine/internal.ts';
import { en as dashboard } from '../../src/i18n/dashboard/en.ts';
import { en } from '../../src/i18n/en.ts';
import { otherModeText } from '../../src/wording/other-mode-text.ts';
import { availabilityByKind, neutralReason, verdictsOf } from '../../src/wording/outcomes.ts';
import { measureMetrics } from '../../src/worker/run/run-figures.ts';
import { ISLAND, SECOND, pay, simulated } from '../engine/runs.ts';

type Fields = Record<string, string | number>;

function measured(mode: Mode, interventions: Intervention[], fields: Fields = {}) {
  const settings = Object.entries(fields).map(([field, value]) => ({
    path: /traffic|replicas/.test(field) ? field : `services.main.${field}`,
    value,
  }));
  const simulation = simulated({ mode, interventions, settings }, 9 * SECOND);
  const metrics = measureMetrics(simulation);
  return { mode, scenario: simulation.scenario, metrics, outcomes: metrics.outcomes };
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
  expect(neutralReason(metrics, outcomes)).toBe(reason);
});

test('a fault in which nobody was answered says so', () => {
  const { metrics, outcomes } = measured('cp', [CUT, CRASH], { traffic });
  expect(neutralReason(metrics, outcomes)).toBe('unanswered');
});

test('reads and writes are shown apart only where they fare differently', () => {
  const all = measured('tunable', [CRASH], { traffic, write: 'ALL' });
  const { reads, writes } = availabilityByKind(all.metrics, all.outcomes)!;
  expect([reads.answered, writes.answered]).toEqual([all.outcomes.availability.answered, 0]);
  const cp = measured('cp', [CUT], { traffic });
  expect(availabilityByKind(cp.metrics, cp.outcomes)).toBeNull();
});

test('the other mode’s sentence names a different number of replicas, and those that are down', () => {
  const under = (mode: Mode) => measured(mode, [CRASH], { traffic, 'dynamo.n': 2 });
  const { scenario, metrics } = under('tunable');
  expect(otherModeText(en, dashboard, scenario, { ...under('cp'), name: 'CP' }, metrics)).toMatch(
    /^CP \(5 replicas, not 2\) would answer all at live replicas in \d+\sms, and get nothing wrong/,
  );
});

test.each([
  [1, 3, [null, 'reads']],
  [1, 4, ['reads', 'reads']],
  [1, 1, [null, null]],
  [3, 1, [null, null]],
])('under R %i and W %i, north and south serve only %j', (read, write, served) => {
  const { metrics, outcomes } = measured('tunable', [CUT], { traffic, read, write });
  const kinds = outcomes.sides.map((side) => availabilityByKind(metrics, outcomes, side));
  expect(kinds.map((byKind) => byKind?.only ?? null).toReversed()).toEqual(served);
});
