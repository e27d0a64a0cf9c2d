/** Tests when an overwritten write counts as lost: only if a partition kept the second writer from seeing it. */
import { expect, test } from 'vitest';
import { ISLAND, SECOND, simulationOf, update } from '../../runs.ts';
import type { Intervention } from '../../../../src/library.ts';

const announces = (at: number, client: string, amount: number): Intervention =>
  update(at * SECOND, client, 'platform', { kind: 'set', amount });
const CUT: Intervention = { kind: 'cut', at: 2_500_000, fibres: ['dadar-andheri'] };
const heal = (at: number): Intervention => ({ ...CUT, kind: 'heal', at: at * SECOND });
const NORTH = announces(3, 'station-master', 5);
const SOUTH = announces(3, 'announcer', 5);

test.each([
  ['without a partition', [NORTH, announces(12, 'announcer', 6)], []],
  ['after a partition heals', [CUT, NORTH, heal(8), announces(12, 'announcer', 6)], []],
  ['within one partition side', [CUT, SOUTH, announces(12, 'meera', 6), heal(20)], []],
  ['across a partition', [CUT, NORTH, announces(12, 'announcer', 6), heal(20)], [5]],
])(
  'an overwritten write is lost only if a partition kept the second writer from seeing it (second write made %s)',
  (_, interventions, lost) => {
    const simulation = simulationOf({ scenario: 'trains', mode: 'ap', seed: 1, interventions });
    simulation.runUntil(25 * SECOND);
    const { lostWrites } = simulation.measures();
    expect(lostWrites.filter(({ key }) => key === 'platform').map(({ data }) => data)).toEqual(
      lost,
    );
  },
);

test('a write that a slow clock keeps off every replica is lost to the newest write, also while the first replica has none', () => {
  const sets = (at: number, client: string, amount: number) =>
    update(at * SECOND, client, 'wallet', { kind: 'set', amount });
  const simulation = simulationOf({
    mode: 'ap',
    settings: [
      { path: 'services.main.dynamo.hintedHandoff', value: false },
      { path: 'services.main.dynamo.rawTimestamps', value: true },
    ],
    interventions: [
      { kind: 'cut', at: SECOND, fibres: ISLAND },
      { kind: 'move', at: 2 * SECOND, client: 'asha', host: 'bkc' },
      sets(5, 'ravi', 1),
      { kind: 'skew', at: 6 * SECOND, host: 'bkc', offset: -4 * SECOND },
      sets(7, 'asha', 2),
    ],
  });
  simulation.runUntil(8 * SECOND);
  expect(simulation.measures().lostWrites).toMatchObject([
    { data: 2, replacedBy: simulation.history[0].id, cause: 'skew' },
  ]);
});
