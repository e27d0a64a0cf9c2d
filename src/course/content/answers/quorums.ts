/**
 * Scenes (short scripted runs) that answer common questions about consistency levels, such as
 * QUORUM.
 */
import {
  HOSTS,
  SOUTH_HOSTS,
  cutOrHealFibresAround,
  readBalanceAt,
  crashAt,
  cutOrHealCreekCables,
  payAt,
  restartAt,
} from './acts.ts';
import {
  HAS_STALE_READ,
  writeHasCopies,
  readingIs,
  lastWriteSucceeded,
  lastReadIs,
  lastWriteFailedOrUnknown,
} from './claims.ts';
import { replayStep, scriptStep } from './script.ts';
import type { SceneScript } from './script.ts';

const atLevel = (level: string) => ({ service: { read: level, write: level } });

/**
 * Interventions that leave a payment stored on only one replica, Andheri. A payment has two phases:
 * it reads the balance from a quorum, and then writes the new balance. Andheri is cut off after the
 * read, but before the write reaches the other replicas.
 */
export const PAYMENT_ON_ONE_REPLICA = [
  payAt(1, 'ravi'),
  cutOrHealFibresAround('cut', 1.06, 'andheri'),
];

export const QUORUM_SCENES = {
  'replicas-down': {
    mode: 'tunable',
    ...atLevel('QUORUM'),
    names: ['QUORUM', 'ALL'],
    shows: [],
    deeper: 'quorum',
    steps: [
      scriptStep(
        2.1,
        [crashAt(1, 'andheri', 'vashi'), payAt(1.8, 'asha')],
        lastWriteSucceeded('asha'),
        writeHasCopies('asha', 3),
      ),
      replayStep(atLevel('ALL'), lastWriteFailedOrUnknown('asha')),
    ],
  },
  'failed-write': {
    mode: 'tunable',
    shows: ['end'],
    deeper: 'pending',
    steps: [
      scriptStep(
        2.1,
        PAYMENT_ON_ONE_REPLICA,
        lastWriteFailedOrUnknown('ravi'),
        writeHasCopies('ravi', 1),
      ),
      scriptStep(
        3.2,
        [cutOrHealFibresAround('heal', 2.2, 'andheri'), readBalanceAt(3, 'ravi')],
        lastReadIs('ravi', 500),
      ),
    ],
  },
  'returning-replica': {
    mode: 'tunable',
    service: { read: 'ONE', write: 'QUORUM' },
    shows: [],
    deeper: 'boards',
    steps: [
      scriptStep(
        2.1,
        [crashAt(1, 'andheri'), payAt(1.8, 'asha')],
        lastWriteSucceeded('asha'),
        readingIs('andheri.value', null),
      ),
      scriptStep(
        2.3,
        [restartAt(2.2, 'andheri'), readBalanceAt(2.205, 'ravi')],
        lastReadIs('ravi', 600),
        HAS_STALE_READ,
      ),
      replayStep({ service: { read: 'QUORUM' } }, lastReadIs('ravi', 500)),
    ],
  },
  'write-at-one': {
    mode: 'tunable',
    ...atLevel('ONE'),
    off: ['syncBeforeAck'],
    shows: ['end'],
    deeper: 'quorum',
    steps: [
      scriptStep(
        1.3,
        [cutOrHealFibresAround('cut', 1, 'andheri'), payAt(1.1, 'ravi')],
        lastWriteSucceeded('ravi'),
        writeHasCopies('ravi', 1),
      ),
      scriptStep(
        2.6,
        [
          crashAt(1.4, 'andheri'),
          restartAt(1.7, 'andheri'),
          cutOrHealFibresAround('heal', 1.7, 'andheri'),
        ],
        readingIs('lost', 1),
        readingIs('andheri.value', 600),
        readingIs('agree', true),
      ),
    ],
  },
  'quorum-levels': {
    mode: 'tunable',
    ...atLevel('LOCAL_QUORUM'),
    settings: Object.fromEntries(
      HOSTS.map((site) => [`sites.${site}.region`, SOUTH_HOSTS.includes(site) ? 'south' : 'north']),
    ),
    shows: [],
    deeper: 'quorum',
    steps: [
      scriptStep(
        2.3,
        [cutOrHealCreekCables('cut', 1), payAt(1.8, 'asha'), payAt(2, 'ravi')],
        lastWriteSucceeded('asha'),
        lastWriteSucceeded('ravi'),
      ),
      replayStep(atLevel('QUORUM'), lastWriteFailedOrUnknown('asha'), lastWriteSucceeded('ravi')),
      replayStep(
        { service: { write: 'EACH_QUORUM' } },
        lastWriteFailedOrUnknown('asha'),
        lastWriteFailedOrUnknown('ravi'),
      ),
    ],
  },
} as const satisfies Readonly<Record<string, SceneScript>>;
