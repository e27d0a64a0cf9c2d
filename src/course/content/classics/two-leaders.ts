/**
 * Shows that a Raft leader that is cut off from the majority still considers itself the leader, but
 * cannot commit anything. After Ongaro and Ousterhout (2014), sections 5.1 and 5.3.
 */
import { ms } from '../../../engine/scenario/common.ts';
import {
  ISLAND_FIBRES,
  LESSON_SEED,
  interventionAfterMs,
  cutFibres,
  healFibres,
  lessonPayment,
  lastWriteSucceeded,
} from '../../../formats/lesson/builders.ts';
import type { Lesson } from '../../../formats/lesson/types.ts';
import { EXPIRED_ELECTION_TIMER, playbackTiming, raftInMumbai } from './builders.ts';

const scenario = raftInMumbai('two-leaders', {
  start: {
    worli: EXPIRED_ELECTION_TIMER,
    // Give BKC the shortest timeout, because the captions name it as the majority's new leader.
    bkc: { timeout: ms(200) },
    andheri: { timeout: ms(300) },
    vashi: { timeout: ms(300) },
  },
});

export const twoLeadersLesson: Lesson = {
  version: 1,
  id: 'two-leaders',
  run: { scenario, seed: LESSON_SEED },
  startsAt: ms(1000),
  steps: [
    {
      caption: 'cut',
      mechanism: null,
      interventions: [interventionAfterMs(0, cutFibres(ISLAND_FIBRES))],
      ...playbackTiming(100, 2),
      figure: { kind: 'leaders', title: 'oneLeader' },
    },
    {
      caption: 'elected',
      ...playbackTiming(350, 4),
      figure: { kind: 'leaders', title: 'twoAtOnce' },
    },
    {
      caption: 'writes',
      interventions: [
        interventionAfterMs(0, lessonPayment('asha', 400)),
        interventionAfterMs(20, lessonPayment('ravi', 300)),
      ],
      ...playbackTiming(250, 5),
      figure: { kind: 'leaders', title: 'oneCommits' },
      decisive: true,
      assertions: [lastWriteSucceeded('ravi'), ['waiting', 'is', 1]],
    },
    {
      caption: 'replaced',
      interventions: [interventionAfterMs(0, healFibres(ISLAND_FIBRES))],
      ...playbackTiming(500, 5),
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
