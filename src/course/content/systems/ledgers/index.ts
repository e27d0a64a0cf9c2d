import type { SystemRecord } from '../../../../engine/systems/system.ts';
import { EXPECTED_RESULTS, READINGS, SCENARIO_VARIANTS } from './claims.ts';
import { PAGE_CONTROLS } from './controls.ts';
import { ledgersScenario } from './scenario.ts';
import { STORY, DEMO_READINGS, DEMO_VARIANTS } from './story.ts';

export const LEDGERS_SYSTEM: SystemRecord = {
  scenario: ledgersScenario,
  topic: 'partitions',
  mechanism: { view: 'log', large: true, hosts: ['delhi-1', 'mumbai-1', 'bengaluru-1'] },
  variants: { ...SCENARIO_VARIANTS, ...DEMO_VARIANTS },
  readings: { ...READINGS, ...DEMO_READINGS },
  claims: EXPECTED_RESULTS,
  ...PAGE_CONTROLS,
  ...STORY,
};
