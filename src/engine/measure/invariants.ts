import type { Measures } from './measures.ts';

/**
 * The invariants that a run can be checked against. Each needs a description in the text
 * catalogues.
 */
export const INVARIANTS = [
  'linearizable',
  'no-double-spend',
  'converged',
  'same-knowledge-same-answer',
  'nothing-lost',
  'not-below-zero',
  'no-older-than-told',
  'money-conserved',
] as const;
export type InvariantName = (typeof INVARIANTS)[number];

type Counted = Pick<Measures, 'violations' | 'convergedAt' | 'lostWrites' | 'unlike' | 'belowZero'>;

/**
 * Counts the violations of the invariant `name`.
 * - `due` is true if the replicas should agree by now. It is false if the run ends during a
 *   partition, or before they could sync.
 * - `missing` returns the number of acknowledged CRDT updates that some replica lacks.
 * - `older` returns the number of replies that exceeded the staleness bound stated for them.
 * - `made` returns the net amount of money, in rupees, that the simulated banks have wrongly
 *   created or destroyed.
 */
export function countInvariantBreaches(
  name: InvariantName,
  { violations, convergedAt, lostWrites, unlike, belowZero = 0 }: Counted,
  due: boolean,
  missing: () => number = () => 0,
  older: () => number = () => 0,
  made: () => number = () => 0,
): number {
  switch (name) {
    case 'linearizable':
      return violations.length;
    case 'no-double-spend':
      // A `fork` violation is two successful payments from the same version of a balance.
      return violations.filter(({ kind }) => kind === 'fork').length;
    case 'converged':
      return due && convergedAt === null ? 1 : 0;
    case 'same-knowledge-same-answer':
      return unlike ? 1 : 0;
    case 'nothing-lost':
      return lostWrites.length + (due ? missing() : 0);
    case 'not-below-zero':
      return belowZero;
    case 'no-older-than-told':
      return older();
    case 'money-conserved':
      return Math.abs(made());
  }
}
