import type { SystemRecord } from '../../../../engine/systems/system.ts';
import { EXPECTED_RESULTS, READINGS, SCENARIO_VARIANTS } from './claims.ts';
import { PAGE_CONTROLS } from './controls.ts';
import { cassandraIndiaScenario } from './scenario.ts';
import { WRITE_ORDER_VIEW, STORY, DEMO_READINGS } from './story.ts';

export const CASSANDRA_INDIA_SYSTEM: SystemRecord = {
  scenario: cassandraIndiaScenario,
  topic: 'conflicts',
  mechanism: WRITE_ORDER_VIEW,
  variants: SCENARIO_VARIANTS,
  readings: { ...READINGS, ...DEMO_READINGS },
  claims: EXPECTED_RESULTS,
  ...PAGE_CONTROLS,
  ...STORY,
};
