import type { OperationDifference, ComparedOutcome } from '../../app/state/state.ts';

/**
 * The categories of a payment whose outcome differs between the run on screen ("here") and another
 * branch ("there"):
 * - survives: lost here, ok there
 * - succeeds: declined or failed here, ok there
 * - fails: ok here, declined or failed there
 * - vanishes: ok here, acknowledged and then lost there
 * - other: everything else
 */
export const DIFFERENCE_CATEGORIES = [
  'survives',
  'succeeds',
  'fails',
  'vanishes',
  'other',
] as const;
type Category = (typeof DIFFERENCE_CATEGORIES)[number];
export type DifferencesByCategory = Readonly<Record<Category, readonly OperationDifference[]>>;

const recordOf = ({ inCurrentRun, inOtherRun }: OperationDifference) =>
  (inCurrentRun ?? inOtherRun)!;

function isSameRequest(a: OperationDifference, b: OperationDifference): boolean {
  const operation = recordOf(a);
  const other = recordOf(b);
  return (
    operation.client === other.client &&
    operation.service === other.service &&
    JSON.stringify(operation.op) === JSON.stringify(other.op)
  );
}

/**
 * Matches identical requests across two compared runs, choosing the nearest in time. Drops the pairs whose outcome is
 * the same in both runs.
 */
export function pairMatchingRequests(
  operations: readonly OperationDifference[],
): readonly OperationDifference[] {
  const left = operations.filter(({ inCurrentRun }) => inCurrentRun === null);
  const pairs = operations.flatMap((operation): readonly OperationDifference[] => {
    if (operation.inCurrentRun === null) return [];
    if (operation.inOtherRun !== null) return [operation];
    const distance = (other: OperationDifference): number =>
      Math.abs(recordOf(other).invokedAt - recordOf(operation).invokedAt);
    const [nearest] = left
      .filter((other) => isSameRequest(operation, other))
      .toSorted((a, b) => distance(a) - distance(b));
    if (!nearest) return [operation];
    left.splice(left.indexOf(nearest), 1);
    const outcomes = [operation.outcomes[0], nearest.outcomes[1]] as const;
    return outcomes[0] === outcomes[1]
      ? []
      : [{ inCurrentRun: operation.inCurrentRun, inOtherRun: nearest.inOtherRun, outcomes }];
  });
  return [...pairs, ...left].toSorted((a, b) => recordOf(a).invokedAt - recordOf(b).invokedAt);
}

/** Outcomes that definitely had no effect. An unanswered operation may have taken effect. */
const NOT_DONE: ReadonlySet<ComparedOutcome> = new Set(['declined', 'failed']);

function categoryOf(difference: OperationDifference): Category {
  const [here, there] = difference.outcomes;
  if (recordOf(difference).op.f === 'read') return 'other';
  if (there === 'ok' && here === 'lost') return 'survives';
  if (there === 'ok' && NOT_DONE.has(here)) return 'succeeds';
  if (here === 'ok' && NOT_DONE.has(there)) return 'fails';
  if (here === 'ok' && there === 'lost') return 'vanishes';
  return 'other';
}

export function categorizeDifferences(
  operations: readonly OperationDifference[],
): DifferencesByCategory {
  const sorts = Object.fromEntries(
    DIFFERENCE_CATEGORIES.map((sort) => [sort, []]),
  ) as unknown as Record<Category, OperationDifference[]>;
  for (const difference of pairMatchingRequests(operations))
    sorts[categoryOf(difference)].push(difference);
  return sorts;
}
