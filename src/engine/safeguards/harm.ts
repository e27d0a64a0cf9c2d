/** Tells which differences between two outcomes are large enough to be harm. */
import type { Micros } from '../model.ts';
import type { SafeguardOutcome } from './outcome.ts';

/** From the worst to the mildest. */
const HARMS = [
  'lostWrite',
  'staleRead',
  'otherAnomaly',
  'unanswered',
  'newLeaders',
  'behind',
] as const;
export type SafeguardHarm = (typeof HARMS)[number];

const LEAST_DELAY: Micros = 300_000;

export interface OutcomePair {
  readonly on: SafeguardOutcome;
  readonly off: SafeguardOutcome;
}

/** How much more of a harm there is without the safeguard: a count, or for `behind` the worst replica's time. */
export function excessOf(harm: SafeguardHarm, { on, off }: OutcomePair): number {
  if (harm === 'behind') return Math.max(...off.behind.map((time, at) => time - on.behind[at]!));
  if (harm !== 'unanswered') return off[harm] - on[harm];
  // A request that is still open in one of the runs may yet end as it did in the other.
  return on.answered - off.answered - Math.max(0, on.requests - off.requests);
}

/** The smallest excess that counts. An election that ends a little later costs a few answers in any busy run. */
function marginOf(harm: SafeguardHarm, on: SafeguardOutcome): number {
  if (harm === 'behind') return LEAST_DELAY;
  if (harm !== 'unanswered') return Math.max(1, Math.sqrt(on[harm]));
  return Math.max(1, Math.min(5, on.requests / 20), Math.sqrt(on.requests - on.answered));
}

export const harmsOf = (pair: OutcomePair): SafeguardHarm[] =>
  HARMS.filter((harm) => excessOf(harm, pair) >= marginOf(harm, pair.on));

type Judged = OutcomePair & {
  readonly harms: readonly SafeguardHarm[];
  readonly alsoOff: readonly string[];
};

/** Orders safeguards by the harm that they prevented. One that mattered alone comes before one that another hid. */
export function worstFirst(a: Judged, b: Judged): number {
  const [ofA] = a.harms;
  const [ofB] = b.harms;
  if (!ofA || !ofB) return b.harms.length - a.harms.length;
  return (
    a.alsoOff.length - b.alsoOff.length ||
    HARMS.indexOf(ofA) - HARMS.indexOf(ofB) ||
    excessOf(ofB, b) - excessOf(ofA, a)
  );
}
