/** Scenes (short scripted runs) that answer common questions about reads in Raft. */
import { SECOND } from '../../../engine/model.ts';
import {
  NARIMAN_POINT,
  cutOrHealFibresAround,
  readBalanceAt,
  fixedElectionTimeouts,
  moveClientAt,
  payAt,
} from './acts.ts';
import {
  LINEARIZABLE,
  HAS_STALE_READ,
  readingIs,
  lastWriteSucceeded,
  lastReadIs,
} from './claims.ts';
import { replayStep, scriptStep } from './script.ts';
import type { SceneScript } from './script.ts';

export const READ_SCENES = {
  'reads-in-log': {
    service: fixedElectionTimeouts({ bkc: 0.2 }, 0.6),
    shows: ['logs'],
    deeper: 'sunny',
    steps: [
      scriptStep(
        1.3,
        [readBalanceAt(1, 'ravi'), payAt(1.15, 'asha')],
        lastWriteSucceeded('asha'),
        readingIs('bkc.lastIndex', 2),
      ),
      scriptStep(
        1.7,
        [readBalanceAt(1.35, 'ravi'), readBalanceAt(1.5, 'asha')],
        lastReadIs('ravi', 500),
        lastReadIs('asha', 500),
        readingIs('bkc.lastIndex', 2),
      ),
    ],
  },
  'lagging-follower': {
    service: { ...fixedElectionTimeouts({ [NARIMAN_POINT]: 0.2 }, 0.4), 'raft.reads': 'local' },
    settings: { replicas: 3 },
    shows: [],
    deeper: 'match-result',
    steps: [
      scriptStep(
        1.125,
        [
          cutOrHealFibresAround('cut', 0.99, 'andheri'),
          payAt(1, 'asha'),
          readBalanceAt(1.1, 'asha'),
        ],
        lastWriteSucceeded('asha'),
        lastReadIs('asha', 500),
      ),
      scriptStep(
        1.3,
        [
          cutOrHealFibresAround('heal', 1.13, 'andheri'),
          moveClientAt(1.13, 'asha', 'andheri'),
          readBalanceAt(1.135, 'asha'),
        ],
        lastReadIs('asha', 600),
        HAS_STALE_READ,
      ),
      replayStep({ service: { 'raft.session': true } }, lastReadIs('asha', 500), LINEARIZABLE),
    ],
  },
  'knows-stale': {
    leader: 'bkc',
    service: { 'raft.reads': 'local', 'raft.maxAge': SECOND, 'raft.whenStale': 'refuse' },
    shows: [],
    deeper: 'boards',
    steps: [
      scriptStep(
        2.6,
        [
          cutOrHealFibresAround('cut', 2, 'andheri'),
          payAt(2.2, 'asha'),
          readBalanceAt(2.5, 'ravi'),
        ],
        lastWriteSucceeded('asha'),
        lastReadIs('ravi', 600),
        HAS_STALE_READ,
      ),
      scriptStep(3.5, [readBalanceAt(3.3, 'ravi')], lastReadIs('ravi', null)),
    ],
  },
} as const satisfies Readonly<Record<string, SceneScript>>;
