/**
 * Compares a run with a safeguard on and off, and decides which differences are large enough to
 * count as harm. A safeguard is a protective feature of a protocol, such as Raft's pre-vote.
 */
import type { Micros } from '../model.ts';
import type { SafeguardOutcome } from './outcome.ts';

/** The kinds of harm, from the worst to the mildest. */
const HARMS = [
  'lostWrite',
  'staleRead',
  'otherAnomaly',
  'unanswered',
  'newLeaders',
  'behind',
] as const;
export type SafeguardHarm = (typeof HARMS)[number];

const MIN_HARMFUL_DELAY: Micros = 300_000;

/** The outcomes of the same run with a safeguard on and off. */
export interface SafeguardOutcomePair {
  readonly on: SafeguardOutcome;
  readonly off: SafeguardOutcome;
}

/**
 * Returns how much more of a harm occurs without the safeguard. For most harms the result is a
 * count. For `behind` it is a time: the largest increase in how long any replica lagged.
 */
export function excessHarmOf(harm: SafeguardHarm, { on, off }: SafeguardOutcomePair): number {
  if (harm === 'behind') return Math.max(...off.behind.map((time, at) => time - on.behind[at]!));
  if (harm !== 'unanswered') return off[harm] - on[harm];
  // Count how many fewer requests were answered without the safeguard. Subtract the requests that
  // are still open in that run, because they may yet be answered.
  return on.answered - off.answered - Math.max(0, on.requests - off.requests);
}

/**
 * Returns how much extra harm must occur without the safeguard for the difference to count. A
 * margin is needed because busy runs always differ slightly: an election that ends a little later
 * already costs a few answers.
 */
function marginOf(harm: SafeguardHarm, on: SafeguardOutcome): number {
  if (harm === 'behind') return MIN_HARMFUL_DELAY;
  if (harm !== 'unanswered') return Math.max(1, Math.sqrt(on[harm]));
  return Math.max(1, Math.min(5, on.requests / 20), Math.sqrt(on.requests - on.answered));
}

export const significantHarmsOf = (pair: SafeguardOutcomePair): SafeguardHarm[] =>
  HARMS.filter((harm) => excessHarmOf(harm, pair) >= marginOf(harm, pair.on));

type Judged = SafeguardOutcomePair & {
  readonly harms: readonly SafeguardHarm[];
  readonly alsoOff: readonly string[];
};

/**
 * Compares two safeguards for sorting, so that the one that prevented the worst harm comes first.
 * Some safeguards matter only when another safeguard is switched off too. They come after those
 * that matter on their own.
 */
export function compareByHarmPrevented(a: Judged, b: Judged): number {
  const [ofA] = a.harms;
  const [ofB] = b.harms;
  if (!ofA || !ofB) return b.harms.length - a.harms.length;
  return (
    a.alsoOff.length - b.alsoOff.length ||
    HARMS.indexOf(ofA) - HARMS.indexOf(ofB) ||
    excessHarmOf(ofB, b) - excessHarmOf(ofA, a)
  );
}
