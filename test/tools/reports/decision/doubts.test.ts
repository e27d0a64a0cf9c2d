import { expect, test } from 'vitest';
import { decisionJson } from '../../../../src/tools/reports/decision/data.ts';
import { decisionSummary } from '../../../../src/tools/reports/decision/summary.ts';
import type { DecisionNote } from '../../../../src/tools/reports/decision/text.ts';
import { en } from '../../../../src/tools/test-layout/text/decide/en.ts';
import { fileOf, measured, planOf, resolved } from '../../model/decision/measured.ts';

function resultOf(file: ReturnType<typeof fileOf>, notes: readonly DecisionNote[] = []) {
  const grid = measured(planOf(file));
  const warnings = [...notes, ...resolved(file).warnings];
  const { recommended, undecided, levels } = decisionJson(grid, warnings);
  const { headline } = decisionSummary(en, grid, warnings);
  return { recommended, undecided, headline, ceiling: levels[0]!.ceiling.requests };
}

const sites = (rate = 3) => ({ A: [1, rate], B: [1, 0], C: [1, 0] }) as const;
const CITIES = { Mumbai: [1, 3], Delhi: [1, 0], Kolkata: [1, 0] } as const;
const trips = (there: number, back: number, within = 0) => ({
  roundTripsMs: [
    [within, there, there],
    [back, 0, there],
    [back, back, 0],
  ],
});
const ESTIMATES = Array.from({ length: 3 }, () => ['estimate', 'estimate', 'estimate']);
const RANGE = { kind: 'cell-range', parameters: {} } as const;
const UNREAD = { kind: 'unread-time', parameters: { line: 4, text: 'A to D: 55 ms' } } as const;

test.each<[string, ReturnType<typeof fileOf>, DecisionNote[]?]>([
  ['capacity-untested', fileOf(sites(50_000), 10)],
  ['busier-keys', fileOf(sites(100), 1, { levels: ['SERIAL'], keys: 1 })],
  ['faster-than-light', fileOf(CITIES, 6)],
  ['slow-within', fileOf(sites(), 0, trips(10, 10, 40))],
  ['unread-time', fileOf(sites(), 10), [UNREAD]],
  ['rough-round-trips', fileOf(sites(), 0, { ...trips(20, 140), deadline: 100_000 })],
  ['rough-round-trips', fileOf(sites(), 80, { deadline: 100_000 }), [RANGE]],
  ['rough-round-trips', fileOf(CITIES, 0, { roundTripsMs: ESTIMATES, deadline: 40_000 })],
])('a level that fits only despite %s is undecided, not recommended', (reason, file, notes) => {
  expect(resultOf(file, notes)).toMatchObject({
    recommended: null,
    undecided: { because: [reason] },
    headline: expect.stringMatching(/^Undecided: /),
  });
});

test('traffic just below the ceiling of the user’s own machines is undecided', () => {
  const at = (rate: number) => resultOf(fileOf(sites(rate), 10, { ownMachine: true }));
  const { ceiling } = at(1000);
  expect(at(0.8 * ceiling)).toMatchObject({ recommended: 'RAFT', undecided: null });
  expect(at(0.95 * ceiling).undecided).toEqual({ level: 'RAFT', because: ['at-ceiling'] });
});

test('approximate round trips leave no doubt if the deadline is far off', () => {
  expect(resultOf(fileOf(sites(), 0, trips(20, 140)), [RANGE])).toMatchObject({
    recommended: 'RAFT',
    undecided: null,
  });
});
