import type { SystemRecord } from '../../../../engine/systems/system.ts';
import { EXPECTED_RESULTS, READINGS, SCENARIO_VARIANTS } from './claims.ts';
import { PAGE_CONTROLS, SCOREBOARD_READINGS } from './controls.ts';
import { bigBillionDaysScenario } from './scenario.ts';
import { STORY, DEMO_READINGS } from './story.ts';

export const BIG_BILLION_DAYS_SYSTEM: SystemRecord = {
  scenario: bigBillionDaysScenario,
  topic: 'overload',
  mechanism: { view: 'queue' },
  variants: SCENARIO_VARIANTS,
  readings: { ...READINGS, ...SCOREBOARD_READINGS, ...DEMO_READINGS },
  claims: EXPECTED_RESULTS,
  ...PAGE_CONTROLS,
  ...STORY,
};
