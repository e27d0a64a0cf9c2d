/** Scenes (short scripted runs) that answer common questions about reads in Raft. */
import { SECOND } from '../../../engine/model.ts';
import { NARIMAN_POINT, cables, checks, electionTimers, moves, pays } from './acts.ts';
import { LINEARIZABLE, STALE, is, paid, sees } from './claims.ts';
import { again, step } from './script.ts';
import type { SceneScript } from './script.ts';

export const READ_SCENES = {
  'reads-in-log': {
    service: electionTimers({ bkc: 0.2 }, 0.6),
    shows: ['logs'],
    deeper: 'sunny',
    steps: [
      step(1.3, [checks(1, 'ravi'), pays(1.15, 'asha')], paid('asha'), is('bkc.lastIndex', 2)),
      step(
        1.7,
        [checks(1.35, 'ravi'), checks(1.5, 'asha')],
        sees('ravi', 500),
        sees('asha', 500),
        is('bkc.lastIndex', 2),
      ),
    ],
  },
  'lagging-follower': {
    service: { ...electionTimers({ [NARIMAN_POINT]: 0.2 }, 0.4), 'raft.reads': 'local' },
    settings: { replicas: 3 },
    shows: [],
    deeper: 'match-result',
    steps: [
      step(
        1.125,
        [cables('cut', 0.99, 'andheri'), pays(1, 'asha'), checks(1.1, 'asha')],
        paid('asha'),
        sees('asha', 500),
      ),
      step(
        1.3,
        [cables('heal', 1.13, 'andheri'), moves(1.13, 'asha', 'andheri'), checks(1.135, 'asha')],
        sees('asha', 600),
        STALE,
      ),
      again({ service: { 'raft.session': true } }, sees('asha', 500), LINEARIZABLE),
    ],
  },
  'knows-stale': {
    leader: 'bkc',
    service: { 'raft.reads': 'local', 'raft.maxAge': SECOND, 'raft.whenStale': 'refuse' },
    shows: [],
    deeper: 'boards',
    steps: [
      step(
        2.6,
        [cables('cut', 2, 'andheri'), pays(2.2, 'asha'), checks(2.5, 'ravi')],
        paid('asha'),
        sees('ravi', 600),
        STALE,
      ),
      step(3.5, [checks(3.3, 'ravi')], sees('ravi', null)),
    ],
  },
} as const satisfies Readonly<Record<string, SceneScript>>;
