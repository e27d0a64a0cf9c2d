/**
 * Scenes (short scripted runs) about distributed locks. The simulator has no locks, so taking a
 * lock is modelled as paying the wallet's whole balance, which only one client should be able to
 * do.
 */
import { NARIMAN_POINT, cables, micros, pays, promotes } from './acts.ts';
import { LINEARIZABLE, is, leads, paid, storedAt, unanswered } from './claims.ts';
import { again, step } from './script.ts';
import type { SceneScript } from './script.ts';

const ASHA_LOCKS = [cables('cut', 2, NARIMAN_POINT), pays(2.2, 'asha', 600)];
const RAVI_LOCKS = pays(3.7, 'ravi', 600);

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
      step(2.4, ASHA_LOCKS, paid('asha'), storedAt('asha', 1)),
      step(
        4,
        [promotes('takeover', 2.5, 'andheri'), RAVI_LOCKS],
        leads('andheri'),
        paid('asha'),
        paid('ravi'),
      ),
      again(
        {
          service: { 'raft.members': [NARIMAN_POINT, 'andheri', 'vashi'] },
          interventions: [...ASHA_LOCKS, RAVI_LOCKS],
          until: 4,
        },
        unanswered('asha'),
        paid('ravi'),
        is('leaders', 2),
      ),
      {
        mechanism: { view: 'terms', moments: [micros(4)] },
        ...step(
          4.5,
          [cables('heal', 4.1, NARIMAN_POINT)],
          is('leaders', 1),
          is(`${NARIMAN_POINT}.leads`, false),
          is('paid', 1),
          LINEARIZABLE,
        ),
      },
    ],
  },
} as const satisfies Readonly<Record<string, SceneScript>>;
