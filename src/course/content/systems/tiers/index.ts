import { ideallyZeroColumn, onOffSlider } from '../../../../engine/systems/controls.ts';
import type { SystemRecord } from '../../../../engine/systems/system.ts';
import { EXPECTED_RESULTS, READINGS, SCENARIO_VARIANTS } from './claims.ts';
import { PRICE_KEY, MONSOON_SETTINGS, PRICES_SERVICE, tiersScenario } from './scenario.ts';
import { WRITE_SPREAD_VIEW, STORY, DEMO_READINGS } from './story.ts';

export const NETWORK_TIERS_SYSTEM: SystemRecord = {
  scenario: tiersScenario,
  topic: 'partitions',
  mechanism: WRITE_SPREAD_VIEW,
  variants: SCENARIO_VARIANTS,
  readings: { ...READINGS, ...DEMO_READINGS },
  claims: EXPECTED_RESULTS,
  choices: ['quorum', 'one', 'by-tier', 'five'],
  sliders: [onOffSlider('monsoon', MONSOON_SETTINGS)],
  views: [{ service: PRICES_SERVICE, key: PRICE_KEY, amounts: [1800, 2400] }],
  scoreboard: [
    { reading: 'village-wait', related: ['metro-wait'] },
    ideallyZeroColumn('unanswered'),
    ideallyZeroColumn('stale'),
  ],
  ...STORY,
};
