/**
 * Infers the initial state of a history whose file does not give one.
 *
 * Most data models start empty. A bank's balances are found by undoing the transfers before its
 * first read. For a register, the candidates are nil and the values that were read before any write
 * completed.
 *
 * A candidate is rejected if it was written only to other keys (it "leaked"), or if only failed
 * writes tried to store it. Reading such a value is a sign of a bug in the tested system, and
 * accepting it as the initial value would hide that bug.
 */

import { groupByKey, recordedOperationsOf } from '../../../engine/internal.ts';
import type { RecordedEvent, RecordedModel } from '../../../engine/internal.ts';

/** Maximum number of candidate initial values to check per key. */
const MAX_CANDIDATES = 8;

export interface InitialValueCandidates {
  /** The key that these candidate initial values are for; null means the whole history. */
  readonly key: string | null;
  /** Candidates, most likely first. Empty if the events do not determine any. */
  readonly values: readonly unknown[];
  readonly rejectedValues?: readonly RejectedInitialValue[];
}

/**
 * A value that was read from a key before it was written there, but that is not accepted as the
 * key's initial value.
 */
interface RejectedInitialValue {
  readonly key: string | null;
  readonly value: unknown;
}

/**
 * Infers from a history which initial states are possible. `absent` holds the keys that some operation reported as not
 * found. `isNamed` is true if the data model was specified rather than inferred.
 */
export function inferInitialCandidates(
  model: RecordedModel,
  events: readonly RecordedEvent[],
  absent: ReadonlySet<string | null>,
  isNamed: boolean,
): readonly InitialValueCandidates[] {
  if (model === 'multi-register') return [firstTable(events)];
  if (model === 'bank') return [{ key: null, values: firstBalances(events) }];
  if (!REGISTER_MODELS.has(model)) return [{ key: null, values: [EMPTY_STATE[model] ?? null] }];
  if (events.length === 0) return [{ key: null, values: [null] }];
  const origins = new ValueOrigins();
  for (const event of events) {
    const { type, f, key } = event;
    if (type === 'invoke' && f !== 'read') origins.recordWrite(key, madeBy(event));
    if (type === 'ok' && f !== 'write') origins.recordRead(key, seenBy(event));
  }
  return [...groupByKey(events)].map(([key, own]) => {
    const candidates = firstValues(own);
    const answers = own.filter(({ type }) => type === 'ok');
    const isNil = ({ f, value }: RecordedEvent): boolean => f === 'read' && value === null;
    // A read of nil or "not found" proves that the key started as nil, unless some operation wrote nil to it.
    if (!origins.wasWritten(key, null)) {
      const isJepsen = model === 'cas-jepsen';
      if (absent.has(key) || (!isJepsen && answers.some(isNil))) return { key, values: [null] };
      // In Jepsen's register model, a read of nil can mean either "empty" or "result unknown". If
      // that model was only inferred, take a first read of nil to mean that the register started
      // empty. If the model was named explicitly (`isNamed`), conclude nothing from that read.
      if (isJepsen && !isNamed && answers.slice(0, 1).some(isNil)) {
        const unwritten = candidates.filter((value) => origins.wasReadBeforeWritten(key, value));
        return { key, values: [null], rejectedValues: unwritten.map((value) => ({ key, value })) };
      }
    }
    const possible = candidates.filter((value) => !origins.leakedFromOtherKey(key, value));
    // `isGiven` is 1 for a value that some operation writes to this key. Such a value is less
    // likely to be the initial one, so sort it last.
    const isGiven = (value: unknown): number => Number(origins.wasWritten(key, value));
    return {
      key,
      values: possible.sort((a, b) => isGiven(a) - isGiven(b)).slice(0, MAX_CANDIDATES),
      rejectedValues: candidates.flatMap((value) => origins.rejected(key, value)),
    };
  });
}

/** Returns the initial state in which each key has its most likely candidate. */
export function likeliestInitialState(candidates: readonly InitialValueCandidates[]): unknown {
  const [only] = candidates;
  if (candidates.length === 1 && only!.key === null) return only!.values[0];
  return Object.fromEntries(candidates.map(({ key, values }) => [String(key), values[0]]));
}

type KeysByValue = Map<string, Set<string | null>>;

/**
 * Tracks which keys each value was written to, and detects reads of a value not yet written to that key. Events must be
 * supplied in history order.
 */
