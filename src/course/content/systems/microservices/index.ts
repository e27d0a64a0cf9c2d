import { DEFAULT_CHOICE, mustBeZeroColumn } from '../../../../engine/systems/controls.ts';
import type { SystemRecord } from '../../../../engine/systems/system.ts';
import { EXPECTED_RESULTS, READINGS, SCENARIO_VARIANTS } from './claims.ts';
import { LUNCH_PRICE, dinerKey, microservicesScenario } from './scenario.ts';
import { STORY, DEMO_READINGS } from './story.ts';

export const MICROSERVICES_SYSTEM: SystemRecord = {
  scenario: microservicesScenario,
  topic: 'transactions',
  mechanism: { view: 'lanes', large: true },
  variants: SCENARIO_VARIANTS,
  readings: { ...READINGS, ...DEMO_READINGS },
  claims: EXPECTED_RESULTS,
  choices: [DEFAULT_CHOICE, 'dual-write', 'refund-once', 'no-key'],
  sliders: [
    {
      id: 'first',
      steps: [
        { id: 'save', settings: [] },
        { id: 'charge', settings: microservicesScenario.strategies!['charge-first']! },
      ],
    },
  ],
  views: [{ service: 'desk', key: dinerKey('meera'), amounts: [LUNCH_PRICE] }],
  scoreboard: [
    { reading: 'lunches', related: ['orders', 'unanswered', 'unfinished'] },
    mustBeZeroColumn('no-lunch'),
    mustBeZeroColumn('done-twice', 'extra-points'),
    mustBeZeroColumn('no-order'),
  ],
  ...STORY,
};
