import type { SystemRecord } from '../../../../engine/systems/system.ts';
import { EXPECTED_RESULTS, READINGS, SCENARIO_VARIANTS } from './claims.ts';
import { PAGE_CONTROLS } from './controls.ts';
import { RIDER_TRACK, deliveryScenario } from './scenario.ts';
import { STORY, DEMO_READINGS, DEMO_VARIANTS } from './story.ts';

export const DELIVERY_SYSTEM: SystemRecord = {
  scenario: deliveryScenario,
  topic: 'staleness',
  mechanism: { view: 'values' },
  track: RIDER_TRACK,
  variants: { ...SCENARIO_VARIANTS, ...DEMO_VARIANTS },
  readings: { ...READINGS, ...DEMO_READINGS },
  claims: EXPECTED_RESULTS,
  ...PAGE_CONTROLS,
  ...STORY,
};
