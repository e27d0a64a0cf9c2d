/**
 * Scenes (short scripted runs) that show why each protocol safeguard, such as PreVote, is needed.
 * Each scene plays first with the safeguard and then without it.
 */
import type { Condition } from '../../../formats/lesson/types.ts';
import { SECOND } from '../../../engine/model.ts';
import type { SafeguardId } from '../../../engine/safeguards/list.ts';
import { HOSTS, cables, cannotHear, checks, crash, pays, restart } from './acts.ts';
import { LOST, STALE, VIOLATED, atLeast, is, leads, paid, sees, unanswered } from './claims.ts';
import { STRANDED_PAYMENT } from './quorums.ts';
import { again, step } from './script.ts';
import type { SceneScript } from './script.ts';

/** A payment that the replica at Andheri misses, because it is cut off at the time. */
export const MISSED_PAYMENT = [
  cables('cut', 2, 'andheri'),
  pays(3, 'asha'),
  cables('heal', 4, 'andheri'),
];

const without = (id: SafeguardId, ...assertions: Condition[]) =>
  again({ off: [id] }, ...assertions);

export const SAFEGUARD_SCENES: Readonly<Record<SafeguardId, SceneScript>> = {
  preVote: {
    leader: 'bkc',
    shows: ['elections', 'defeats'],
    deeper: 'election',
    steps: [
      step(
        2.4,
        [cannotHear(2, 'vashi')],
        leads('bkc'),
        atLeast('vashi.refusedVotes', 3),
        is('vashi.term', 'bkc.term'),
      ),
      // Check BKC's term to show that BKC was deposed, since a leader's term rises only after it
      // steps down. Checking who leads would not work, because on some seeds BKC is elected again.
      without('preVote', atLeast('bkc.term', 3)),
    ],
  },
  checkQuorum: {
    leader: 'bkc',
    shows: ['elections'],
    deeper: 'two-leaders',
    steps: [
      step(4.6, [cannotHear(2, 'bkc'), pays(3.5, 'asha')], is('bkc.leads', false), paid('asha')),
      without('checkQuorum', leads('bkc'), unanswered('asha')),
    ],
  },
  readIndex: {
    leader: 'andheri',
    off: ['checkQuorum'],
    shows: [],
    deeper: 'two-leaders',
    steps: [
      step(
        4.6,
        [cables('cut', 2, 'andheri'), pays(3, 'asha'), checks(3.5, 'ravi')],
        is('leaders', 2),
        paid('asha'),
        sees('ravi', null),
      ),
      without('readIndex', leads('andheri'), sees('ravi', 600), STALE),
    ],
  },
  // BKC is made the leader because it is about equally far from all other replicas. Its last
  // heartbeat therefore resets all their election timers at the same time.
  randomTimeouts: {
    leader: 'bkc',
    shows: ['elections', 'defeats'],
    deeper: 'split-vote',
    steps: [
      step(3.5, [crash(2, 'bkc')], is('leaders', 1)),
      without('randomTimeouts', is('leaders', 0), atLeast('andheri.term', 5)),
    ],
  },
  raisedTimestamps: {
    mode: 'tunable',
    shows: ['stamps'],
    deeper: 'always',
    steps: [
      step(
        3.3,
        [
          { kind: 'skew', at: 1.9 * SECOND, host: 'andheri', offset: 60 * SECOND },
          pays(2, 'ravi'),
          pays(3, 'asha', 200),
        ],
        is('paid', 2),
        is('lost', 0),
        is('andheri.value', 300),
      ),
      without('raisedTimestamps', is('paid', 2), is('lostToClock', 1), is('andheri.value', 500)),
    ],
  },
  readRepair: {
    mode: 'tunable',
    off: ['hintedHandoff', 'antiEntropy'],
    shows: ['repairs'],
    deeper: 'strict-quorum',
    steps: [
      step(
        3.7,
        [
          STRANDED_PAYMENT,
          cables('heal', 2.5, 'andheri'),
          checks(3.2, 'ravi'),
          checks(3.5, 'asha'),
        ],
        sees('ravi', 500),
        sees('asha', 500),
      ),
      without('readRepair', sees('ravi', 500), sees('asha', 600), VIOLATED),
    ],
  },
  hintedHandoff: {
    mode: 'ap',
    off: ['antiEntropy'],
    shows: ['repairs'],
    deeper: 'boards',
    steps: [
      step(5.1, [MISSED_PAYMENT, checks(5, 'ravi')], paid('asha'), sees('ravi', 500)),
      without('hintedHandoff', sees('ravi', 600), STALE),
    ],
  },
  antiEntropy: {
    mode: 'ap',
    off: ['hintedHandoff'],
    shows: ['repairs'],
    deeper: 'boards',
    steps: [
      step(7.1, [MISSED_PAYMENT, checks(7, 'ravi')], paid('asha'), sees('ravi', 500)),
      without('antiEntropy', sees('ravi', 600), STALE),
    ],
  },
  hedgedRequests: {
    mode: 'tunable',
    settings: { hedgedRequests: true },
    shows: ['times'],
    deeper: 'quorum',
    steps: [
      step(3.2, [crash(2, 'worli'), checks(2.1, 'asha')], sees('asha', 600)),
      without('hedgedRequests', sees('asha', null), is('largestSide', 4)),
    ],
  },
  syncBeforeAck: {
    mode: 'tunable',
    shows: [],
    deeper: 'down',
    steps: [
      step(
        3.2,
        [pays(1, 'asha'), crash(1.5, ...HOSTS), restart(2, ...HOSTS), checks(3, 'ravi')],
        paid('asha'),
        sees('ravi', 500),
      ),
      without('syncBeforeAck', paid('asha'), sees('ravi', 600), LOST),
    ],
  },
};
