/**
 * Helpers for writing the classic scenes, which are short lessons that reproduce well-known figures
 * from papers and books.
 */

import { uniformLatencyFibre, ms } from '../../../engine/scenario/common.ts';
import { mumbai } from '../../../engine/scenario/library/mumbai.ts';
import type { Fibre, Scenario, Site } from '../../../engine/scenario/types.ts';
import type { LessonIntervention, LessonStep } from '../../../formats/lesson/types.ts';

/**
 * Returns the timing of a step that covers `millis` of simulated time and takes `seconds` of real
 * time to play.
 */
export const playbackTiming = (
  millis: number,
  seconds: number,
): Pick<LessonStep, 'duration' | 'speed'> => ({
  duration: ms(millis),
  speed: millis / 1000 / seconds,
});

/** The key of the register, in scenes that store only one value. */
const KEY = 'x';

/** Returns the service fields that define a single register with the initial value 0. */
export const singleRegisterFields = (unit?: 'score') => ({
  initial: { [KEY]: 0 },
  keys: { [KEY]: { kind: 'board' as const, ...(unit && { unit }) } },
});

export const writeToRegister = (client: string, amount: number): LessonIntervention => ({
  kind: 'invoke',
  client,
  request: { kind: 'change', key: KEY, change: { kind: 'set', amount } },
});

export const readFromRegister = (client: string): LessonIntervention => ({
  kind: 'invoke',
  client,
  request: { kind: 'check', key: KEY },
});

/**
 * Returns the settings of a client that uses the register at `host`. `accessMillis` is the latency
 * between the two.
 */
export const clientOfRegister = (id: string, host: string, accessMillis: number) => ({
  id,
  site: host,
  service: 'main',
  host,
  access: { kind: 'constant' as const, micros: ms(accessMillis) },
  deadline: ms(2000),
  key: KEY,
});

/**
 * Returns a fibre (a network connection between two sites) with a latency of about `millis`. The
 * latency varies by 0.2 ms, which is too little to reorder a scene's events.
 */
export const fibreBetween = (a: string, b: string, millis: number): Fibre =>
  uniformLatencyFibre(`${a}-${b}`, a, b, ms(millis) - 100, ms(millis) + 100);

/** Returns the base of a scenario, with one host at each site and no scheduled events. */
export const baseScenario = (name: string, sites: Site[], fibres: Fibre[]) => ({
  version: 1 as const,
  name,
  duration: ms(60_000),
  detectionDelay: ms(200),
  sites,
  fibres,
  hosts: sites.map(({ id }) => ({ id, site: id })),
  cuts: [],
  timeline: [],
});

/**
 * Settings for Raft as the original paper describes it. PreVote and CheckQuorum are off, because
 * they come from Ongaro's later dissertation.
 */
export const ORIGINAL_RAFT_SETTINGS = { preVote: false, checkQuorum: false };

type Starts = Record<string, { elapsed?: number; timeout?: number }>;

/**
 * Returns the Mumbai scenario with `ORIGINAL_RAFT_SETTINGS`. `start` has the initial election
 * timers, by host.
 */
export const raftInMumbai = (name: string, { start }: { readonly start: Starts }): Scenario => ({
  ...mumbai,
  name,
  services: { main: { ...mumbai.services['main']!, raft: { ...ORIGINAL_RAFT_SETTINGS, start } } },
});

/** An initial timer state with which a Raft replica's election timeout expires immediately. */
export const EXPIRED_ELECTION_TIMER = { elapsed: ms(300) };

export const HOSTS_NORTH_TO_SOUTH = ['andheri', 'bkc', 'vashi', 'worli', 'nariman-point'];
