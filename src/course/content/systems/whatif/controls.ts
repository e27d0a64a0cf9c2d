import type { Readings } from '../../../../engine/reading/types.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import { STRATEGY_SETTING_PATH } from '../../../../engine/scenario/strategy-path.ts';
import { mustBeZeroColumn } from '../../../../engine/systems/controls.ts';
import type { SystemControls } from '../../../../engine/systems/controls.ts';
import { whatifScenario } from './scenario.ts';

const lately = { measure: 'availability', last: ms(2000), unit: 'share' } as const;

export const SCOREBOARD_READINGS: Readings = {
  'delhi-now': { ...lately, site: 'delhi' },
};

const DELAYS = ['today', 'radio', 'straight', 'nothing'];
const SATELLITES = ['low-satellites', 'high-satellite'];

export const PAGE_CONTROLS: SystemControls = {
  choices: ['cp', 'ap'],
  sliders: [
    {
      id: 'network',
      ordered: true,
      steps: DELAYS.toReversed().map((id) => ({
        id,
        settings: id === 'today' ? [] : [{ path: STRATEGY_SETTING_PATH, value: id }],
      })),
    },
    {
      id: 'extra',
      // A run can have only one selected strategy, and the `network` slider already selects one. So
      // each step of this slider applies a strategy's settings directly, instead of selecting that
      // strategy.
      steps: ['none', ...SATELLITES, 'heads', 'tails'].map((id) => ({
        id,
        settings: whatifScenario.strategies![id] ?? [],
      })),
    },
  ],
  scoreboard: [
    { reading: 'payment-p50' },
    { reading: 'delhi-now', goal: ['delhi-now', '>=', 0.95], related: ['delhi-unanswered'] },
    mustBeZeroColumn('violations'),
  ],
  grid: {
    rows: [...DELAYS, ...SATELLITES],
    columns: ['whole-mumbai', 'whole-ap', 'cp', 'ap'],
    cell: ['payment-p50', 'delhi-now', 'violations'],
    at: ms(15_000),
  },
};
