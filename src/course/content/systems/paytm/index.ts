import type { SystemRecord } from '../../../../engine/systems/system.ts';
import { EXPECTED_RESULTS, READINGS } from './claims.ts';
import { PAGE_CONTROLS, SCOREBOARD_READINGS } from './controls.ts';
import { paytmScenario } from './scenario.ts';
import { STORY, DEMO_READINGS, DEMO_VARIANTS } from './story.ts';

export const PAYTM_SYSTEM: SystemRecord = {
  scenario: paytmScenario,
  topic: 'conflicts',
  mechanism: { view: 'values' },
  // Runs only the wallet service, since wallet settings do not affect cards or bank transfers.
  variants: { wallet: { only: { service: 'wallet' } }, ...DEMO_VARIANTS },
  readings: { ...READINGS, ...DEMO_READINGS, ...SCOREBOARD_READINGS },
  ...PAGE_CONTROLS,
  claims: EXPECTED_RESULTS,
  freePlay: true,
  ...STORY,
};
