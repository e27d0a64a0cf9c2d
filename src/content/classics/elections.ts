/** Ongaro and Ousterhout (2014), section 5.2. */
import { ms } from '../../engine/scenario/common.ts';
import { SEED, at } from '../lessons/builders.ts';
import type { Lesson } from '../../engine/lesson/types.ts';
import { NORTH_TO_SOUTH, TIMES_OUT_FIRST, lasting, raftInMumbai } from './builders.ts';

const votes = (from: number, span: number) =>
  ({ view: 'sequence', by: 'vote', from: ms(from), span: ms(span), rows: NORTH_TO_SOUTH }) as const;

/** The timeouts are drawn at random, so the steps' lengths fit this seed. */
export const election: Lesson = {
  version: 1,
  id: 'election',
  run: { scenario: raftInMumbai('election', { start: { bkc: TIMES_OUT_FIRST } }), seed: SEED },
  starts: ms(1000),
  steps: [
    { say: 'heartbeats', mechanism: votes(1000, 360), ...lasting(100, 3) },
    { say: 'crash', acts: [at(0, { kind: 'crash', host: 'bkc' })], ...lasting(170, 4) },
    { say: 'candidate', ...lasting(33, 3) },
    { say: 'majority', mechanism: votes(1275, 75), ...lasting(36, 3), decisive: true },
    { say: 'afterwards' },
  ],
};

export const splitVote: Lesson = {
  version: 1,
  id: 'split-vote',
  run: {
    scenario: raftInMumbai('split-vote', {
      start: { andheri: TIMES_OUT_FIRST, worli: TIMES_OUT_FIRST },
    }),
    seed: SEED,
    interventions: [{ kind: 'crash', at: 1, host: 'bkc' }],
  },
  starts: 1,
  steps: [
    { say: 'two', mechanism: votes(0, 100), ...lasting(10, 1.5) },
    { say: 'split', ...lasting(85, 5), decisive: true },
    { say: 'again', mechanism: votes(0, 280), ...lasting(150, 5) },
    { say: 'afterwards' },
  ],
};
