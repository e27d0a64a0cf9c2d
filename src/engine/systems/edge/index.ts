import type { SystemRecord } from '../system.ts';
import { CLAIMS, READINGS, VARIANTS } from './claims.ts';
import { CONTROLS } from './controls.ts';
import { edge } from './scenario.ts';
import { STORY } from './story.ts';

export const EDGE: SystemRecord = {
  scenario: edge,
  teaches: 'staleness',
  variants: VARIANTS,
  readings: READINGS,
  claims: CLAIMS,
  ...CONTROLS,
  ...STORY,
};
