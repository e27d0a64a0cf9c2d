/**
 * Scenes (short scripted runs) that answer common questions about when a leader is replaced, and
 * what clients see during the election.
 */
import {
  SOUTH_HOSTS,
  blockMessagesBetween,
  cutOrHealFibresAround,
  crashAt,
  fixedElectionTimeouts,
  secondsToMicros,
  payAt,
  promoteAt,
  slowDownDiskAt,
} from './acts.ts';
import {
  readingAtLeast,
  readingAtMost,
  writeHasCopies,
  readingIs,
  hostIsLeader,
  lastWriteSucceeded,
  lastWriteFailedOrUnknown,
} from './claims.ts';
import { replayStep, mapOnlyStep, scriptStep } from './script.ts';
import type { SceneScript } from './script.ts';

const SLOW_LEADER = {
  ...fixedElectionTimeouts({ bkc: 0.2, andheri: 0.3 }, 0.6),
  'raft.diskStallsLeader': true,
};
/**
 * Returns election timeouts that make the replica BKC the first leader. If BKC fails, the replica
 * Andheri times out first. `least` is Andheri's timeout, in seconds.
 */
const timeouts = (least: number) => ({
  ...fixedElectionTimeouts({ andheri: least }, 2 * least),
  'raft.start.bkc.elapsed': secondsToMicros(2 * least),
});

export const ELECTION_SCENES = {
  'during-election': {
    leader: 'bkc',
    shows: ['elections', 'times'],
    deeper: 'election',
    steps: [
      mapOnlyStep(
        2.15,
        [crashAt(2, 'bkc'), payAt(2.02, 'asha')],
        readingIs('leaders', 0),
        readingIs('paid', 0),
      ),
      scriptStep(
        3.3,
        [payAt(3.1, 'ravi')],
        lastWriteFailedOrUnknown('asha'),
        lastWriteSucceeded('ravi'),
        readingAtLeast('electedAfterMs', 150),
        readingAtMost('electedAfterMs', 1000),
      ),
    ],
  },
  'election-timeout': {
    service: timeouts(0.2),
    shows: ['elections', 'defeats', 'times'],
    deeper: 'election',
    steps: [
      scriptStep(
        3,
        [crashAt(2, 'bkc')],
        readingIs('leaders', 1),
        readingAtMost('electedAfterMs', 600),
      ),
      replayStep(
        { service: timeouts(2), until: 4.5 },
        readingIs('leaders', 1),
        readingAtLeast('electedAfterMs', 1900),
      ),
      replayStep(
        { service: timeouts(0.01), interventions: [] },
        readingIs('leaders', 0),
        readingAtLeast('andheri.term', 10),
      ),
    ],
  },
  'leader-transfer': {
    leader: 'vashi',
    shows: ['elections', 'times'],
    deeper: 'election',
    steps: [
      scriptStep(
        3.2,
        [crashAt(2, 'vashi'), payAt(2.1, 'asha')],
        lastWriteFailedOrUnknown('asha'),
        readingAtLeast('electedAfterMs', 150),
      ),
      replayStep(
        { interventions: [promoteAt('transfer', 2, 'bkc'), payAt(2.1, 'asha')] },
        hostIsLeader('bkc'),
        lastWriteSucceeded('asha'),
        readingAtMost('electedAfterMs', 140),
      ),
    ],
  },
  'slow-disk': {
    service: SLOW_LEADER,
    shows: ['elections'],
    deeper: 'down',
    steps: [
      mapOnlyStep(
        1.3,
        [slowDownDiskAt(1, 'bkc', 2), payAt(1.1, 'asha')],
        hostIsLeader('bkc'),
        readingIs('largestSide', 5),
      ),
      scriptStep(1.8, [], hostIsLeader('andheri'), readingIs('largestSide', 5)),
    ],
  },
  'crashed-or-slow': {
    service: fixedElectionTimeouts({ bkc: 0.2, andheri: 0.3 }, 0.6),
    shows: ['elections', 'times'],
    deeper: 'down',
    steps: [
      scriptStep(1.6, [crashAt(1, 'bkc')], hostIsLeader('andheri'), readingIs('bkc.value', null)),
      replayStep(
        { interventions: [cutOrHealFibresAround('cut', 1, 'bkc')] },
        hostIsLeader('andheri'),
        readingIs('bkc.value', 600),
      ),
    ],
  },
  'partial-partition': {
    leader: 'bkc',
    shows: ['elections', 'defeats'],
    deeper: 'two-leaders',
    steps: [
      scriptStep(
        2.7,
        [blockMessagesBetween(2, 'bkc', ...SOUTH_HOSTS)],
        hostIsLeader('bkc'),
        readingAtLeast('worli.refusedVotes', 2),
      ),
      scriptStep(
        2.9,
        [payAt(2.75, 'ravi')],
        hostIsLeader('bkc'),
        lastWriteSucceeded('ravi'),
        writeHasCopies('ravi', 3),
      ),
    ],
  },
} as const satisfies Readonly<Record<string, SceneScript>>;
