/**
 * Incrementally computes the history statistics that the introduction and the map need on every
 * update.
 */
import { isAnswered } from '../../engine/internal.ts';
import type { OperationRecord } from '../../engine/internal.ts';
import { IncrementalCounterCache } from './running-count.ts';

type Operations = readonly OperationRecord[];

/**
 * Counts of operations: all that have finished (`closed`), those that were served (`answered`), and
 * those with an `unknown` outcome.
 */
export interface OperationOutcomeCounts {
  readonly closed: number;
  readonly answered: number;
  readonly unknown: number;
}

class Recount {
  readonly outcomes = { closed: 0, answered: 0, unknown: 0 };
  readonly userOperationIndices: number[] = [];

  onInvoked({ byHand }: OperationRecord, position: number): void {
    if (byHand) this.userOperationIndices.push(position);
  }

  onCompleted(operation: OperationRecord): void {
    this.outcomes.closed++;
    if (isAnswered(operation)) this.outcomes.answered++;
    if (operation.outcome === 'unknown') this.outcomes.unknown++;
  }
}

const recounts = new IncrementalCounterCache<Recount>();
const recountOf = (operations: Operations): Recount =>
  recounts.counterFor(operations, () => new Recount());

export const countOperationOutcomes = (operations: Operations): OperationOutcomeCounts => ({
  ...recountOf(operations).outcomes,
});

export const userOperations = (operations: Operations): Operations =>
  recountOf(operations).userOperationIndices.map((position) => operations[position]!);
