/**
 * Shows that a Raft leader that is cut off from the majority still considers itself the leader, but
 * cannot commit anything. After Ongaro and Ousterhout (2014), sections 5.1 and 5.3.
 */
import { ms } from '../../../engine/scenario/common.ts';
import {
  ISLAND,
  SEED,
  at,
  cut,
  heal,
  lessonPayment,
  paid,
} from '../../../formats/lesson/builders.ts';
import type { Lesson } from '../../../formats/lesson/types.ts';
import { TIMES_OUT_FIRST, lasting, raftInMumbai } from './builders.ts';

const scenario = raftInMumbai('two-leaders', {
  start: {
    worli: TIMES_OUT_FIRST,
    // Give BKC the shortest timeout, because the captions name it as the majority's new leader.
    bkc: { timeout: ms(200) },
    andheri: { timeout: ms(300) },
    vashi: { timeout: ms(300) },
  },
});

export const twoLeaders: Lesson = {
  version: 1,
  id: 'two-leaders',
  run: { scenario, seed: SEED },
  startsAt: ms(1000),
  steps: [
    {
      caption: 'cut',
      mechanism: null,
      interventions: [at(0, cut(ISLAND))],
      ...lasting(100, 2),
      figure: { kind: 'leaders', title: 'oneLeader' },
    },
    { caption: 'elected', ...lasting(350, 4), figure: { kind: 'leaders', title: 'twoAtOnce' } },
    {
      caption: 'writes',
      interventions: [at(0, lessonPayment('asha', 400)), at(20, lessonPayment('ravi', 300))],
      ...lasting(250, 5),
      figure: { kind: 'leaders', title: 'oneCommits' },
      decisive: true,
      assertions: [paid('ravi'), ['waiting', 'is', 1]],
    },
    {
      caption: 'replaced',
      interventions: [at(0, heal(ISLAND))],
      ...lasting(500, 5),
      figure: { kind: 'leaders', title: 'repaired' },
      decisive: true,
      assertions: [
        ['asha.outcome', 'in', ['failed', 'unknown']],
        ['lost', 'is', 0],
        ['agree', 'is', true],
      ],
    },
    { caption: 'afterwards', figure: { kind: 'leaders', title: 'repaired' } },
  ],
};
