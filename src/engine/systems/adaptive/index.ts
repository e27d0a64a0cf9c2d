import type { SystemRecord } from '../system.ts';
import { CLAIMS, READINGS, VARIANTS } from './claims.ts';
import { CONTROLS } from './controls.ts';
import { adaptive } from './scenario.ts';
import { STORY, STORY_READINGS } from './story.ts';

export const ADAPTIVE: SystemRecord = {
  scenario: adaptive,
  teaches: 'operations',
  mechanism: { view: 'queue' },
  variants: VARIANTS,
  readings: { ...READINGS, ...STORY_READINGS },
  claims: CLAIMS,
  ...CONTROLS,
  ...STORY,
};
