import type { SystemRecord } from '../../../../engine/systems/system.ts';
import { EXPECTED_RESULTS, READINGS, SCENARIO_VARIANTS } from './claims.ts';
import { PAGE_CONTROLS } from './controls.ts';
import { migrationScenario } from './scenario.ts';
import { STORY, DEMO_READINGS } from './story.ts';

export const MIGRATION_SYSTEM: SystemRecord = {
  scenario: migrationScenario,
  topic: 'operations',
  mechanism: { view: 'log', hosts: ['mumbai', 'hyderabad'] },
  variants: SCENARIO_VARIANTS,
  readings: { ...READINGS, ...DEMO_READINGS },
  claims: EXPECTED_RESULTS,
  ...PAGE_CONTROLS,
  ...STORY,
};
