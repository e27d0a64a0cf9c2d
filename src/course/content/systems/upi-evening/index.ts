import { oneWayBlockIntervention } from '../../../../engine/scenario/one-way.ts';
import type { SystemRecord } from '../../../../engine/systems/system.ts';
import { LOST_REPLIES_PARTITION } from '../upi/scenario.ts';
import { EXPECTED_RESULTS, READINGS } from './claims.ts';
import { PAGE_CONTROLS, SCOREBOARD_READINGS } from './controls.ts';
import { PARTITION_PERIOD, upiEveningScenario } from './scenario.ts';
import { LOAD_VIEW, STORY, DEMO_READINGS } from './story.ts';

const { pairs } = oneWayBlockIntervention(upiEveningScenario, LOST_REPLIES_PARTITION);

export const UPI_EVENING_SYSTEM: SystemRecord = {
  scenario: upiEveningScenario,
  topic: 'overload',
  mechanism: LOAD_VIEW,
  variants: {
    whole: { timeline: [] },
    'answers-lost': {
      timeline: [
        { kind: 'block', at: PARTITION_PERIOD.from, pairs },
        { kind: 'unblock', at: PARTITION_PERIOD.to, pairs },
      ],
    },
  },
  readings: { ...READINGS, ...DEMO_READINGS, ...SCOREBOARD_READINGS },
  ...PAGE_CONTROLS,
  claims: EXPECTED_RESULTS,
  ...STORY,
};
