import { ms } from '../../../../engine/scenario/common.ts';
import {
  ideallyZeroColumn,
  mustBeZeroColumn,
  onOffSlider,
} from '../../../../engine/systems/controls.ts';
import type { SystemControls } from '../../../../engine/systems/controls.ts';
import { ASHA_POSTS_LOCATION, WITHDRAW_ROUTES_SETTINGS } from './scenario.ts';

const choices = ['eventual', 'session', 'majority'];

export const PAGE_CONTROLS: SystemControls = {
  choices,
  sliders: [onOffSlider('routes', WITHDRAW_ROUTES_SETTINGS)],
  views: [{ ...ASHA_POSTS_LOCATION, amounts: [1] }],
  scoreboard: [
    mustBeZeroColumn('missing', 'stalest'),
    ideallyZeroColumn('own-refused'),
    { reading: 'answered-now', related: ['unanswered', 'withdrawn'] },
  ],
  grid: {
    rows: choices,
    columns: ['calm', 'mumbai-off', 'october-2021', 'routes-stay'],
    cell: ['missing', 'cut-answered'],
    at: ms(60_000),
  },
};
