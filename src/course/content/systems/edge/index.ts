import type { SystemRecord } from '../../../../engine/systems/system.ts';
import { EXPECTED_RESULTS, READINGS, SCENARIO_VARIANTS } from './claims.ts';
import { PAGE_CONTROLS } from './controls.ts';
import { edgeScenario } from './scenario.ts';
import { STORY, DEMO_READINGS, DEMO_VARIANTS } from './story.ts';

export const EDGE_SYSTEM: SystemRecord = {
  scenario: edgeScenario,
  topic: 'staleness',
  mechanism: {
    view: 'lanes',
    service: '*',
    lanes: [
      { id: 'pay', client: 'pay-1' },
      { id: 'exact', client: 'exact-near-1' },
      { id: 'bounded', client: 'bounded-near-1' },
      { id: 'page', client: 'page-1' },
      { id: 'like', client: 'like-1' },
    ],
  },
  variants: { ...SCENARIO_VARIANTS, ...DEMO_VARIANTS },
  readings: { ...READINGS, ...DEMO_READINGS },
  claims: EXPECTED_RESULTS,
  ...PAGE_CONTROLS,
  ...STORY,
};
