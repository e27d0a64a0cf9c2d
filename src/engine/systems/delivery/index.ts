import type { SystemRecord } from '../system.ts';
import { CLAIMS, READINGS, VARIANTS } from './claims.ts';
import { CONTROLS } from './controls.ts';
import { TRACK, delivery } from './scenario.ts';
import { STORY } from './story.ts';

export const DELIVERY: SystemRecord = {
  scenario: delivery,
  teaches: 'staleness',
  mechanism: { view: 'values' },
  track: TRACK,
  variants: VARIANTS,
  readings: READINGS,
  claims: CLAIMS,
  ...CONTROLS,
  ...STORY,
};