class ValueOrigins {
  private readonly writtenKeysByValue: KeysByValue = new Map();
  private readonly readBeforeWritten: KeysByValue = new Map();
  /** Values that a read returned before any write of them to any key, such as a shared initial value of 0. */
  private readonly readBeforeAnyWrite = new Set<string>();

  recordWrite(key: string | null, value: unknown): void {
    const name = JSON.stringify(value);
    this.writtenKeysByValue.set(name, (this.writtenKeysByValue.get(name) ?? new Set()).add(key));
  }

  recordRead(key: string | null, value: unknown): void {
    if (value === null || this.wasWritten(key, value)) return;
    const name = JSON.stringify(value);
    if (!this.writtenKeysByValue.has(name)) this.readBeforeAnyWrite.add(name);
    this.readBeforeWritten.set(name, (this.readBeforeWritten.get(name) ?? new Set()).add(key));
  }

  wasWritten(key: string | null, value: unknown): boolean {
    return this.writtenKeysByValue.get(JSON.stringify(value))?.has(key) === true;
  }

  /** True if a read of `key` returned `value` when nothing had yet written that value to that key. */
  wasReadBeforeWritten(key: string | null, value: unknown): boolean {
    return this.readBeforeWritten.get(JSON.stringify(value))?.has(key) === true;
  }

  /**
   * True if `value` seems to have leaked to `key` from another key. That is the case if the value
   * was written, but only to other keys. There is one exception: if some read returned the value
   * before it was written anywhere, it can be a real initial value.
   */
  leakedFromOtherKey(key: string | null, value: unknown): boolean {
    const name = JSON.stringify(value);
    const isWritten = value !== null && this.writtenKeysByValue.has(name);
    return isWritten && !this.wasWritten(key, value) && !this.readBeforeAnyWrite.has(name);
  }

  /**
   * Returns a list with `value` if it was read from `key` and seems to have leaked there from
   * another key. Otherwise returns an empty list.
   */
  rejected(key: string | null, value: unknown): RejectedInitialValue[] {
    const isRejected = this.wasReadBeforeWritten(key, value) && this.leakedFromOtherKey(key, value);
    return isRejected ? [{ key, value }] : [];
  }
}

const seenBy = ({ f, value }: RecordedEvent): unknown =>
  f === 'read' ? value : Array.isArray(value) ? (value[0] as unknown) : null;

const madeBy = ({ f, value }: Pick<RecordedEvent, 'f' | 'value'>): unknown =>
  f === 'cas' && Array.isArray(value) ? (value[1] as unknown) : value;

const REGISTER_MODELS: ReadonlySet<RecordedModel> = new Set([
  'register',
  'update-register',
  'cas-register',
  'cas-jepsen',
  'cas-strict',
]);

/** The initial state of each model. Unlisted models start as nil. */
const EMPTY_STATE: Partial<Record<RecordedModel, unknown>> = {
  'kv-append': '',
  counter: 0,
  'eventual-counter': 0,
  set: [],
  'eventual-set': [],
  queue: [],
  'unordered-queue': [],
  // In Elle's transactions every key starts as nil.
  'list-append': {},
  'rw-register': {},
};

/**
 * Guesses a register's initial value. Returns the candidates, likeliest first: values that were read before any write
 * completed, then nil, then values that an early compare-and-set expected.
 */
function firstValues(events: readonly RecordedEvent[]): readonly unknown[] {
  const changed = new Set<string | null>();
  const refused = refusedOnly(events);
  const early = new Set<number | string>();
  const seen = new Map<string, unknown>();
  const expected = new Map<string, unknown>();
  const note = (values: Map<string, unknown>, value: unknown): unknown =>
    values.set(JSON.stringify(value), value);
  for (const { process, type, f, key, value } of events) {
    const [first] = Array.isArray(value) ? (value as readonly unknown[]) : [null];
    if (type === 'invoke') {
      if (changed.has(key)) continue;
      early.add(process);
      if (f === 'cas') note(expected, first);
      continue;
    }
    if (early.delete(process) && type === 'ok' && f !== 'write') {
      note(seen, f === 'read' ? value : first);
    }
    if (type === 'ok' && f !== 'read') changed.add(key);
  }
  const all = new Map([...seen, ['null', null] as const, ...expected]);
  for (const value of refused) if (value !== 'null') all.delete(value);
  return [...all.values()];
}

