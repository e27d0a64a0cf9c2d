import type { SystemRecord } from '../../../../engine/systems/system.ts';
import { EXPECTED_RESULTS, READINGS } from './claims.ts';
import { PAGE_CONTROLS, SCOREBOARD_READINGS } from './controls.ts';
import { EDITS_TYPED_BACKWARDS } from './people.ts';
import { mergingScenario, timelineWithPartition } from './scenario.ts';
import { STORY, DEMO_READINGS, DEMO_VARIANTS } from './story.ts';

export const MERGING_SYSTEM: SystemRecord = {
  scenario: mergingScenario,
  topic: 'conflicts',
  mechanism: { view: 'values' },
  variants: {
    likes: { only: { service: 'likes' } },
    list: { only: { service: 'shared' } },
    backwards: {
      only: { service: 'shared' },
      timeline: timelineWithPartition(EDITS_TYPED_BACKWARDS),
    },
    seats: { only: { service: 'seats' } },
    'one-city': { only: { service: 'seats', site: 'mumbai' } },
    ...DEMO_VARIANTS,
  },
  readings: { ...READINGS, ...DEMO_READINGS, ...SCOREBOARD_READINGS },
  ...PAGE_CONTROLS,
  claims: EXPECTED_RESULTS,
  freePlay: true,
  ...STORY,
};
