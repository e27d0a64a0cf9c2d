/**
 * The simulated setups ("models") that come closest to the settings of real databases. Each model
 * has a scene, which is a short scripted run. In the scene, a partition leaves the client Asha with
 * two of the five replicas. Each model also lists the behaviour that its scene shows.
 */
import type { ReadingCondition } from '../../../formats/lesson/types.ts';
import { SECOND } from '../../../engine/model.ts';
import {
  NARIMAN_POINT,
  readBalanceAt,
  cutOrHealCreekCables,
  makeAllVotersAt,
  payAt,
  promoteAt,
} from './acts.ts';
import {
  LINEARIZABLE,
  HAS_LOST_WRITE,
  HAS_STALE_READ,
  readingIs,
  lastWriteSucceeded,
  lastReadIs,
  lastWriteFailedOrUnknown,
} from './claims.ts';
import { mapOnlyStep, scriptStep } from './script.ts';
import type { SceneScript } from './script.ts';

interface DatabaseModel {
  /** How the two replicas on the minority side of the partition respond to requests. */
  readonly cutOffSide: 'refuses' | 'readsForAWhile' | 'readsOnly' | 'writesForAWhile' | 'answers';
  /**
   * The anomalies that the run shows. `lostUpdates` means that a write is overwritten by a
   * concurrent write, even without a fault.
   */
  readonly anomalies: 'none' | 'staleReads' | 'staleAndLost' | 'lostUpdates';
  /**
   * Set if the leader is on the majority side of the partition. Absent if the leader is on the
   * minority side, or the protocol has no leader.
   */
  readonly leaderWith?: 'majority';
  /**
   * How the scene opens. With `race`, its first step shows two concurrent payments instead of the
   * partition, and its second step plays the rest of the run.
   */
  readonly opens?: 'race';
  readonly scene: SceneScript;
}

const MAJORITY_HOST = 'bkc';

const CUT = mapOnlyStep(2.9, [cutOrHealCreekCables('cut', 2)], readingIs('largestSide', 3));
/**
 * The requests during the partition. Ravi pays on the majority side. Then Asha, whose side has
 * missed that payment, reads and pays.
 */
const REQUESTS = [payAt(3.5, 'ravi'), readBalanceAt(4, 'asha'), payAt(4.5, 'asha', 200)];
const REFUSES = [
  lastWriteSucceeded('ravi'),
  lastReadIs('asha', null),
  lastWriteFailedOrUnknown('asha'),
];
const READS_ONLY = [
  lastWriteSucceeded('ravi'),
  lastReadIs('asha', 600),
  HAS_STALE_READ,
  lastWriteFailedOrUnknown('asha'),
];

const LEADER_CUT_OFF = { leader: NARIMAN_POINT, shows: [], deeper: 'refuse' } as const;
const cutOff = (...assertions: ReadingCondition[]) => [
  CUT,
  scriptStep(5.7, REQUESTS, ...assertions),
];
const afterRace = (...assertions: ReadingCondition[]) => [
  scriptStep(1.9, [payAt(1, 'asha', 50), payAt(1, 'ravi', 20)], readingIs('paid', 2)),
  scriptStep(4.8, [cutOrHealCreekCables('cut', 2), REQUESTS], ...REFUSES, ...assertions),
];

/**
 * Returns Raft settings that model asynchronous replication. `host` is the only voter, so it
 * commits alone, and the other replicas copy its log.
 */
const primaryAt = (host: string) => ({
  'raft.members': [host],
  'raft.reads': 'local',
  [`raft.start.${host}.elapsed`]: SECOND,
});
const FAILOVER = promoteAt('takeover', 3, MAJORITY_HOST);

