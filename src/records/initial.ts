/** The state before the first event, where a file does not say it. */
import { byKey, operationsOf } from '../engine/index.ts';
import type { RecordedEvent, RecordedModel } from '../engine/index.ts';

/** How many beginnings are worth a check of their own. */
const POSSIBLE = 8;

/** Of one object, or of all together. */
export interface Beginning {
  /** Null: of the whole. */
  readonly key: string | null;
  /** What it may have been, the likeliest first; none: it cannot be known from the events. */
  readonly values: readonly unknown[];
  readonly doubts?: readonly Doubt[];
}

/** A value that a key showed before any write gave it that: its initial value, or a bug. */
export interface Doubt {
  readonly key: string | null;
  readonly value: unknown;
  /** It is taken for a bug. */
  readonly isRejected: boolean;
}

/**
 * Keys that are objects of their own may each have begun with something else. `absent`: keys of which a
 * failure said that they did not exist. `isNamed`: the model was asked for, not inferred.
 */
export function beginnings(
  model: RecordedModel,
  events: readonly RecordedEvent[],
  absent: ReadonlySet<string | null>,
  isNamed: boolean,
): readonly Beginning[] {
  if (model === 'multi-register') return [firstTable(events)];
  if (!OWN.has(model)) return [{ key: null, values: beginningsOf(model, events) }];
  if (events.length === 0) return [{ key: null, values: [null] }];
  const origins = new Origins();
  for (const event of events) {
    const { type, f, key } = event;
    if (type === 'invoke' && f !== 'read') origins.written(key, madeBy(event));
    if (type === 'ok' && f !== 'write') origins.read(key, seenBy(event));
  }
  return [...byKey(events)].map(([key, own]) => {
    const candidates = firstValues(own);
    const answers = own.filter(({ type }) => type === 'ok');
    const isNil = ({ f, value }: RecordedEvent): boolean => f === 'read' && value === null;
    // Unless somebody emptied it, a key that was found absent began so.
    if (!origins.wasGiven(key, null)) {
      const isJepsen = model === 'cas-jepsen';
      if (absent.has(key) || (!isJepsen && answers.some(isNil))) return { key, values: [null] };
      // To Jepsen's model nil is no answer. Where that model is only inferred, a first answer of nil means absent.
      if (isJepsen && !isNamed && answers.slice(0, 1).some(isNil)) {
        const unwritten = candidates.filter((value) => origins.isUnwritten(key, value));
        const doubts = unwritten.map((value) => ({ key, value, isRejected: true }));
        return { key, values: [null], doubts };
      }
    }
    const possible = candidates.filter((value) => !origins.isAnothers(key, value));
    // What the key was given later may have been read from that write.
    const isGiven = (value: unknown): number => Number(origins.wasGiven(key, value));
    return {
      key,
      values: possible.sort((a, b) => isGiven(a) - isGiven(b)).slice(0, POSSIBLE),
      doubts: candidates.flatMap((value) => origins.doubtOf(key, value) ?? []),
    };
  });
}

type KeysByValue = Map<string, Set<string | null>>;

/** Which keys were given each value, and which showed it before that. Events come in their order. */
class Origins {
  private readonly given: KeysByValue = new Map();
  private readonly unwritten: KeysByValue = new Map();
  /** Values that a key showed before any key was given them: all may begin with 0. */
  private readonly early = new Set<string>();

  written(key: string | null, value: unknown): void {
    const name = JSON.stringify(value);
    this.given.set(name, (this.given.get(name) ?? new Set()).add(key));
  }

  read(key: string | null, value: unknown): void {
    if (value === null || this.wasGiven(key, value)) return;
    const name = JSON.stringify(value);
    if (!this.given.has(name)) this.early.add(name);
    this.unwritten.set(name, (this.unwritten.get(name) ?? new Set()).add(key));
  }

  wasGiven(key: string | null, value: unknown): boolean {
    return this.given.get(JSON.stringify(value))?.has(key) === true;
  }

  /** Whether the key showed the value before it was given it. */
  isUnwritten(key: string | null, value: unknown): boolean {
    return this.unwritten.get(JSON.stringify(value))?.has(key) === true;
  }

  /** Whether only other keys were given it, and no key showed it before that: then the store mixed keys up. */
  isAnothers(key: string | null, value: unknown): boolean {
    const name = JSON.stringify(value);
    const isWritten = value !== null && this.given.has(name);
    return isWritten && !this.wasGiven(key, value) && !this.early.has(name);
  }

  /**
   * Of a value that the key showed when only other keys had been given it. If the key is given it too, later,
   * values repeat, and this one may well be the initial value of all.
   */
  doubtOf(key: string | null, value: unknown): Doubt | null {
    if (!this.isUnwritten(key, value) || this.early.has(JSON.stringify(value))) return null;
    return { key, value, isRejected: this.isAnothers(key, value) };
  }
}

