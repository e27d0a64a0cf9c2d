/**
 * Checks linearizability of a register with unique written values in O(n log n) time (Gibbons & Korach 1997).
 * Independent of the online checker, which tests compare against it.
 *
 * For each value, f is the earliest completion and s the latest invocation among its writer and readers: it became
 * current by f and was not replaced before s. An update links the value it saw to the value it wrote, and linked
 * values are ordered as one chain.
 */
import { DirectCheck } from './incremental-search.ts';
import type { IncrementalSearch } from './incremental-search.ts';
import { NOTHING } from './registers.ts';
import type { RegisterClaim, Register } from './registers.ts';

interface Span {
  f: number;
  s: number;
}

interface Value extends Span {
  readonly maker: RegisterClaim | null;
  next: Value | null;
}

/**
 * True if the register can be checked without a search: no value is written twice, and there is no failed
 * compare-and-set to account for (`missed`).
 */
export function hasUniqueValues({ initial, claims }: Register): boolean {
  const made = new Set([initial]);
  return claims.every((claim) => {
    if (claim.missed !== NOTHING || made.has(claim.made)) return false;
    if (claim.made !== NOTHING) made.add(claim.made);
    return true;
  });
}

export const uniqueValues = (register: Register): IncrementalSearch =>
  new DirectCheck(register.claims.length, () => hasOrder(register));

function hasOrder(register: Register): boolean {
  const values = currentValues(register);
  if (!values) return false;
  const chains: Span[] = [];
  let chained = 0;
  for (const first of values.values()) {
    if (first.maker && first.maker.saw !== NOTHING) continue;
    const chain = { f: Infinity, s: -Infinity };
    for (let value: Value | null = first; value; value = value.next) {
      // Stale read: an operation that began after `value` was written saw an older value.
      if (value.f < chain.s) return false;
      widen(chain, value.s, value.f);
      chained++;
    }
    chains.push(chain);
  }
  // Every value must be in a chain of updates that starts at a blind write or the initial value. A value left over
  // means that updates form a cycle.
  return chained === values.size && areOrderable(chains);
}

/**
 * Returns each value that the register must have held, with bounds on when. Null if a value was seen without or before
 * its write, or if two updates replaced the same value.
 */
function currentValues({ initial, claims }: Register): Map<number, Value> | null {
  const makers = new Map<number, RegisterClaim>();
  for (const claim of claims) if (claim.made !== NOTHING) makers.set(claim.made, claim);
  const values = new Map<number, Value>();
  values.set(initial, { f: -Infinity, s: -Infinity, maker: null, next: null });
  // Start with the completed operations; a write of unknown outcome is added once its value is observed.
  const happened = claims.filter(({ end }) => end !== Infinity);
  for (const { saw, made } of happened) {
    for (const number of [saw, made]) {
      if (number === NOTHING || values.has(number)) continue;
      const maker = makers.get(number);
      if (!maker) return null;
      values.set(number, { f: maker.end, s: maker.call, maker, next: null });
      if (maker.end === Infinity) happened.push(maker);
    }
  }
  for (const { saw, made, call, end } of happened) {
    if (saw === NOTHING) continue;
    const seen = values.get(saw)!;
    widen(seen, call, end);
    if (made === NOTHING) continue;
    // If two successful updates replaced the same value, the history is not linearizable.
    if (seen.next) return null;
    seen.next = values.get(made)!;
  }
  for (const { maker, f } of values.values()) if (maker && f < maker.call) return null;
  return values;
}

function widen(span: Span, s: number, f: number): void {
  span.s = Math.max(span.s, s);
  span.f = Math.min(span.f, f);
}

/**
 * True if the chains of updates can be ordered without overlapping in time. `f` is a chain's earliest completion and
 * `s` its latest invocation. It occupies all of [f, s] if f < s, and otherwise one instant in [s, f].
 */
function areOrderable(chains: readonly Span[]): boolean {
  const lasting = chains.filter(({ f, s }) => f < s).sort((a, b) => a.f - b.f);
  if (lasting.some(({ f }, i) => i > 0 && f < lasting[i - 1]!.s)) return false;
  let next = 0;
  return chains
    .filter(({ f, s }) => s <= f)
    .sort((a, b) => a.s - b.s)
    .every(({ f, s }) => {
      while (next < lasting.length && lasting[next]!.f < s) next++;
      return next === 0 || f > lasting[next - 1]!.s;
    });
}
