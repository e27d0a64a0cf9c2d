/**
 * Scenes (short scripted runs) that show why each protocol safeguard, such as PreVote, is needed.
 * Each scene plays first with the safeguard and then without it.
 */
import type { ReadingCondition } from '../../../formats/lesson/types.ts';
import { SECOND } from '../../../engine/model.ts';
import type { SafeguardId } from '../../../engine/safeguards/list.ts';
import {
  HOSTS,
  cutOrHealFibresAround,
  blockMessagesTo,
  readBalanceAt,
  crashAt,
  payAt,
  restartAt,
} from './acts.ts';
import {
  HAS_LOST_WRITE,
  HAS_STALE_READ,
  NOT_LINEARIZABLE,
  readingAtLeast,
  readingIs,
  hostIsLeader,
  lastWriteSucceeded,
  lastReadIs,
  lastWriteFailedOrUnknown,
} from './claims.ts';
import { PAYMENT_ON_ONE_REPLICA } from './quorums.ts';
import { replayStep, scriptStep } from './script.ts';
import type { SceneScript } from './script.ts';

/** A payment that the replica at Andheri misses, because it is cut off at the time. */
export const PAYMENT_MISSED_BY_REPLICA = [
  cutOrHealFibresAround('cut', 2, 'andheri'),
  payAt(3, 'asha'),
  cutOrHealFibresAround('heal', 4, 'andheri'),
];

const without = (id: SafeguardId, ...assertions: ReadingCondition[]) =>
  replayStep({ off: [id] }, ...assertions);

export const SAFEGUARD_SCENES: Readonly<Record<SafeguardId, SceneScript>> = {
  preVote: {
    leader: 'bkc',
    shows: ['elections', 'defeats'],
    deeper: 'election',
    steps: [
      scriptStep(
        2.4,
        [blockMessagesTo(2, 'vashi')],
        hostIsLeader('bkc'),
        readingAtLeast('vashi.refusedVotes', 3),
        readingIs('vashi.term', 'bkc.term'),
      ),
      // Show that the leader BKC was deposed by checking that its term has risen. A leader's term
      // rises only after it steps down. Checking who leads would not work, because on some seeds
      // BKC is elected again.
      without('preVote', readingAtLeast('bkc.term', 3)),
    ],
  },
  checkQuorum: {
    leader: 'bkc',
    shows: ['elections'],
    deeper: 'two-leaders',
    steps: [
      scriptStep(
        4.6,
        [blockMessagesTo(2, 'bkc'), payAt(3.5, 'asha')],
        readingIs('bkc.leads', false),
        lastWriteSucceeded('asha'),
      ),
      without('checkQuorum', hostIsLeader('bkc'), lastWriteFailedOrUnknown('asha')),
    ],
  },
  readIndex: {
    leader: 'andheri',
    off: ['checkQuorum'],
    shows: [],
    deeper: 'two-leaders',
    steps: [
      scriptStep(
        4.6,
        [cutOrHealFibresAround('cut', 2, 'andheri'), payAt(3, 'asha'), readBalanceAt(3.5, 'ravi')],
        readingIs('leaders', 2),
        lastWriteSucceeded('asha'),
        lastReadIs('ravi', null),
      ),
      without('readIndex', hostIsLeader('andheri'), lastReadIs('ravi', 600), HAS_STALE_READ),
    ],
  },
  // Make BKC the leader, because it is about equally far from all other replicas. Its last
  // heartbeat then resets all their election timers at the same time. Without random timeouts, they
  // all become candidates together and split the vote.
  randomTimeouts: {
    leader: 'bkc',
    shows: ['elections', 'defeats'],
    deeper: 'split-vote',
    steps: [
      scriptStep(3.5, [crashAt(2, 'bkc')], readingIs('leaders', 1)),
      without('randomTimeouts', readingIs('leaders', 0), readingAtLeast('andheri.term', 5)),
    ],
  },
  raisedTimestamps: {
    mode: 'tunable',
    shows: ['stamps'],
    deeper: 'always',
    steps: [
      scriptStep(
        3.3,
        [
          { kind: 'skew', at: 1.9 * SECOND, host: 'andheri', offset: 60 * SECOND },
          payAt(2, 'ravi'),
          payAt(3, 'asha', 200),
        ],
        readingIs('paid', 2),
        readingIs('lost', 0),
        readingIs('andheri.value', 300),
      ),
      without(
        'raisedTimestamps',
        readingIs('paid', 2),
        readingIs('lostToClock', 1),
        readingIs('andheri.value', 500),
      ),
    ],
  },
  readRepair: {
    mode: 'tunable',
    off: ['hintedHandoff', 'antiEntropy'],
    shows: ['repairs'],
    deeper: 'strict-quorum',
    steps: [
      scriptStep(
        3.7,
        [
          PAYMENT_ON_ONE_REPLICA,
          cutOrHealFibresAround('heal', 2.5, 'andheri'),
          readBalanceAt(3.2, 'ravi'),
          readBalanceAt(3.5, 'asha'),
        ],
        lastReadIs('ravi', 500),
        lastReadIs('asha', 500),
      ),
      without('readRepair', lastReadIs('ravi', 500), lastReadIs('asha', 600), NOT_LINEARIZABLE),
    ],
  },
  hintedHandoff: {
    mode: 'ap',
    off: ['antiEntropy'],
    shows: ['repairs'],
    deeper: 'boards',
    steps: [
      scriptStep(
        5.1,
        [PAYMENT_MISSED_BY_REPLICA, readBalanceAt(5, 'ravi')],
        lastWriteSucceeded('asha'),
        lastReadIs('ravi', 500),
      ),
      without('hintedHandoff', lastReadIs('ravi', 600), HAS_STALE_READ),
    ],
  },
  antiEntropy: {
    mode: 'ap',
    off: ['hintedHandoff'],
    shows: ['repairs'],
    deeper: 'boards',
    steps: [
      scriptStep(
        7.1,
        [PAYMENT_MISSED_BY_REPLICA, readBalanceAt(7, 'ravi')],
        lastWriteSucceeded('asha'),
        lastReadIs('ravi', 500),
      ),
      without('antiEntropy', lastReadIs('ravi', 600), HAS_STALE_READ),
    ],
  },
  hedgedRequests: {
    mode: 'tunable',
    settings: { hedgedRequests: true },
    shows: ['times'],
    deeper: 'quorum',
    steps: [
      scriptStep(3.2, [crashAt(2, 'worli'), readBalanceAt(2.1, 'asha')], lastReadIs('asha', 600)),
      without('hedgedRequests', lastReadIs('asha', null), readingIs('largestSide', 4)),
    ],
  },
  syncBeforeAck: {
    mode: 'tunable',
    shows: [],
    deeper: 'down',
    steps: [
      scriptStep(
        3.2,
        [
          payAt(1, 'asha'),
          crashAt(1.5, ...HOSTS),
          restartAt(2, ...HOSTS),
          readBalanceAt(3, 'ravi'),
        ],
        lastWriteSucceeded('asha'),
        lastReadIs('ravi', 500),
      ),
      without('syncBeforeAck', lastWriteSucceeded('asha'), lastReadIs('ravi', 600), HAS_LOST_WRITE),
    ],
  },
};
