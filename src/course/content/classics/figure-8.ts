/**
 * Reproduces panels (a) to (d) of figure 8 in the Raft paper (Ongaro and Ousterhout, 2014). Every
 * log entry is a no-op that a leader appends at the start of its term. Fixed timeouts decide which
 * server is elected, and blocked messages decide which servers receive each entry.
 */
import { ms } from '../../../engine/scenario/common.ts';
import type { Scenario } from '../../../engine/scenario/types.ts';
import { LESSON_SEED, interventionAfterMs } from '../../../formats/lesson/builders.ts';
import type { Lesson, LessonIntervention } from '../../../formats/lesson/types.ts';
import {
  ORIGINAL_RAFT_SETTINGS,
  playbackTiming,
  fibreBetween,
  singleRegisterFields,
  baseScenario,
} from './builders.ts';

const SITES = [
  { id: 'S1', lon: 72.85, lat: 19.13 },
  { id: 'S2', lon: 72.99, lat: 19.18 },
  { id: 'S3', lon: 73.11, lat: 19.11 },
  { id: 'S4', lon: 73.05, lat: 19.0 },
  { id: 'S5', lon: 72.85, lat: 19.02 },
];
const HOSTS = SITES.map(({ id }) => id);
const LONG_TIMEOUT = { timeout: ms(3000) };

const scenario: Scenario = {
  ...baseScenario(
    'figure-8',
    SITES,
    HOSTS.flatMap((a, index) => HOSTS.slice(index + 1).map((b) => fibreBetween(a, b, 10))),
  ),
  services: {
    main: {
      mode: 'cp',
      hosts: HOSTS,
      ...singleRegisterFields(),
      raft: {
        ...ORIGINAL_RAFT_SETTINGS,
        // Send one entry per message. Otherwise S3 would receive the entries of terms 2 and 4
        // together.
        maxEntries: 1,
        electionTimeoutMax: LONG_TIMEOUT.timeout,
        start: {
          S1: { timeout: ms(200) },
          S2: { ...LONG_TIMEOUT, elapsed: LONG_TIMEOUT.timeout },
          S3: LONG_TIMEOUT,
          S4: LONG_TIMEOUT,
          S5: { timeout: ms(300) },
        },
      },
    },
  },
  clients: [],
};

const crash = (host: string) => ({ kind: 'crash', host }) as const;
const restart = (host: string) => ({ kind: 'restart', host }) as const;
const between =
  (kind: 'block' | 'unblock') =>
  (from: string, ...to: string[]): LessonIntervention => ({
    kind,
    pairs: to.map((host) => [from, host]),
  });
const block = between('block');
const unblock = between('unblock');

export const raftFigure8Lesson: Lesson = {
  version: 1,
  id: 'figure-8',
  map: false,
  run: {
    scenario,
    seed: LESSON_SEED,
    // Before the lesson starts, S2 leads term 1 and commits index 1. Restarting S2 ends that term.
    interventions: [
      { ...crash('S2'), at: ms(95) },
      { ...restart('S2'), at: ms(96) },
    ],
  },
  startsAt: ms(260),
  steps: [
    {
      caption: 'a',
      mechanism: { view: 'terms', moments: [ms(330), ms(630), ms(1125)] },
      interventions: [
        interventionAfterMs(35, block('S1', 'S3', 'S4', 'S5')),
        interventionAfterMs(65, unblock('S1', 'S3', 'S4', 'S5')),
      ],
      ...playbackTiming(70, 3),
    },
    {
      caption: 'b',
      interventions: [
        interventionAfterMs(0, crash('S1')),
        interventionAfterMs(275, block('S5', 'S2', 'S3', 'S4')),
        interventionAfterMs(295, unblock('S5', 'S2', 'S3', 'S4')),
      ],
      ...playbackTiming(300, 4),
    },
    {
      caption: 'c',
      interventions: [
        interventionAfterMs(0, crash('S5')),
        interventionAfterMs(10, restart('S1')),
        interventionAfterMs(425, block('S1', 'S2', 'S4')),
        interventionAfterMs(465, block('S1', 'S3')),
        interventionAfterMs(485, unblock('S1', 'S2', 'S4')),
        interventionAfterMs(494, unblock('S1', 'S3')),
      ],
      ...playbackTiming(495, 5),
    },
    {
      caption: 'd',
      interventions: [
        interventionAfterMs(0, crash('S1')),
        interventionAfterMs(10, restart('S5')),
        interventionAfterMs(625, restart('S1')),
      ],
      ...playbackTiming(665, 6),
      decisive: true,
    },
    { caption: 'rule' },
    { caption: 'afterwards', ...playbackTiming(120, 2) },
  ],
};
