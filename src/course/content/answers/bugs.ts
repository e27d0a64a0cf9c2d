/**
 * Scenes (short scripted runs) that demonstrate the protocol bugs that courses commonly teach. Each
 * scene plays first without the bug and then with it. A bug shows only with particular settings or
 * timing, which the playground's defaults do not provide.
 */
import type { ReadingCondition } from '../../../formats/lesson/types.ts';
import { SECOND } from '../../../engine/model.ts';
import { safeguardsToDisableForBug } from '../../../engine/safeguards/scripted-bugs.ts';
import type { TaughtBug } from '../../../engine/safeguards/scripted-bugs.ts';
import {
  HOSTS,
  NARIMAN_POINT,
  SOUTH_HOSTS,
  cutOrHealFibresAround,
  readBalanceAt,
  crashAt,
  cutOrHealCreekCables,
  fixedElectionTimeouts,
  makeAllVotersAt,
  secondsToMicros,
  payAt,
  restartAt,
  slowDownDiskAt,
} from './acts.ts';
import {
  HAS_STALE_READ,
  NOT_LINEARIZABLE,
  writeHasCopies,
  readingIs,
  hostIsLeader,
  lastWriteSucceeded,
  lastReadIs,
  lastWriteFailedOrUnknown,
  writeIsPending,
} from './claims.ts';
import { PAYMENT_MISSED_BY_REPLICA } from './safeguards.ts';
import { replayStep, mapOnlyStep, scriptStep } from './script.ts';
import type { SceneScript } from './script.ts';

const FOLLOWERS = HOSTS.filter((host) => host !== NARIMAN_POINT);

/** Returns a step that replays the scene with `bug` switched on in the service setting `path`. */
const withBug = (path: string, bug: string, ...assertions: ReadingCondition[]) =>
  replayStep({ service: { [path]: bug } }, ...assertions);

