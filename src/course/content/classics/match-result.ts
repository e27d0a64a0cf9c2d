/**
 * Reproduces the football example from Kleppmann, "Please stop calling databases CP or AP" (2015).
 * Alice reads the final score, and then Bob reads an older score from a lagging follower.
 */
import { ms } from '../../../engine/scenario/common.ts';
import type { Scenario } from '../../../engine/scenario/types.ts';
import { LESSON_SEED, interventionAfterMs } from '../../../formats/lesson/builders.ts';
import type { Lesson } from '../../../formats/lesson/types.ts';
import {
  clientOfRegister,
  playbackTiming,
  fibreBetween,
  readFromRegister,
  singleRegisterFields,
  baseScenario,
  writeToRegister,
} from './builders.ts';

const HOSTS = ['replica-1', 'replica-2', 'replica-3'];
/** The score 1–0, encoded as a number. */
const ONE_NIL = 10;

const scenario: Scenario = {
  ...baseScenario(
    'match-result',
    [
      { id: 'replica-1', lon: 72.83, lat: 19.02 },
      { id: 'replica-2', lon: 72.99, lat: 19.13 },
      { id: 'replica-3', lon: 73.03, lat: 19.01 },
    ],
    HOSTS.slice(1).map((follower) => fibreBetween('replica-1', follower, 15)),
  ),
  services: {
    main: {
      mode: 'cp',
      hosts: HOSTS,
      ...singleRegisterFields('score'),
      raft: {
        reads: 'local',
        // Use long election timeouts, so that the lagging follower does not conclude that the
        // leader has failed.
        electionTimeoutMin: ms(2000),
        electionTimeoutMax: ms(4000),
        heartbeat: ms(500),
        start: { 'replica-1': { elapsed: ms(4000) } },
      },
    },
  },
  clients: ['referee', 'alice', 'bob'].map((id, index) => clientOfRegister(id, HOSTS[index]!, 20)),
};

export const matchResultLesson: Lesson = {
  version: 1,
  id: 'match-result',
  map: false,
  run: { scenario, seed: LESSON_SEED },
  startsAt: ms(1100),
  steps: [
    {
      caption: 'whistle',
      mechanism: {
        view: 'sequence',
        from: ms(1100),
        span: ms(410),
        rows: ['referee', ...HOSTS, 'alice', 'bob'],
      },
      interventions: [
        interventionAfterMs(0, {
          kind: 'set',
          path: 'fibres.replica-1-replica-3.extra',
          value: ms(300),
        }),
        interventionAfterMs(20, writeToRegister('referee', ONE_NIL)),
      ],
      ...playbackTiming(115, 4),
      assertions: [
        ['referee.outcome', 'is', 'ok'],
        ['replica-2.value', 'is', ONE_NIL],
        ['replica-3.value', 'is', 0],
      ],
    },
    {
      caption: 'alice',
      interventions: [interventionAfterMs(20, readFromRegister('alice'))],
      ...playbackTiming(75, 2.5),
      assertions: [['alice.lastRead', 'is', ONE_NIL]],
    },
    {
      caption: 'bob',
      interventions: [interventionAfterMs(20, readFromRegister('bob'))],
      ...playbackTiming(80, 2.5),
      decisive: true,
      assertions: [
        ['bob.lastRead', 'is', 0],
        ['violations', '>=', 1],
      ],
    },
    {
      caption: 'tooLate',
      ...playbackTiming(140, 2.5),
      assertions: [['replica-3.value', 'is', ONE_NIL]],
    },
    { caption: 'afterwards' },
  ],
};
