import type { SystemRecord } from '../system.ts';
import { CLAIMS, READINGS } from './claims.ts';
import { CONTROLS, SCOREBOARD_READINGS } from './controls.ts';
import { paytm } from './scenario.ts';
import { STORY, STORY_READINGS } from './story.ts';

export const PAYTM: SystemRecord = {
  scenario: paytm,
  teaches: 'conflicts',
  // This variant runs only the wallet service, since its settings do not affect cards or bank transfers.
  variants: { wallet: { only: { service: 'wallet' } } },
  readings: { ...READINGS, ...STORY_READINGS, ...SCOREBOARD_READINGS },
  ...CONTROLS,
  claims: CLAIMS,
  preview: { variant: 'wallet', strategy: 'later-wins' },
  freePlay: true,
  ...STORY,
};
