import type { SystemRecord } from '../../../../engine/systems/system.ts';
import { EXPECTED_RESULTS, READINGS, SCENARIO_VARIANTS } from './claims.ts';
import { PAGE_CONTROLS } from './controls.ts';
import { adaptiveScenario } from './scenario.ts';
import { LOAD_VIEW, STORY, DEMO_READINGS } from './story.ts';

export const ADAPTIVE_SYSTEM: SystemRecord = {
  scenario: adaptiveScenario,
  topic: 'operations',
  mechanism: LOAD_VIEW,
  variants: SCENARIO_VARIANTS,
  readings: { ...READINGS, ...DEMO_READINGS },
  claims: EXPECTED_RESULTS,
  ...PAGE_CONTROLS,
  ...STORY,
};
