import { mustBeZero, toggle } from '../controls.ts';
import type { Controls } from '../controls.ts';
import { SETTLED } from './claims.ts';
import { CUT_MUMBAI, KEY } from './scenario.ts';

const STRATEGIES = ['plain', 'room', 'split', 'later'];

export const CONTROLS: Controls = {
  choices: STRATEGIES,
  sliders: [toggle('cut', CUT_MUMBAI)],
  views: [{ service: 'train', key: KEY, amounts: [1] }],
  scoreboard: [
    { reading: 'confirmed', related: ['sold-out', 'empty'] },
    mustBeZero('sold-twice'),
    { reading: 'retried' },
    { reading: 'last-answer', related: ['last-berth'] },
  ],
  grid: {
    rows: STRATEGIES,
    columns: ['whole', 'cut'],
    cell: ['confirmed', 'sold-twice', 'retried', 'mumbai-answered'],
    at: SETTLED,
  },
};
