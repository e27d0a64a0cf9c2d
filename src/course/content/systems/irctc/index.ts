import type { SystemRecord } from '../../../../engine/systems/system.ts';
import { EXPECTED_RESULTS, READINGS, SCENARIO_VARIANTS } from './claims.ts';
import { PAGE_CONTROLS } from './controls.ts';
import { irctcScenario } from './scenario.ts';
import { STORY, DEMO_READINGS } from './story.ts';

export const IRCTC_SYSTEM: SystemRecord = {
  scenario: irctcScenario,
  topic: 'overload',
  mechanism: { view: 'queue', service: '*', operation: 'write' },
  variants: SCENARIO_VARIANTS,
  readings: { ...READINGS, ...DEMO_READINGS },
  claims: EXPECTED_RESULTS,
  ...PAGE_CONTROLS,
  ...STORY,
};
