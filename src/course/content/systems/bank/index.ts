import type { SystemRecord } from '../../../../engine/systems/system.ts';
import { EXPECTED_RESULTS, READINGS, SCENARIO_VARIANTS } from './claims.ts';
import { PAGE_CONTROLS } from './controls.ts';
import { bankScenario } from './scenario.ts';
import { STORY, DEMO_READINGS } from './story.ts';

export const BANK_SYSTEM: SystemRecord = {
  scenario: bankScenario,
  topic: 'operations',
  mechanism: { view: 'log' },
  variants: SCENARIO_VARIANTS,
  readings: { ...READINGS, ...DEMO_READINGS },
  claims: EXPECTED_RESULTS,
  ...PAGE_CONTROLS,
  ...STORY,
};
