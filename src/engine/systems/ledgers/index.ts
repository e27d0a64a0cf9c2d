import type { SystemRecord } from '../system.ts';
import { CLAIMS, READINGS, VARIANTS } from './claims.ts';
import { CONTROLS } from './controls.ts';
import { ledgers } from './scenario.ts';
import { STORY, STORY_READINGS } from './story.ts';

export const LEDGERS: SystemRecord = {
  scenario: ledgers,
  teaches: 'partitions',
  mechanism: { view: 'log', hosts: ['delhi-1', 'mumbai-1', 'bengaluru-1'] },
  variants: VARIANTS,
  readings: { ...READINGS, ...STORY_READINGS },
  claims: CLAIMS,
  ...CONTROLS,
  ...STORY,
};
