/**
 * Scenes (short scripted runs) about distributed locks. The simulator has no locks, so taking a
 * lock is modelled as paying the wallet's whole balance, which only one client should be able to
 * do.
 */
import { NARIMAN_POINT, cutOrHealFibresAround, secondsToMicros, payAt, promoteAt } from './acts.ts';
import {
  LINEARIZABLE,
  readingIs,
  hostIsLeader,
  lastWriteSucceeded,
  writeHasCopies,
  lastWriteFailedOrUnknown,
} from './claims.ts';
import { replayStep, scriptStep } from './script.ts';
import type { SceneScript } from './script.ts';

const ASHA_LOCKS = [cutOrHealFibresAround('cut', 2, NARIMAN_POINT), payAt(2.2, 'asha', 600)];
const RAVI_LOCKS = payAt(3.7, 'ravi', 600);

export const LOCK_SCENES = {
  'lock-holders': {
    // Model asynchronous replication with a single Raft voter, which commits without the other
    // replicas.
    service: { 'raft.members': [NARIMAN_POINT] },
    leader: NARIMAN_POINT,
    off: ['checkQuorum'],
    settings: { replicas: 3 },
    shows: ['verdict'],
    deeper: 'two-leaders',
    steps: [
      scriptStep(2.4, ASHA_LOCKS, lastWriteSucceeded('asha'), writeHasCopies('asha', 1)),
      scriptStep(
        4,
        [promoteAt('takeover', 2.5, 'andheri'), RAVI_LOCKS],
        hostIsLeader('andheri'),
        lastWriteSucceeded('asha'),
        lastWriteSucceeded('ravi'),
      ),
      replayStep(
        {
          service: { 'raft.members': [NARIMAN_POINT, 'andheri', 'vashi'] },
          interventions: [...ASHA_LOCKS, RAVI_LOCKS],
          until: 4,
        },
        lastWriteFailedOrUnknown('asha'),
        lastWriteSucceeded('ravi'),
        readingIs('leaders', 2),
      ),
      {
        mechanism: { view: 'terms', moments: [secondsToMicros(4)] },
        ...scriptStep(
          4.5,
          [cutOrHealFibresAround('heal', 4.1, NARIMAN_POINT)],
          readingIs('leaders', 1),
          readingIs(`${NARIMAN_POINT}.leads`, false),
          readingIs('paid', 1),
          LINEARIZABLE,
        ),
      },
    ],
  },
} as const satisfies Readonly<Record<string, SceneScript>>;