const seenBy = ({ f, value }: RecordedEvent): unknown =>
  f === 'read' ? value : Array.isArray(value) ? (value[0] as unknown) : null;

const madeBy = ({ f, value }: RecordedEvent): unknown =>
  f === 'cas' && Array.isArray(value) ? (value[1] as unknown) : value;

const OWN: ReadonlySet<RecordedModel> = new Set([
  'register',
  'update-register',
  'cas-register',
  'cas-jepsen',
  'cas-strict',
]);

function beginningsOf(model: RecordedModel, events: readonly RecordedEvent[]): readonly unknown[] {
  switch (model) {
    case 'kv-append':
      return [''];
    case 'counter':
    case 'eventual-counter':
      return [0];
    case 'set':
    case 'eventual-set':
    case 'queue':
    case 'unordered-queue':
      return [[]];
    // In Elle's transactions every key begins as nil.
    case 'list-append':
    case 'rw-register':
      return [{}];
    case 'bank':
      return firstBalances(events);
    case 'multi-register':
    case 'register':
    case 'update-register':
    case 'cas-register':
    case 'cas-jepsen':
    case 'cas-strict':
    case 'mutex':
    case 'merging':
    default:
      return [null];
  }
}

/**
 * A register's: whatever was seen by an operation that began before any change was over, then a value
 * that nobody ever saw, then what a cas expected that may have happened.
 */
function firstValues(events: readonly RecordedEvent[]): readonly unknown[] {
  const changed = new Set<string | null>();
  const refused = refusedOnly(events);
  const early = new Set<number | string>();
  const [seen, expected] = [new Map<string, unknown>(), new Map<string, unknown>()];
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

/** What only writes that failed would have made, as text: nobody can have seen it, at the beginning neither. */
function refusedOnly(events: readonly RecordedEvent[]): ReadonlySet<string> {
  const isChange = ({ f }: RecordedEvent): boolean => f === 'write' || f === 'cas';
  const open = new Map<number | string, string>();
  const [failed, others] = [new Set<string>(), new Set<string>()];
  for (const event of events) {
    const { process, type, f } = event;
    if (type === 'invoke' && isChange(event)) open.set(process, JSON.stringify(madeBy(event)));
    const value = open.get(process);
    if (type === 'invoke' || value === undefined) continue;
    open.delete(process);
    if (type !== 'fail') others.add(value);
    // A cas fails because of what is there, which may be what it would have made.
    else if (f === 'write') failed.add(value);
  }
  for (const value of [...others, ...open.values()]) failed.delete(value);
  return failed;
}

/** Of a table of registers: what transactions read and nobody can have written by then. */
function firstTable(events: readonly RecordedEvent[]): Beginning {
  const origins = new Origins();
  const table = new Map<string, unknown>();
  for (const { type, value } of events) {
    // An error may stand where the others have their steps.
    if (type !== 'invoke' && type !== 'ok') continue;
    for (const [f, name, of] of value as readonly (readonly [string, string | number, unknown])[]) {
      const key = String(name);
      if (f.startsWith('w')) origins.written(key, of);
      else if (type === 'ok' && of !== null) {
        origins.read(key, of);
        if (!origins.wasGiven(key, of) && !table.has(key)) table.set(key, of);
      }
    }
  }
  const possible = [...table].filter(([key, of]) => !origins.isAnothers(key, of));
  const doubts = [...table].flatMap(([key, of]) => origins.doubtOf(key, of) ?? []);
  return { key: null, values: [Object.fromEntries(possible)], doubts };
}

/** How many transfers may or may not have been seen by the first read, each one or the other. */
const DOUBTFUL = 3;

interface Transfer {
  readonly from: unknown;
  readonly to: unknown;
  readonly amount: number;
}

/**
 * What the first read saw, without what had been transferred by then: all that was over before it began,
 * and of what went on meanwhile each part that it may have seen. Null where that is too many: the check then
 * begins with whatever the first read says.
 */
function firstBalances(events: readonly RecordedEvent[]): readonly unknown[] {
  const at = events.findIndex(({ type, f }) => type === 'ok' && f === 'read');
  if (at < 0) return [];
  const operations = operationsOf(events);
  const read = operations.find(({ end }) => end === at)!;
  const begun = operations.filter(
    ({ f, type, call }) => f === 'transfer' && type !== 'fail' && call < at,
  );
  const [over, doubtful] = [true, false].map((isOver) =>
    begun.filter(({ end }) => end < read.call === isOver).map(({ asked }) => asked as Transfer),
  ) as [Transfer[], Transfer[]];
  if (doubtful.length > DOUBTFUL) return [null];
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
