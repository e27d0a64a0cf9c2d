/**
 * Scenes (short scripted runs) that answer common questions about majorities and leader elections.
 */
import {
  NARIMAN_POINT,
  SOUTH_HOSTS,
  cutOrHealFibresAround,
  readBalanceAt,
  crashAt,
  cutOrHealCreekCables,
  fixedElectionTimeouts,
  secondsToMicros,
  payAt,
  promoteAt,
  restartAt,
} from './acts.ts';
import {
  LINEARIZABLE,
  HAS_LOST_WRITE,
  HAS_STALE_READ,
  readingAtLeast,
  readingAtMost,
  writeHasCopies,
  readingIs,
  hostIsLeader,
  lastWriteSucceeded,
  lastReadIs,
  lastWriteFailedOrUnknown,
} from './claims.ts';
import { replayStep, mapOnlyStep, scriptStep } from './script.ts';
import type { SceneScript } from './script.ts';
import { ELECTION_SCENES } from './elections.ts';

/**
 * Raft settings that model asynchronous replication. The only voter commits alone, and the other
 * replicas copy its log.
 */
const SINGLE_VOTER = { 'raft.members': [NARIMAN_POINT] };
const forwarding = {
  view: 'sequence',
  from: secondsToMicros(1.99),
  span: secondsToMicros(0.12),
  rows: ['asha', NARIMAN_POINT, 'bkc', 'worli', 'andheri'],
} as const;

