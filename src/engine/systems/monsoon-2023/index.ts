import type { SystemRecord } from '../system.ts';
import { CLAIMS, READINGS } from './claims.ts';
import { CONTROLS, SCOREBOARD_READINGS } from './controls.ts';
import { monsoon } from './scenario.ts';
import { STORY, STORY_READINGS } from './story.ts';

export const MONSOON: SystemRecord = {
  scenario: monsoon,
  teaches: 'operations',
  mechanism: { view: 'log', hosts: ['bkc', 'andheri'] },
  variants: {},
  readings: { ...READINGS, ...SCOREBOARD_READINGS, ...STORY_READINGS },
  claims: CLAIMS,
  ...CONTROLS,
  ...STORY,
};
