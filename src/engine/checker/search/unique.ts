/**
 * Checks linearizability of a register with unique written values in sorting time (Gibbons & Korach 1997).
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
 * True if the fast check applies to this register: no value is written twice, and no failed compare-and-set rules out a
 * value (`missed`).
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
      // Stale read: an operation saw an older value, although it began after this value had been written.
      if (value.f < chain.s) return false;
      widen(chain, value.s, value.f);
      chained++;
    }
    chains.push(chain);
  }
  // A value that is in no chain descends from itself instead of from a plain write or the initial value. That is a
  // violation.
  return chained === values.size && areOrderable(chains);
}

/**
 * Returns each value that the register must have held at some point, with bounds on when. Returns null if an operation
 * observed a value that the register cannot have held.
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
    // Two successful updates cannot both replace the same value, so the history is then not linearizable.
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
 * True if the chains of updates can be put in an order without overlapping. A chain must occupy the register from its
 * earliest completion `f` to its latest invocation `s`. If `s` precedes `f`, it needs only one instant between them.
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
