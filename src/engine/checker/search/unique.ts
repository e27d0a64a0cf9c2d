/**
 * Checks the linearizability of a register with unique written values in O(n log n) time (Gibbons &
 * Korach 1997). It shares no code with the online checker, so that tests can compare the two.
 *
 * Consider the operations that wrote or read one value. The value must have become current by the
 * time the first of them completed. It must still have been current when the last of them was
 * invoked.
 *
 * An update links the value that it read to the value that it wrote. Linked values form a chain,
 * which is ordered as a unit. The history is linearizable if the chains can be put in order without
 * overlapping in time.
 */
import { SearchFreeCheck } from './incremental-search.ts';
import type { IncrementalSearch } from './incremental-search.ts';
import { NO_VALUE_ID } from './registers.ts';
import type { RegisterAccess, RegisterHistory } from './registers.ts';

interface Span {
  earliestCompletion: number;
  latestInvocation: number;
}

interface WrittenValue extends Span {
  readonly writer: RegisterAccess | null;
  next: WrittenValue | null;
}

/**
 * Returns true if the register can be checked without a search. This requires that no value is
 * written twice. It also requires that no failed compare-and-set rules out a value
 * (`excludedValue`).
 */
export function hasUniqueValues({ initialValueId, claims }: RegisterHistory): boolean {
  const made = new Set([initialValueId]);
  return claims.every((claim) => {
    if (claim.excludedValue !== NO_VALUE_ID || made.has(claim.writtenValue)) return false;
    if (claim.writtenValue !== NO_VALUE_ID) made.add(claim.writtenValue);
    return true;
  });
}

export const createUniqueValuesCheck = (register: RegisterHistory): IncrementalSearch =>
  new SearchFreeCheck(register.claims.length, () => hasOrder(register));

function hasOrder(register: RegisterHistory): boolean {
  const values = currentValues(register);
  if (!values) return false;
  const chains: Span[] = [];
  let chained = 0;
  for (const first of values.values()) {
    if (first.writer && first.writer.readValue !== NO_VALUE_ID) continue;
    const chain = { earliestCompletion: Infinity, latestInvocation: -Infinity };
    for (let value: WrittenValue | null = first; value; value = value.next) {
      // Fail on a stale read: some operation began after `value` was written, but still saw an
      // older value of this chain.
      if (value.earliestCompletion < chain.latestInvocation) return false;
      widen(chain, value.latestInvocation, value.earliestCompletion);
      chained++;
    }
    chains.push(chain);
  }
  // The loop above followed each chain of updates from its start, which is the initial value or a
  // write that read nothing. If it missed a value, some updates must form a cycle, and the history
  // is not linearizable.
  return chained === values.size && areOrderable(chains);
}

/**
 * Returns each value that the register must have held, with bounds on when it held the value.
 * Returns null if the history is clearly not linearizable:
 * - A read returned a value that was never written, or not yet written.
 * - Two updates replaced the same value.
 */
function currentValues({
  initialValueId,
  claims,
}: RegisterHistory): Map<number, WrittenValue> | null {
  const makers = new Map<number, RegisterAccess>();
  for (const claim of claims)
    if (claim.writtenValue !== NO_VALUE_ID) makers.set(claim.writtenValue, claim);
  const values = new Map<number, WrittenValue>();
  values.set(initialValueId, {
    earliestCompletion: -Infinity,
    latestInvocation: -Infinity,
    writer: null,
    next: null,
  });
  // `happened` lists the operations that certainly took effect. It starts with the completed ones.
  // A write of unknown outcome joins the list once some operation is found to have read its value.
  const happened = claims.filter(({ completeIndex }) => completeIndex !== Infinity);
  for (const { readValue, writtenValue } of happened) {
    for (const number of [readValue, writtenValue]) {
      if (number === NO_VALUE_ID || values.has(number)) continue;
      const writer = makers.get(number);
      if (!writer) return null;
      values.set(number, {
        earliestCompletion: writer.completeIndex,
        latestInvocation: writer.invokeIndex,
        writer,
        next: null,
      });
      if (writer.completeIndex === Infinity) happened.push(writer);
    }
  }
  for (const { readValue, writtenValue, invokeIndex, completeIndex } of happened) {
    if (readValue === NO_VALUE_ID) continue;
    const seen = values.get(readValue)!;
    widen(seen, invokeIndex, completeIndex);
    if (writtenValue === NO_VALUE_ID) continue;
    // If two successful updates replaced the same value, the history is not linearizable.
    if (seen.next) return null;
    seen.next = values.get(writtenValue)!;
  }
  for (const { writer, earliestCompletion } of values.values())
    if (writer && earliestCompletion < writer.invokeIndex) return null;
  return values;
}

function widen(span: Span, s: number, f: number): void {
  span.latestInvocation = Math.max(span.latestInvocation, s);
  span.earliestCompletion = Math.min(span.earliestCompletion, f);
}

/**
 * Returns true if the chains of updates can be ordered without overlapping in time. Let f be a
 * chain's `earliestCompletion` and s its `latestInvocation`. The chain must have begun by f, and
 * cannot have ended before s. So if f < s, the chain occupies the whole interval [f, s]. Otherwise
 * it needs only one instant in [s, f].
 */
function areOrderable(chains: readonly Span[]): boolean {
  const lasting = chains
    .filter(({ earliestCompletion, latestInvocation }) => earliestCompletion < latestInvocation)
    .sort((a, b) => a.earliestCompletion - b.earliestCompletion);
  if (
    lasting.some(
      ({ earliestCompletion }, i) => i > 0 && earliestCompletion < lasting[i - 1]!.latestInvocation,
    )
  )
    return false;
  let next = 0;
  return chains
    .filter(({ earliestCompletion, latestInvocation }) => latestInvocation <= earliestCompletion)
    .sort((a, b) => a.latestInvocation - b.latestInvocation)
    .every(({ earliestCompletion, latestInvocation }) => {
      while (next < lasting.length && lasting[next]!.earliestCompletion < latestInvocation) next++;
      return next === 0 || earliestCompletion > lasting[next - 1]!.latestInvocation;
    });
}
