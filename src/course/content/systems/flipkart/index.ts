import type { SystemRecord } from '../../../../engine/systems/system.ts';
import { EXPECTED_RESULTS, READINGS, SCENARIO_VARIANTS } from './claims.ts';
import { PAGE_CONTROLS } from './controls.ts';
import { CASH_ON_DELIVERY_SETTINGS, flipkartScenario } from './scenario.ts';
import { STORY, DEMO_READINGS } from './story.ts';

export const FLIPKART_SYSTEM: SystemRecord = {
  scenario: flipkartScenario,
  topic: 'transactions',
  mechanism: { view: 'lanes' },
  variants: { ...SCENARIO_VARIANTS, cash: { settings: CASH_ON_DELIVERY_SETTINGS, timeline: [] } },
  readings: { ...READINGS, ...DEMO_READINGS },
  claims: EXPECTED_RESULTS,
  freePlay: true,
  ...PAGE_CONTROLS,
  ...STORY,
};
