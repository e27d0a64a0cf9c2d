import type { SystemRecord } from '../../../../engine/systems/system.ts';
import { EXPECTED_RESULTS, READINGS, SCENARIO_VARIANTS } from './claims.ts';
import { PAGE_CONTROLS } from './controls.ts';
import { whatsappScenario } from './scenario.ts';
import { STORY, DEMO_READINGS, DEMO_VARIANTS } from './story.ts';

export const WHATSAPP_SYSTEM: SystemRecord = {
  scenario: whatsappScenario,
  topic: 'staleness',
  mechanism: { view: 'log', key: 'posts-asha', hosts: ['mumbai', 'kolkata', 'guwahati'] },
  variants: { ...SCENARIO_VARIANTS, ...DEMO_VARIANTS },
  readings: { ...READINGS, ...DEMO_READINGS },
  claims: EXPECTED_RESULTS,
  ...PAGE_CONTROLS,
  ...STORY,
};
