/**
 * What a business may ask of its data, whatever the consistency model. Judged from the
 * history alone; kind and parameters, never a sentence. All numbers that name operations are positions
 * in the history.
 */
import type { RecordedOperation } from '../../history/recorded.ts';
import type { Verdict } from '../verdict.ts';

export interface Breach<Kind extends string> {
  readonly kind: Kind;
  /** The operation whose answer shows it. */
  readonly at: number;
  /** The others that it takes to see it; empty where that cannot be told. */
  readonly blame: readonly number[];
  /** Which account, wallet or element. */
  readonly of: string | null;
  readonly found: number | null;
  readonly expected: number | null;
}

export interface Invariant<Kind extends string> {
  /** Unknown: there was nothing to check yet. */
  readonly verdict: Verdict;
  /** Answers, or elements, that were held against it. */
  readonly checked: number;
  readonly breaches: number;
  readonly first: Breach<Kind> | null;
  /** The farthest off, where that can be said; else the first. */
  readonly worst: Breach<Kind> | null;
}

/** `breaches` in the order in which they showed. */
export function invariant<Kind extends string>(
  checked: number,
  breaches: readonly Breach<Kind>[],
): Invariant<Kind> {
  const off = ({ found, expected }: Breach<Kind>): number =>
    Math.abs((found ?? 0) - (expected ?? 0));
  return {
    verdict: breaches.length > 0 ? 'violated' : checked > 0 ? 'ok' : 'unknown',
    checked,
    breaches: breaches.length,
    first: breaches[0] ?? null,
    worst: breaches.reduce<Breach<Kind> | null>(
      (worst, each) => (worst && off(worst) >= off(each) ? worst : each),
      null,
    ),
  };
}

/** Operations that were answered, in that order. A read of null was told nothing. */
export function answersOf(operations: readonly RecordedOperation[]): readonly RecordedOperation[] {
  return operations
    .filter(({ f, type, answered }) => type === 'ok' && (f !== 'read' || answered !== null))
    .toSorted((a, b) => a.end - b.end);
}
