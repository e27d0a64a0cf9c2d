/** Incrementally computes the history statistics that the dashboard and the map need on every update. */
import { isServed } from '../../engine/internal.ts';
import type { FoundViolation, OperationRecord } from '../../engine/index.ts';
import type { RunSummary } from '../../worker/shared/slice-types.ts';
import { RunningCount } from './running-count.ts';

type Operations = readonly OperationRecord[];

export interface Outcomes {
  readonly closed: number;
  readonly answered: number;
  readonly unknown: number;
}

class Recount {
  readonly outcomes = { closed: 0, answered: 0, unknown: 0 };
  /** The positions in the history of the operations that the user sent. */
  readonly hands: number[] = [];

  began({ byHand }: OperationRecord, position: number): void {
    if (byHand) this.hands.push(position);
  }

  closed(one: OperationRecord): void {
    this.outcomes.closed++;
    if (isServed(one)) this.outcomes.answered++;
    if (one.outcome === 'unknown') this.outcomes.unknown++;
  }
}

const recounts = new RunningCount<Recount>();
const recountOf = (operations: Operations): Recount => recounts.of(operations, () => new Recount());

export const outcomesOf = (operations: Operations): Outcomes => ({
  ...recountOf(operations).outcomes,
});

export const userOperations = (operations: Operations): Operations =>
  recountOf(operations).hands.map((position) => operations[position]!);

/**
 * Picks the violation to highlight. Prefers the latest one revealed by the user's own operations. Falls back to the
 * first since the network last changed, and then to the first in the run.
 */
export function leadingViolation({
  violations,
  operations,
  periods,
}: Pick<RunSummary, 'violations' | 'operations' | 'periods'>): FoundViolation | undefined {
  const own = new Set(violations.length > 1 ? userOperations(operations).map(({ id }) => id) : []);
  const { since } = periods.at(-1)!;
  const caused = own.size > 0 ? violations.findLast(({ blame }) => own.has(blame)) : undefined;
  return caused ?? violations.find(({ time }) => time >= since) ?? violations[0];
}

/** Collects the operations involved in a linearizability violation, plus any others that read the same versions. */
class Witnesses {
  readonly violation: FoundViolation;
  readonly positions = new Set<number>();
  private readonly named: ReadonlySet<number>;
  private readonly versions: ReadonlySet<number | undefined>;

  constructor(violation: FoundViolation, operations: Operations) {
    const { blame, versions, edges } = violation;
    this.violation = violation;
    this.named = new Set([blame, ...versions, ...edges.map(({ to }) => to)]);
    this.versions = new Set([...versions, operations.find(({ id }) => id === blame)?.seen?.id]);
  }

  began({ id }: OperationRecord, position: number): void {
    if (this.named.has(id)) this.positions.add(position);
  }

  closed({ seen, op }: OperationRecord, position: number): void {
    if (seen && this.versions.has(seen.id) && op.key === this.violation.key)
      this.positions.add(position);
  }
}

const witnesses = new RunningCount<Witnesses>();

export function witnessesOf(violation: FoundViolation, operations: Operations): Operations {
  const { positions } = witnesses.of(
    operations,
    () => new Witnesses(violation, operations),
    (known) => known.violation === violation,
  );
  return [...positions].toSorted((a, b) => a - b).map((position) => operations[position]!);
}
