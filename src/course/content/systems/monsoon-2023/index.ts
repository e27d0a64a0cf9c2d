import type { SystemRecord } from '../../../../engine/systems/system.ts';
import { EXPECTED_RESULTS, READINGS } from './claims.ts';
import { PAGE_CONTROLS, SCOREBOARD_READINGS } from './controls.ts';
import { monsoonScenario } from './scenario.ts';
import { STORY, DEMO_READINGS, DEMO_VARIANTS } from './story.ts';

export const MONSOON_SYSTEM: SystemRecord = {
  scenario: monsoonScenario,
  topic: 'operations',
  mechanism: { view: 'log', hosts: ['bkc', 'andheri'] },
  variants: DEMO_VARIANTS,
  readings: { ...READINGS, ...SCOREBOARD_READINGS, ...DEMO_READINGS },
  claims: EXPECTED_RESULTS,
  ...PAGE_CONTROLS,
  ...STORY,
};