export const DATABASE_MODELS = {
  majority: {
    cutOffSide: 'refuses',
    anomalies: 'none',
    scene: { ...LEADER_CUT_OFF, steps: cutOff(...REFUSES, LINEARIZABLE) },
  },
  lease: {
    cutOffSide: 'refuses',
    anomalies: 'none',
    scene: {
      ...LEADER_CUT_OFF,
      service: { 'raft.reads': 'lease' },
      // Add a read by Ravi, which the new leader answers under its lease without contacting a
      // quorum.
      steps: [
        CUT,
        scriptStep(
          5.7,
          [REQUESTS, readBalanceAt(5.2, 'ravi')],
          lastReadIs('ravi', 500),
          lastReadIs('asha', null),
          lastWriteFailedOrUnknown('asha'),
          LINEARIZABLE,
        ),
      ],
    },
  },
  localReads: {
    cutOffSide: 'readsOnly',
    anomalies: 'staleReads',
    scene: { ...LEADER_CUT_OFF, service: { 'raft.reads': 'local' }, steps: cutOff(...READS_ONLY) },
  },
  boundedReads: {
    cutOffSide: 'readsForAWhile',
    anomalies: 'staleReads',
    scene: {
      ...LEADER_CUT_OFF,
      service: { 'raft.reads': 'local', 'raft.maxAge': 3 * SECOND, 'raft.whenStale': 'refuse' },
      steps: [
        CUT,
        scriptStep(5.8, [REQUESTS, readBalanceAt(5.5, 'asha')], ...REFUSES, HAS_STALE_READ),
      ],
    },
  },
  standby: {
    cutOffSide: 'readsOnly',
    anomalies: 'staleReads',
    leaderWith: 'majority',
    scene: {
      service: primaryAt(MAJORITY_HOST),
      shows: [],
      deeper: 'match-result',
      steps: cutOff(...READS_ONLY),
    },
  },
  twoPrimaries: {
    cutOffSide: 'answers',
    anomalies: 'staleAndLost',
    scene: {
      service: primaryAt(NARIMAN_POINT),
      shows: ['end'],
      deeper: 'two-leaders',
      steps: [
        CUT,
        scriptStep(
          6.7,
          [FAILOVER, REQUESTS, cutOrHealCreekCables('heal', 5.5)],
          readingIs('paid', 2),
          HAS_LOST_WRITE,
          readingIs('worli.value', 500),
        ),
      ],
    },
  },
  primaryStops: {
    cutOffSide: 'writesForAWhile',
    anomalies: 'staleAndLost',
    scene: {
      service: primaryAt(NARIMAN_POINT),
      shows: ['end'],
      deeper: 'two-leaders',
      steps: [
        CUT,
        // Raft has no setting that makes a primary stop accepting writes, so simulate one by making
        // every replica a voter. The old primary is on the minority side, and then reaches too few
        // voters to confirm a write.
        scriptStep(
          7.7,
          [
            FAILOVER,
            REQUESTS,
            makeAllVotersAt(5),
            payAt(6, 'asha', 50),
            cutOrHealCreekCables('heal', 6.5),
          ],
          readingIs('asha.confirmed', 200),
          lastWriteFailedOrUnknown('asha'),
          HAS_LOST_WRITE,
        ),
      ],
    },
  },
  lastWriteWins: {
    cutOffSide: 'answers',
    anomalies: 'staleAndLost',
    scene: {
      mode: 'tunable',
      service: { read: 'LOCAL_ONE', write: 'LOCAL_ONE' },
      shows: ['stamps', 'end'],
      deeper: 'always',
      steps: [
        CUT,
        scriptStep(
          6.7,
          [REQUESTS, cutOrHealCreekCables('heal', 5.5)],
          readingIs('paid', 2),
          HAS_LOST_WRITE,
          readingIs('andheri.value', 400),
        ),
      ],
    },
  },
  quorum: {
    cutOffSide: 'refuses',
    anomalies: 'lostUpdates',
    opens: 'race',
    scene: { mode: 'tunable', shows: [], deeper: 'lock', steps: afterRace(readingIs('lost', 1)) },
  },
  paxos: {
    cutOffSide: 'refuses',
    anomalies: 'none',
    opens: 'race',
    scene: {
      mode: 'tunable',
      service: { read: 'SERIAL', write: 'SERIAL' },
      shows: [],
      deeper: 'lock',
      steps: afterRace(readingIs('lost', 0), LINEARIZABLE),
    },
  },
} as const satisfies Readonly<Record<string, DatabaseModel>>;

/** The id of a simulated setup that imitates a setting of a real database. */
export type DatabaseModelId = keyof typeof DATABASE_MODELS;
