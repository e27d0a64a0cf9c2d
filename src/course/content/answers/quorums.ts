/**
 * Scenes (short scripted runs) that answer common questions about consistency levels, such as
 * QUORUM.
 */
import { HOSTS, SOUTH, cables, checks, crash, creek, pays, restart } from './acts.ts';
import { STALE, storedAt, is, paid, sees, unanswered } from './claims.ts';
import { again, step } from './script.ts';
import type { SceneScript } from './script.ts';

const atLevel = (level: string) => ({ service: { read: level, write: level } });

/**
 * A payment that is stored on only one replica. That replica is cut off after the payment has read
 * from a quorum, but before the write reaches the other replicas.
 */
export const STRANDED_PAYMENT = [pays(1, 'ravi'), cables('cut', 1.06, 'andheri')];

export const QUORUM_SCENES = {
  'replicas-down': {
    mode: 'tunable',
    ...atLevel('QUORUM'),
    names: ['QUORUM', 'ALL'],
    shows: [],
    deeper: 'quorum',
    steps: [
      step(
        2.1,
        [crash(1, 'andheri', 'vashi'), pays(1.8, 'asha')],
        paid('asha'),
        storedAt('asha', 3),
      ),
      again(atLevel('ALL'), unanswered('asha')),
    ],
  },
  'failed-write': {
    mode: 'tunable',
    shows: ['end'],
    deeper: 'pending',
    steps: [
      step(2.1, STRANDED_PAYMENT, unanswered('ravi'), storedAt('ravi', 1)),
      step(3.2, [cables('heal', 2.2, 'andheri'), checks(3, 'ravi')], sees('ravi', 500)),
    ],
  },
  'returning-replica': {
    mode: 'tunable',
    service: { read: 'ONE', write: 'QUORUM' },
    shows: [],
    deeper: 'boards',
    steps: [
      step(2.1, [crash(1, 'andheri'), pays(1.8, 'asha')], paid('asha'), is('andheri.value', null)),
      step(2.3, [restart(2.2, 'andheri'), checks(2.205, 'ravi')], sees('ravi', 600), STALE),
      again({ service: { read: 'QUORUM' } }, sees('ravi', 500)),
    ],
  },
  'write-at-one': {
    mode: 'tunable',
    ...atLevel('ONE'),
    off: ['syncBeforeAck'],
    shows: ['end'],
    deeper: 'quorum',
    steps: [
      step(
        1.3,
        [cables('cut', 1, 'andheri'), pays(1.1, 'ravi')],
        paid('ravi'),
        storedAt('ravi', 1),
      ),
      step(
        2.6,
        [crash(1.4, 'andheri'), restart(1.7, 'andheri'), cables('heal', 1.7, 'andheri')],
        is('lost', 1),
        is('andheri.value', 600),
        is('agree', true),
      ),
    ],
  },
  'quorum-levels': {
    mode: 'tunable',
    ...atLevel('LOCAL_QUORUM'),
    settings: Object.fromEntries(
      HOSTS.map((site) => [`sites.${site}.region`, SOUTH.includes(site) ? 'south' : 'north']),
    ),
    shows: [],
    deeper: 'quorum',
    steps: [
      step(2.3, [creek('cut', 1), pays(1.8, 'asha'), pays(2, 'ravi')], paid('asha'), paid('ravi')),
      again(atLevel('QUORUM'), unanswered('asha'), paid('ravi')),
      again({ service: { write: 'EACH_QUORUM' } }, unanswered('asha'), unanswered('ravi')),
    ],
  },
} as const satisfies Readonly<Record<string, SceneScript>>;
