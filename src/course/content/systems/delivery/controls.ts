import { ideallyZeroColumn, mustBeZeroColumn } from '../../../../engine/systems/controls.ts';
import type { SystemControls } from '../../../../engine/systems/controls.ts';
import { RIDER_TRACK, sendIntervalSettings } from './scenario.ts';

export const PAGE_CONTROLS: SystemControls = {
  choices: ['clock', 'logical', 'sequence', 'majority'],
  sliders: [
    {
      id: 'interval',
      ordered: true,
      steps: [5, 10, 20, 60].map((seconds) => ({
        id: `every-${seconds}`,
        settings: sendIntervalSettings(RIDER_TRACK.client, seconds),
      })),
    },
  ],
  scoreboard: [
    { reading: 'worst', related: ['median'] },
    mustBeZeroColumn('back', 'standstill'),
    ideallyZeroColumn('refused'),
  ],
};