export const BUG_SCENES = {
  'vote-not-persisted': {
    service: fixedElectionTimeouts({ [NARIMAN_POINT]: 0.5, vashi: 1.3 }, 4),
    // Switch off PreVote, which would hide the bug. The bug shows only if Vashi becomes a candidate
    // in a term in which BKC has already voted. With PreVote, Vashi would first learn from BKC that
    // this term has begun, and would not become a candidate in it.
    off: safeguardsToDisableForBug('vote-not-persisted'),
    shows: ['elections', 'defeats'],
    deeper: 'election',
    steps: [
      // Crash BKC just after it has sent its vote, before the winner's no-op entry arrives. With
      // that entry, BKC's log would be newer than Vashi's, and BKC would later refuse to vote for
      // Vashi.
      mapOnlyStep(
        0.59,
        [cutOrHealFibresAround('cut', 0.4, 'andheri', 'vashi'), crashAt(0.55, 'bkc')],
        hostIsLeader(NARIMAN_POINT),
      ),
      scriptStep(
        1.4,
        [
          cutOrHealCreekCables('cut', 0.6),
          {
            kind: 'heal',
            at: secondsToMicros(0.6),
            fibres: ['western-line', 'sion-panvel-bridge'],
          },
          restartAt(1, 'bkc'),
        ],
        readingIs('vashi.refusedVotes', 1),
        readingIs('leaders', 1),
      ),
      withBug(
        'raft.bug',
        'vote-not-persisted',
        readingIs('leaders', 2),
        readingIs('vashi.term', 1),
        readingIs(`${NARIMAN_POINT}.term`, 1),
      ),
    ],
  },
  'log-not-persisted-before-reply': {
    leader: NARIMAN_POINT,
    shows: [],
    deeper: 'down',
    steps: [
      scriptStep(
        3.7,
        [
          FOLLOWERS.map((host) => slowDownDiskAt(2, host, 0.5)),
          payAt(2.1, 'asha'),
          crashAt(2.3, ...HOSTS),
          FOLLOWERS.map((host) => slowDownDiskAt(2.5, host, 0)),
          restartAt(2.5, ...FOLLOWERS),
          readBalanceAt(3.5, 'ravi'),
        ],
        lastWriteFailedOrUnknown('asha'),
        lastReadIs('ravi', 600),
      ),
      withBug(
        'raft.bug',
        'log-not-persisted-before-reply',
        lastWriteSucceeded('asha'),
        lastReadIs('ravi', 600),
        HAS_STALE_READ,
      ),
    ],
  },
  // This scene follows figure 8 of the Raft paper. Nariman Point plays the server S1, and Andheri
  // plays S5.
  'commit-old-term-by-counting': {
    service: {
      ...fixedElectionTimeouts({ [NARIMAN_POINT]: 0.3, andheri: 0.5 }, 4),
      // Send one log entry per message. The bug needs an entry of an old term to reach the
      // followers on its own, before the no-op entry that starts the new leader's term.
      'raft.maxEntries': 1,
    },
    // With these timings, Asha's retry reaches the re-elected leader just before the leader commits
    // her first attempt.
    settings: {
      'clients.asha.deadline': secondsToMicros(1.5),
      'clients.asha.retries': 1,
      'clients.asha.retryAfter': secondsToMicros(1.28),
    },
    off: safeguardsToDisableForBug('commit-old-term-by-counting'),
    shows: [],
    deeper: 'figure-8',
    steps: [
      {
        ...scriptStep(
          2.1,
          [
            cutOrHealCreekCables('cut', 0.615),
            payAt(0.7, 'asha'),
            crashAt(0.8, NARIMAN_POINT),
            // Cut off each of the next two leaders before its no-op entry reaches the followers.
            cutOrHealFibresAround('cut', 1.182, 'andheri'),
            crashAt(1.182, 'andheri'),
            cutOrHealCreekCables('heal', 1.3),
            restartAt(1.3, NARIMAN_POINT),
            cutOrHealCreekCables('cut', 2.029),
          ],
          readingIs(`${NARIMAN_POINT}.term`, 3),
          readingIs('bkc.lastIndex', 2),
          writeIsPending('asha'),
        ),
        mechanism: { view: 'terms' },
      },
      scriptStep(
        3.5,
        [
          cutOrHealFibresAround('heal', 2.2, 'andheri'),
          restartAt(2.2, 'andheri'),
          readBalanceAt(3.4, 'ravi'),
        ],
        hostIsLeader('andheri'),
        lastWriteFailedOrUnknown('asha'),
        lastReadIs('ravi', 600),
      ),
      withBug(
        'raft.bug',
        'commit-old-term-by-counting',
        lastWriteSucceeded('asha'),
        lastReadIs('ravi', 600),
        HAS_STALE_READ,
      ),
    ],
  },
  'majority-of-reachable': {
    leader: NARIMAN_POINT,
    off: safeguardsToDisableForBug('majority-of-reachable'),
    shows: ['verdict'],
    deeper: 'two-leaders',
    steps: [
      mapOnlyStep(
        2.9,
        [cutOrHealCreekCables('cut', 1.6)],
        readingIs('leaders', 2),
        hostIsLeader(NARIMAN_POINT),
      ),
      scriptStep(
        3.5,
        [payAt(3, 'asha', 400), payAt(3.3, 'ravi', 300)],
        writeIsPending('asha'),
        writeHasCopies('asha', 2),
        lastWriteSucceeded('ravi'),
        writeHasCopies('ravi', 3),
      ),
      withBug(
        'raft.bug',
        'majority-of-reachable',
        lastWriteSucceeded('asha'),
        writeHasCopies('asha', 2),
        lastWriteSucceeded('ravi'),
        readingIs('oversold', 100),
      ),
    ],
  },
  'lease-with-drifting-clock': {
    // Use a large clock drift and long timeouts. The old leader then wrongly trusts its expired
    // lease for long enough to fit in a payment and a read.
    settings: { 'hosts.andheri.clockDrift': -300_000 },
    service: {
      'raft.driftBound': 300_000,
      'raft.reads': 'lease',
      'raft.electionTimeoutMin': 2 * SECOND,
      'raft.electionTimeoutMax': 4 * SECOND,
      'raft.start.andheri.elapsed': 4 * SECOND,
      ...Object.fromEntries(
        HOSTS.map((host) => [
          `raft.start.${host}.timeout`,
          secondsToMicros(host === 'bkc' ? 2.1 : 3),
        ]),
      ),
    },
    shows: [],
    deeper: 'two-leaders',
    steps: [
      mapOnlyStep(
        4.3,
        [cutOrHealFibresAround('cut', 2, 'andheri')],
        hostIsLeader('andheri'),
        hostIsLeader('bkc'),
      ),
      scriptStep(
        5.7,
        [payAt(4.35, 'asha'), readBalanceAt(4.6, 'ravi')],
        lastWriteSucceeded('asha'),
        lastReadIs('ravi', null),
      ),
      withBug(
        'raft.bug',
        'lease-with-drifting-clock',
        lastWriteSucceeded('asha'),
        lastReadIs('ravi', 600),
        HAS_STALE_READ,
      ),
    ],
  },
  'direct-switch': {
    leader: 'bkc',
    service: { 'raft.members': [...SOUTH_HOSTS, 'bkc'] },
    shows: ['verdict'],
    deeper: 'two-leaders',
    steps: [
      // The scene needs the replicas in `SOUTH_HOSTS` to miss the membership change. A partition is
      // not enough, because the simulator delivers such a change to every running replica. So crash
      // them while the change is made.
      mapOnlyStep(
        3.4,
        [
          cutOrHealCreekCables('cut', 2),
          crashAt(2, ...SOUTH_HOSTS),
          makeAllVotersAt(2.01),
          restartAt(2.02, ...SOUTH_HOSTS),
        ],
        readingIs('largestSide', 3),
      ),
      scriptStep(
        4.3,
        [payAt(3.5, 'asha', 400), payAt(4, 'ravi', 300)],
        lastWriteSucceeded('asha'),
        lastWriteFailedOrUnknown('ravi'),
      ),
      withBug(
        'raft.bug',
        'direct-switch',
        readingIs('leaders', 2),
        readingIs('paid', 2),
        NOT_LINEARIZABLE,
      ),
    ],
  },
  'hints-count-towards-quorum': {
    mode: 'tunable',
    service: { read: 1, write: 5 },
    shows: ['repairs'],
    deeper: 'quorum',
    steps: [
      scriptStep(
        3.6,
        [cutOrHealCreekCables('cut', 2), payAt(3, 'asha'), readBalanceAt(3.5, 'ravi')],
        lastWriteFailedOrUnknown('asha'),
        lastReadIs('ravi', 600),
        readingIs('stale', 0),
      ),
      withBug(
        'dynamo.bug',
        'hints-count-towards-quorum',
        lastWriteSucceeded('asha'),
        writeHasCopies('asha', 2),
        HAS_STALE_READ,
      ),
    ],
  },
  'first-answer-wins': {
    mode: 'tunable',
    off: safeguardsToDisableForBug('first-answer-wins'),
    shows: [],
    deeper: 'lock',
    steps: [
      scriptStep(
        5.2,
        [PAYMENT_MISSED_BY_REPLICA, readBalanceAt(5, 'ravi')],
        lastWriteSucceeded('asha'),
        lastReadIs('ravi', 500),
      ),
      withBug('dynamo.bug', 'first-answer-wins', lastReadIs('ravi', 600), HAS_STALE_READ),
    ],
  },
} as const satisfies Readonly<Record<TaughtBug, SceneScript>>;
