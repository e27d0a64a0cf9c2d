import { SECOND } from '../../../../engine/model.ts';
import { ideallyZeroColumn, mustBeZeroColumn } from '../../../../engine/systems/controls.ts';
import type { SystemControls } from '../../../../engine/systems/controls.ts';
import {
  COPY_DURATION,
  MIGRATION_START,
  SLOW_HOST_SETTINGS,
  TIME_UNTIL_ROLLBACK,
} from './scenario.ts';

const STRATEGIES = ['log-shipping', 'dual-writes', 'stop-and-copy', 'in-place'];

export const PAGE_CONTROLS: SystemControls = {
  choices: STRATEGIES,
  sliders: [
    {
      id: 'machines',
      steps: [
        { id: 'fast', settings: [] },
        { id: 'slow', settings: SLOW_HOST_SETTINGS },
      ],
    },
  ],
  scoreboard: [
    mustBeZeroColumn('lost'),
    { ...ideallyZeroColumn('unanswered'), related: ['outage'] },
    { reading: 'median', related: ['median-before'] },
  ],
  grid: {
    rows: STRATEGIES,
    columns: ['calm', 'cut-before'],
    cell: ['lost', 'unanswered'],
    at: MIGRATION_START + COPY_DURATION + TIME_UNTIL_ROLLBACK + 2 * SECOND,
  },
};
