import { INVARIANTS } from '../../../engine/measure/invariants.ts';
import type { Scenario } from '../../../engine/scenario/types.ts';

/**
 * The unit of a reading (a named value that a lesson measures in a run). `held` means the unit of
 * the stored value, such as rupees for a wallet.
 */
export type ReadingUnit = 'outcome' | 'held' | 'count' | 'percent' | 'ms' | 'truth';

/**
 * The readings (named values measured in a run) that a lesson's conditions and captions can refer
 * to. `of` says what a reading is measured on, such as a client.
 */
export const LESSON_READINGS = {
  outcome: { of: 'client', unit: 'outcome' },
  lastRead: { of: 'client', unit: 'held' },
  confirmed: { of: 'client', unit: 'held' },
  debited: { of: 'client', unit: 'held' },
  waitedMs: { of: 'client', unit: 'ms' },
  copies: { of: 'client', unit: 'count' },
  value: { of: 'host', unit: 'held' },
  missed: { of: 'host', unit: 'count' },
  leads: { of: 'host', unit: 'truth' },
  term: { of: 'host', unit: 'count' },
  lastIndex: { of: 'host', unit: 'count' },
  refusedVotes: { of: 'host', unit: 'count' },
  answered: { of: 'site', unit: 'percent' },
  sold: { of: 'site', unit: 'count' },
  largestSide: { of: 'run', unit: 'count' },
  readableReplicas: { of: 'run', unit: 'count' },
  leaders: { of: 'run', unit: 'count' },
  electedAfterMs: { of: 'run', unit: 'ms' },
  violations: { of: 'run', unit: 'count' },
  stale: { of: 'run', unit: 'count' },
  oldestMs: { of: 'run', unit: 'ms' },
  lost: { of: 'run', unit: 'count' },
  lostToClock: { of: 'run', unit: 'count' },
  agree: { of: 'run', unit: 'truth' },
  paid: { of: 'run', unit: 'count' },
  waiting: { of: 'run', unit: 'count' },
  placesSelling: { of: 'run', unit: 'count' },
  oversold: { of: 'run', unit: 'count' },
  'write.p50Ms': { of: 'run', unit: 'ms' },
  'read.p50Ms': { of: 'run', unit: 'ms' },
  extraWriteMs: { of: 'run', unit: 'ms' },
  correctPairs: { of: 'run', unit: 'count' },
  broken: { of: 'invariant', unit: 'count' },
} as const satisfies Record<string, { readonly of: string; readonly unit: ReadingUnit }>;

export type ReadingKind = keyof typeof LESSON_READINGS;

/** A parsed reading name, such as `asha.outcome`. A reading is a named value measured in a run. */
export interface LessonReading {
  readonly kind: ReadingKind;
  /**
   * The id of the client, host, site or invariant that the reading is about, or '' for a reading of
   * the whole run.
   */
  readonly subject: string;
  /** True if the reading comes from the lesson's previous run (its name starts with `before.`). */
  readonly before: boolean;
}

const BEFORE = 'before.';
const isKind = (name: string): name is ReadingKind => Object.hasOwn(LESSON_READINGS, name);

/**
 * Parses a reading's name, such as `asha.outcome` or `before.stale`. Returns null if the name is
 * invalid.
 */
export function parseReadingName(name: string): LessonReading | null {
  const before = name.startsWith(BEFORE);
  const own = before ? name.slice(BEFORE.length) : name;
  if (isKind(own))
    return LESSON_READINGS[own].of === 'run' ? { kind: own, subject: '', before } : null;
  const [first = '', second = '', ...more] = own.split('.');
  if (more.length > 0) return null;
  if (first === 'broken') return { kind: first, subject: second, before };
  const isOwned = isKind(second) && !['run', 'invariant'].includes(LESSON_READINGS[second].of);
  return isOwned ? { kind: second, subject: first, before } : null;
}

/**
 * Returns true if the scenario has the client, host, site or invariant that the reading is about.
 */
export function readingSubjectExists(
  { kind, subject }: LessonReading,
  scenario: Scenario,
): boolean {
  const { of } = LESSON_READINGS[kind];
  if (of === 'run') return true;
  if (of === 'invariant') return INVARIANTS.some((name) => name === subject);
  return scenario[`${of}s`].some(({ id }) => id === subject);
}
