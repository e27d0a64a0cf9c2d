/** Two short lessons on Raft's leader election, after Ongaro and Ousterhout (2014), section 5.2. */
import { ms } from '../../../engine/scenario/common.ts';
import { LESSON_SEED, interventionAfterMs } from '../../../formats/lesson/builders.ts';
import type { Lesson } from '../../../formats/lesson/types.ts';
import {
  HOSTS_NORTH_TO_SOUTH,
  EXPIRED_ELECTION_TIMER,
  playbackTiming,
  raftInMumbai,
} from './builders.ts';

const votes = (from: number, span: number) =>
  ({
    view: 'sequence',
    by: 'vote',
    from: ms(from),
    span: ms(span),
    rows: HOSTS_NORTH_TO_SOUTH,
  }) as const;

/**
 * A lesson that shows a successful election. The election timeouts are random, so the steps'
 * durations are tuned to this seed.
 */
export const electionLesson: Lesson = {
  version: 1,
  id: 'election',
  run: {
    scenario: raftInMumbai('election', { start: { bkc: EXPIRED_ELECTION_TIMER } }),
    seed: LESSON_SEED,
  },
  startsAt: ms(1000),
  steps: [
    { caption: 'heartbeats', mechanism: votes(1000, 360), ...playbackTiming(100, 3) },
    {
      caption: 'crash',
      interventions: [interventionAfterMs(0, { kind: 'crash', host: 'bkc' })],
      ...playbackTiming(170, 4),
    },
    { caption: 'candidate', ...playbackTiming(33, 3) },
    { caption: 'majority', mechanism: votes(1275, 75), ...playbackTiming(36, 3), decisive: true },
    { caption: 'afterwards' },
  ],
};

export const splitVoteLesson: Lesson = {
  version: 1,
  id: 'split-vote',
  run: {
    scenario: raftInMumbai('split-vote', {
      start: { andheri: EXPIRED_ELECTION_TIMER, worli: EXPIRED_ELECTION_TIMER },
    }),
    seed: LESSON_SEED,
    interventions: [{ kind: 'crash', at: 1, host: 'bkc' }],
  },
  startsAt: 1,
  steps: [
    { caption: 'two', mechanism: votes(0, 100), ...playbackTiming(10, 1.5) },
    { caption: 'split', ...playbackTiming(85, 5), decisive: true },
    { caption: 'again', mechanism: votes(0, 280), ...playbackTiming(150, 5) },
    { caption: 'afterwards' },
  ],
};