/** Returns, as JSON, the values that only failed writes tried to store. No read should return one of these. */
function refusedOnly(events: readonly RecordedEvent[]): ReadonlySet<string> {
  const isChange = ({ f }: RecordedEvent): boolean => f === 'write' || f === 'cas';
  const open = new Map<number | string, string>();
  const tried = new Set<string>();
  const failed = new Set<string>();
  const others = new Set<string>();
  for (const event of events) {
    const { process, type, f } = event;
    if (type === 'invoke' && isChange(event)) {
      open.set(process, JSON.stringify(madeBy(event)));
      tried.add(open.get(process)!);
    } else if (type === 'ok' && f !== 'write' && !tried.has(JSON.stringify(seenBy(event)))) {
      // This value was read before any write tried to store it, so it can be the initial value.
      others.add(JSON.stringify(seenBy(event)));
    }
    const value = open.get(process);
    if (type === 'invoke' || value === undefined) continue;
    open.delete(process);
    if (type !== 'fail') others.add(value);
    // Collect values from failed writes only: a failed compare-and-set's value may still be the initial value.
    else if (f === 'write') failed.add(value);
  }
  for (const value of [...others, ...open.values()]) failed.delete(value);
  return failed;
}

type Steps = readonly (readonly [f: string, key: string | number, value: unknown])[];

/**
 * Infers the initial value of each register in a history of transactions. If a read returns a value
 * that has not yet been written to the register, that value must have been there from the start.
 * The first such value is used.
 */
function firstTable(events: readonly RecordedEvent[]): InitialValueCandidates {
  const origins = new ValueOrigins();
  const table = new Map<string, unknown>();
  for (const { type, value } of events) {
    // `fail` and `info` events may carry an error instead of the transaction's reads and writes.
    if (type !== 'invoke' && type !== 'ok') continue;
    for (const [f, name, of] of value as Steps) {
      const key = String(name);
      if (f.startsWith('w')) origins.recordWrite(key, of);
      else if (type === 'ok' && of !== null) {
        origins.recordRead(key, of);
        if (!origins.wasWritten(key, of) && !table.has(key)) table.set(key, of);
      }
    }
  }
  const possible = [...table].filter(([key, of]) => !origins.leakedFromOtherKey(key, of));
  const rejectedValues = [...table].flatMap(([key, of]) => origins.rejected(key, of));
  return { key: null, values: [Object.fromEntries(possible)], rejectedValues };
}

/**
 * Initial balances are inferred only if at most this many transfers overlap the first read, because every subset of
 * them must be tried.
 */
const MAX_OVERLAPPING_TRANSFERS = 3;

interface Transfer {
  readonly from: unknown;
  readonly to: unknown;
  readonly amount: number;
}

/**
 * Guesses the initial balances by undoing the transfers made before the first read. A transfer that
 * overlaps that read may or may not have taken effect, so there are several guesses. Returns [null]
 * if there would be too many.
 */
function firstBalances(events: readonly RecordedEvent[]): readonly unknown[] {
  const at = events.findIndex(({ type, f }) => type === 'ok' && f === 'read');
  if (at < 0) return [];
  const operations = recordedOperationsOf(events);
  const read = operations.find(({ end }) => end === at)!;
  const begun = operations.filter(
    ({ f, type, call }) => f === 'transfer' && type !== 'fail' && call < at,
  );
  const endedBeforeRead = ({ end }: (typeof begun)[number]): boolean => end < read.call;
  const over = begun.filter(endedBeforeRead).map(({ asked }) => asked as Transfer);
  const doubtful = begun
    .filter((transfer) => !endedBeforeRead(transfer))
    .map(({ asked }) => asked as Transfer);
  if (doubtful.length > MAX_OVERLAPPING_TRANSFERS) return [null];
  const seen = (which: number): readonly Transfer[] =>
    doubtful.filter((_, i) => (which & (1 << i)) !== 0);
  return Array.from({ length: 1 << doubtful.length }, (_, which) =>
    undone(events[at]!.value as Readonly<Record<string, number>>, [...over, ...seen(which)]),
  );
}

function undone(
  balances: Readonly<Record<string, number>>,
  transfers: readonly Transfer[],
): Readonly<Record<string, number>> {
  const before = { ...balances };
  for (const { from, to, amount } of transfers) {
    before[String(from)] = (before[String(from)] ?? 0) + amount;
    before[String(to)] = (before[String(to)] ?? 0) - amount;
  }
  return before;
}
