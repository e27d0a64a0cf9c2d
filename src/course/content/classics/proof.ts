/**
 * Shows the proof of theorem 1 in Gilbert and Lynch (2002). During a partition, the replica G2
 * cannot distinguish an execution with a write at G1 from an execution without that write.
 */
import { ms } from '../../../engine/scenario/common.ts';
import type { Scenario } from '../../../engine/scenario/types.ts';
import { LESSON_SEED, interventionAfterMs, cutFibres } from '../../../formats/lesson/builders.ts';
import type { Lesson } from '../../../formats/lesson/types.ts';
import {
  clientOfRegister,
  playbackTiming,
  fibreBetween,
  readFromRegister,
  singleRegisterFields,
  baseScenario,
  writeToRegister,
} from './builders.ts';

const scenario: Scenario = {
  ...baseScenario(
    'proof',
    [
      { id: 'G1', lon: 72.8225, lat: 18.9756 },
      { id: 'G2', lon: 73.02, lat: 19.05 },
    ],
    [fibreBetween('G1', 'G2', 30)],
  ),
  services: { main: { mode: 'ap', hosts: ['G1', 'G2'], ...singleRegisterFields() } },
  clients: [clientOfRegister('writer', 'G1', 20), clientOfRegister('bob', 'G2', 20)],
};

export const capProofLesson: Lesson = {
  version: 1,
  id: 'proof',
  map: false,
  run: { scenario, seed: LESSON_SEED },
  startsAt: ms(1000),
  steps: [
    {
      caption: 'cut',
      mechanism: {
        view: 'sequence',
        from: ms(1000),
        span: ms(170),
        rows: ['writer', 'G1', 'G2', 'bob'],
        without: 'writer',
      },
      interventions: [interventionAfterMs(0, cutFibres(['G1-G2']))],
      ...playbackTiming(20, 1),
    },
    {
      caption: 'write',
      interventions: [interventionAfterMs(5, writeToRegister('writer', 1))],
      ...playbackTiming(65, 3),
      assertions: [
        ['writer.outcome', 'is', 'ok'],
        ['G2.value', 'is', 0],
      ],
    },
    {
      caption: 'read',
      interventions: [interventionAfterMs(15, readFromRegister('bob'))],
      ...playbackTiming(85, 3),
      decisive: true,
      assertions: [
        ['bob.lastRead', 'is', 0],
        ['violations', '>=', 1],
      ],
    },
    { caption: 'theorem' },
  ],
};