export const LEADER_SCENES = {
  'majority-enough': {
    service: fixedElectionTimeouts({ [NARIMAN_POINT]: 0.2, bkc: 0.4 }, 1),
    shows: ['elections'],
    deeper: 'refuse',
    steps: [
      scriptStep(
        1.3,
        [crashAt(0.9, 'andheri', 'vashi'), payAt(1, 'asha')],
        lastWriteSucceeded('asha'),
        writeHasCopies('asha', 3),
      ),
      scriptStep(
        2.3,
        [
          crashAt(1.35, ...SOUTH_HOSTS),
          restartAt(1.35, 'andheri', 'vashi'),
          readBalanceAt(2.1, 'ravi'),
        ],
        hostIsLeader('bkc'),
        lastReadIs('ravi', 500),
      ),
    ],
  },
  'election-restriction': {
    service: fixedElectionTimeouts({ [NARIMAN_POINT]: 0.25, bkc: 0.35, andheri: 0.45 }, 1),
    off: ['preVote'],
    // Give Asha's requests a very short deadline, so that she can send three payments in quick
    // succession.
    settings: { 'clients.asha.deadline': secondsToMicros(0.015) },
    since: 1.79,
    shows: ['elections', 'defeats', 'logs'],
    deeper: 'election',
    steps: [
      {
        mechanism: { view: 'terms' },
        ...scriptStep(
          1.78,
          [
            cutOrHealFibresAround('cut', 0.9, NARIMAN_POINT),
            [0.91, 0.93, 0.95].map((time) => payAt(time, 'asha')),
            crashAt(1, NARIMAN_POINT),
            cutOrHealFibresAround('heal', 1.5, NARIMAN_POINT),
            payAt(1.55, 'ravi'),
          ],
          hostIsLeader('bkc'),
          lastWriteSucceeded('ravi'),
        ),
      },
      scriptStep(
        2.15,
        [crashAt(1.8, 'bkc'), restartAt(1.8, NARIMAN_POINT)],
        readingIs(`${NARIMAN_POINT}.refusedVotes`, 3),
        readingIs(`${NARIMAN_POINT}.lastIndex`, 4),
        readingIs('andheri.lastIndex', 3),
        readingIs('leaders', 0),
      ),
      scriptStep(2.45, [], hostIsLeader('andheri'), readingIs('lost', 0)),
    ],
  },
  latency: {
    scenario: 'india-five-cities',
    leader: 'delhi',
    settings: { replicas: 3 },
    names: ['CP', 'AP'],
    since: 1.995,
    shows: ['times'],
    deeper: 'sunny',
    steps: [
      scriptStep(
        2.2,
        [payAt(2, 'asha')],
        lastWriteSucceeded('asha'),
        readingAtLeast('asha.waitedMs', 60),
      ),
      replayStep({ mode: 'ap' }, lastWriteSucceeded('asha'), readingAtMost('asha.waitedMs', 9)),
    ],
  },
  'committed-entry': {
    service: fixedElectionTimeouts({ [NARIMAN_POINT]: 0.2, andheri: 0.4 }, 1),
    shows: ['elections', 'values'],
    deeper: 'election',
    steps: [
      mapOnlyStep(
        1.2,
        [
          payAt(1, 'asha'),
          { kind: 'crash', at: secondsToMicros(1.05), host: NARIMAN_POINT, losesMessages: true },
        ],
        lastWriteSucceeded('asha'),
        readingIs('andheri.value', 600),
        readingIs('worli.value', 600),
      ),
      scriptStep(
        1.95,
        [readBalanceAt(1.8, 'ravi')],
        hostIsLeader('andheri'),
        lastReadIs('ravi', 500),
      ),
    ],
  },
  'uncommitted-entry': {
    service: fixedElectionTimeouts({ [NARIMAN_POINT]: 0.2, worli: 0.4 }, 1),
    shows: ['elections'],
    deeper: 'figure-8',
    steps: [
      mapOnlyStep(
        1.15,
        [
          cutOrHealCreekCables('cut', 0.99),
          payAt(1, 'asha'),
          crashAt(1.05, NARIMAN_POINT),
          cutOrHealCreekCables('heal', 1.1),
        ],
        writeHasCopies('asha', 2),
      ),
      scriptStep(
        2.2,
        [readBalanceAt(2.05, 'ravi')],
        hostIsLeader('worli'),
        lastWriteFailedOrUnknown('asha'),
        lastReadIs('ravi', 500),
      ),
      replayStep(
        { service: fixedElectionTimeouts({ [NARIMAN_POINT]: 0.2, andheri: 0.4 }, 1) },
        hostIsLeader('andheri'),
        lastWriteFailedOrUnknown('asha'),
        lastReadIs('ravi', 600),
      ),
    ],
  },
  'odd-count': {
    leader: 'andheri',
    settings: { replicas: 4 },
    shows: [],
    deeper: 'refuse',
    steps: [
      scriptStep(
        2.3,
        [crashAt(2, NARIMAN_POINT), payAt(2.1, 'ravi')],
        lastWriteSucceeded('ravi'),
        writeHasCopies('ravi', 3),
      ),
      scriptStep(
        3.3,
        [crashAt(2.4, 'worli'), payAt(3.1, 'ravi')],
        readingIs('largestSide', 2),
        lastWriteFailedOrUnknown('ravi'),
      ),
      replayStep(
        {
          settings: { replicas: 3 },
          interventions: [
            crashAt(2, NARIMAN_POINT),
            payAt(2.1, 'ravi'),
            crashAt(2.4, 'vashi'),
            payAt(3.1, 'ravi'),
          ],
        },
        readingIs('paid', 1),
        readingIs('largestSide', 1),
        lastWriteFailedOrUnknown('ravi'),
      ),
    ],
  },
  'two-sites': {
    leader: 'andheri',
    settings: { replicas: 4 },
    shows: [],
    deeper: 'down',
    steps: [
      scriptStep(
        2.9,
        [crashAt(2, ...SOUTH_HOSTS), payAt(2.7, 'ravi')],
        readingIs('largestSide', 2),
        lastWriteFailedOrUnknown('ravi'),
      ),
      replayStep(
        { settings: { replicas: 5 } },
        lastWriteSucceeded('ravi'),
        writeHasCopies('ravi', 3),
      ),
    ],
  },
  'more-replicas': {
    scenario: 'india-five-cities',
    leader: 'bengaluru',
    settings: { replicas: '1+1+0+1+0' },
    shows: ['times'],
    deeper: 'sunny',
    steps: [
      scriptStep(
        2.15,
        [payAt(2, 'asha')],
        lastWriteSucceeded('asha'),
        readingAtLeast('asha.waitedMs', 48),
      ),
      replayStep(
        { settings: { replicas: 5 } },
        lastWriteSucceeded('asha'),
        readingAtMost('asha.waitedMs', 47),
      ),
    ],
  },
  'lost-quorum': {
    leader: 'bkc',
    shows: [],
    deeper: 'down',
    steps: [
      scriptStep(
        2.8,
        [crashAt(2, 'bkc', 'vashi', 'worli'), payAt(2.6, 'asha'), readBalanceAt(2.6, 'ravi')],
        lastWriteFailedOrUnknown('asha'),
        lastReadIs('ravi', null),
      ),
      replayStep(
        { service: { 'raft.reads': 'local' } },
        lastWriteFailedOrUnknown('asha'),
        lastReadIs('ravi', 600),
      ),
    ],
  },
  'force-new-leader': {
    leader: NARIMAN_POINT,
    shows: [],
    deeper: 'down',
    steps: [
      scriptStep(
        2.3,
        [crashAt(2, 'andheri', 'vashi'), payAt(2.1, 'asha')],
        lastWriteSucceeded('asha'),
        writeHasCopies('asha', 3),
      ),
      scriptStep(
        3.2,
        [
          crashAt(2.4, 'bkc', ...SOUTH_HOSTS),
          restartAt(2.4, 'andheri', 'vashi'),
          readBalanceAt(3, 'ravi'),
        ],
        readingIs('leaders', 0),
        lastReadIs('ravi', null),
      ),
      scriptStep(
        3.8,
        [promoteAt('takeover', 3.3, 'andheri'), readBalanceAt(3.6, 'ravi')],
        hostIsLeader('andheri'),
        lastReadIs('ravi', 600),
        HAS_STALE_READ,
      ),
    ],
  },
  'failover-loss': {
    service: SINGLE_VOTER,
    shows: ['end'],
    deeper: 'two-leaders',
    steps: [
      scriptStep(
        2.4,
        [cutOrHealFibresAround('cut', 2, NARIMAN_POINT), payAt(2.2, 'asha', 400)],
        lastWriteSucceeded('asha'),
        writeHasCopies('asha', 1),
      ),
      mapOnlyStep(
        2.9,
        [promoteAt('takeover', 2.5, 'bkc')],
        hostIsLeader('bkc'),
        readingIs('bkc.value', 600),
      ),
      scriptStep(
        3.6,
        [cutOrHealFibresAround('heal', 3, NARIMAN_POINT)],
        HAS_LOST_WRITE,
        readingIs(`${NARIMAN_POINT}.value`, 600),
      ),
    ],
  },
  relational: {
    leader: NARIMAN_POINT,
    shows: ['verdict'],
    deeper: 'beat',
    steps: [
      scriptStep(
        3.4,
        [
          cutOrHealFibresAround('cut', 2, NARIMAN_POINT),
          payAt(2.8, 'asha'),
          readBalanceAt(3.2, 'ravi'),
        ],
        lastWriteFailedOrUnknown('asha'),
        LINEARIZABLE,
      ),
      replayStep(
        { service: { ...SINGLE_VOTER, 'raft.reads': 'local' } },
        lastWriteSucceeded('asha'),
        writeHasCopies('asha', 1),
        lastReadIs('ravi', 600),
        HAS_STALE_READ,
      ),
    ],
  },
  'follower-write': {
    leader: 'bkc',
    shows: [],
    deeper: 'sunny',
    steps: [
      {
        ...scriptStep(
          2.03,
          [payAt(2, 'asha')],
          hostIsLeader('bkc'),
          writeHasCopies('asha', 1),
          readingIs('paid', 0),
        ),
        mechanism: forwarding,
      },
      {
        ...scriptStep(2.11, [], hostIsLeader('bkc'), lastWriteSucceeded('asha')),
        mechanism: forwarding,
      },
    ],
  },
  ...ELECTION_SCENES,
} as const satisfies Readonly<Record<string, SceneScript>>;
