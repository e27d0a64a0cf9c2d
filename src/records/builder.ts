/**
 * Puts a history together event by event and refuses what could not have been recorded: two open
 * operations of one process, an answer nobody asked for. The first thing wrong stands for the whole
 * history; nothing of it is judged then.
 */
import { isTransactional } from '../engine/index.ts';
import type { RecordedEvent, RecordedHistory, RecordedModel } from '../engine/index.ts';
import { compareAnswers, spelledOut, withWholeSteps } from './answers.ts';
import { beginnings } from './initial.ts';
import type { Beginning } from './initial.ts';
import { RECORD_LIMITS } from './limits.ts';
import { inferModel, isTransaction, misfit, misfitFirst, MODELS, OPERATIONS } from './models.ts';
import type { Origin } from './models.ts';
import { RecordError, shown } from './problem.ts';
import { saysAbsent } from './status.ts';
import { Warnings } from './warnings.ts';
import type { RecordWarning } from './warnings.ts';

/** An event as its notation gives it: nothing is known of its fields yet. */
export interface RawEvent {
  readonly process: unknown;
  readonly type: unknown;
  readonly f: unknown;
  readonly value: unknown;
  /** Undefined: the notation has none; it may stand in the value. */
  readonly key: unknown;
  /** Its other fields by name: why it failed, when it was, and what the recorder added. */
  readonly others?: Readonly<Record<string, unknown>>;
}

/** What a file says of a history; what it does not say is undefined. */
export interface Said {
  readonly id: string;
  readonly model: RecordedModel | undefined;
  readonly init: unknown;
  /** Whether each value begins with its key (Jepsen's independent keys). */
  readonly independent: boolean | undefined;
  /** The file itself names the model, as ours do: then a history may be without answers, or empty. */
  readonly isDeclared: boolean;
}

export interface Built {
  readonly history: RecordedHistory;
  /** How it, or each of its objects, may have begun, where the file does not say it; else none. */
  readonly beginnings: readonly Beginning[];
  /** Every model that knows its operations, where nobody said which one it is of; else none. */
  readonly fits: readonly RecordedModel[];
  readonly isDeclared: boolean;
  readonly warnings: readonly RecordWarning[];
}

interface Open {
  readonly event: RecordedEvent;
  readonly line: number;
}

const TYPES: readonly string[] = ['invoke', 'ok', 'fail', 'info'] satisfies RecordedEvent['type'][];

/** Fields of Jepsen's events that do not change what an operation means, */
const NEUTRAL = new Set(['index', 'time', 'node', 'final?']);
/** and those that say why it was not ok. */
const REASONS = new Set(['error', 'exception']);

/** Operations after which their key exists. */
const WRITES = new Set(['write', 'put', 'append', 'cas', 'update', 'add']);

export class HistoryBuilder {
  readonly warnings = new Warnings();
  private events: RecordedEvent[] = [];
  /** Of each event. */
  readonly lines: number[] = [];
  private readonly open = new Map<number | string, Open>();
  /** Processes whose last operation nobody knows the end of, and where that was said. */
  private readonly gone = new Map<number | string, number>();
  private keyed = false;
  /** Positions of failures that say that their key did not exist. */
  private readonly absences = new Set<number>();
  /** Of a history that begins with a completed transaction: what is wrong if an invocation follows. */
  private uninvoked: RecordError | null = null;

  get length(): number {
    return this.events.length;
  }

  add(raw: RawEvent, line: number): void {
    // What breaks the network is no client.
    if (raw.process === 'nemesis') return;
    if (this.events.length === RECORD_LIMITS.events) {
      throw new RecordError('too-many', line, { limit: RECORD_LIMITS.events });
    }
    const open = this.open.get(raw.process as number | string);
    const event = checked(raw, line, open?.event.f, this.length);
    if (raw.key !== undefined && raw.key !== null) this.keyed = true;
    if (
      this.length === 0 &&
      event.type !== 'invoke' &&
      isTransaction(withWholeSteps(event.value))
    ) {
      this.uninvoked = completesNothing(event, line);
    }
    if (this.uninvoked) {
      if (event.type === 'invoke') throw this.uninvoked;
      this.push({ ...event, type: 'invoke' }, line);
    } else if (event.type === 'invoke') {
      if (raw.process === undefined) throw new RecordError('missing', line, { field: 'process' });
      this.begin(event, line, open);
    } else this.finish(event, line, open);
    if (raw.others) this.noteOthers(raw.others, event, line);
    this.push(raw.others?.['final?'] === true ? { ...event, isFinal: true } : event, line);
  }

  private push(event: RecordedEvent, line: number): void {
    this.events.push(event);
    this.lines.push(line);
  }

  private noteOthers(
    others: NonNullable<RawEvent['others']>,
    { type }: RecordedEvent,
    line: number,
  ) {
    if (type === 'fail' && saysAbsent(others['error'])) this.absences.add(this.length);
    for (const [field, value] of Object.entries(others)) {
      const isReason = REASONS.has(field) && (type === 'fail' || type === 'info');
      if (value === null || isReason || NEUTRAL.has(field)) continue;
      this.warnings.add('unread-field', line, { field: shown(field) });
    }
  }

  private begin(event: RecordedEvent, line: number, open: Open | undefined): void {
    const since = open?.line ?? this.gone.get(event.process);
    if (since !== undefined) {
      const process = shown(event.process);
      throw new RecordError(open ? 'busy' : 'gone', line, { process, since });
    }
    this.open.set(event.process, { event, line });
  }

  private finish(event: RecordedEvent, line: number, open: Open | undefined): void {
    if (!open) throw completesNothing(event, line);
    if (open.event.f !== event.f || open.event.key !== event.key) {
      const parameters = {
        process: shown(event.process),
        asked: subject(open.event),
        answered: subject(event),
      };
      throw new RecordError('other-operation', line, { ...parameters, since: open.line });
    }
    this.open.delete(event.process);
    if (event.type === 'info') this.gone.set(event.process, line);
  }

  /** The history, or an error at the line that makes it none. */
  build(said: Said, origin: Origin, line: number): Built {
    const { id, model: named, init, isDeclared } = said;
    if (this.events.length === 0 && !isDeclared) throw new RecordError('no-history', line);
    if (said.independent ?? (!this.keyed && isIndependent(this.events))) {
      this.events = this.separated();
    }
    if (isUnderOtherNames(this.events)) this.events = this.events.map(asTransaction);
    const model = named ?? inferModel(this.events, origin);
    const isUntimed = this.uninvoked !== null;
    if (this.uninvoked && !isTransactional(model)) throw this.uninvoked;
    if (isUntimed) this.warnings.add('no-invocations', null);
    const events = this.events.map((event) => spelledOut(model, event));
    events.forEach((event, at) => this.check(model, event, at));
    compareAnswers(events, this.lines, this.warnings);
    // Null is a value of registers only; to the others it says nothing.
    const isSaid = init !== undefined && (init !== null || misfitFirst(model, null) === null);
    const absent = this.absentKeys();
    const possible = isSaid ? [] : beginnings(model, events, absent, named !== undefined);
    if (possible.some(({ values }) => values.length === 0)) {
      throw new RecordError('no-beginning', line, { model });
    }
    const first = isSaid ? ordered(init) : firstOf(possible);
    const expected = misfitFirst(model, first);
    if (model === 'bank' && first === null) this.warnings.add('unknown-balances', null);
    else if (expected) {
      throw new RecordError('unsuited', line, { f: 'init', expected, found: shown(first) });
    }
    const isFit = (each: RecordedModel): boolean =>
      each !== 'merging' &&
      (!isUntimed || isTransactional(each)) &&
      events.every((event) => misfit(each, event) === null);
    return {
      history: { id, model, init: first, events, ...(isUntimed && { isUntimed }) },
      beginnings: possible,
      fits: named ? [] : MODELS.filter(isFit),
      isDeclared,
      warnings: this.warnings.all,
    };
  }

  /** Keys that a failure found absent. No model checks a failure, so one after the key existed is warned of. */
  private absentKeys(): ReadonlySet<string | null> {
    const absent = new Set<string | null>();
    if (this.absences.size === 0) return absent;
    // What showed that the key exists: by key, and by process as of its invocation.
    const existing = new Map<string | null, 'write' | 'read'>();
    const before = new Map<number | string, 'write' | 'read' | undefined>();
    this.events.forEach(({ process, type, f, key, value }, at) => {
      if (type === 'invoke') before.set(process, existing.get(key));
      if (type === 'ok' && WRITES.has(f)) existing.set(key, 'write');
      const hasValue = (f === 'read' && value !== null) || (f === 'get' && Boolean(value));
      if (type === 'ok' && hasValue && !existing.has(key)) existing.set(key, 'read');
      if (!this.absences.has(at)) return;
      absent.add(key);
      const proof = before.get(process);
      if (proof) this.warnings.add(`absent-after-${proof}`, this.lines[at]!);
    });
    return absent;
  }

  private check(model: RecordedModel, event: RecordedEvent, at: number): void {
    const found = misfit(model, event);
    if (found === null) return;
    const { f, value } = event;
    if (found.expected === null) {
      const known = Object.keys(OPERATIONS[model]).join(', ');
      throw new RecordError('unknown-operation', this.lines[at]!, { f: shown(f), model, known });
    }
    const parameters = { f, expected: found.expected, found: shown(value) };
    throw new RecordError('unsuited', this.lines[at]!, parameters);
  }

  /** The same events with the key out of their values. */
  private separated(): RecordedEvent[] {
    const asked = new Map<number | string, { readonly key: string; readonly line: number }>();
    return this.events.map((event, at) => {
      const { process, type, f, value } = event;
      const line = this.lines[at]!;
      const pair = keyedValue(event);
      if (type === 'invoke') {
        if (pair === null) {
          throw new RecordError('unsuited', line, { f, expected: 'keyed', found: shown(value) });
        }
        const key = String(pair[0]);
        asked.set(process, { key, line });
        return { ...event, key, value: pair[1] };
      }
      const { key, line: since } = asked.get(process)!;
      const same = pair !== null && String(pair[0]) === key;
      // An error may stand where the value was; an answer must be about what was asked.
      if (!same && type === 'ok') {
        const answered = pair === null ? shown(value) : `${f} ${shown(pair[0])}`;
        const parameters = { process: shown(process), asked: `${f} ${key}`, answered, since };
        throw new RecordError('other-operation', line, parameters);
      }
      return { ...event, key, value: same ? pair[1] : value };
    });
  }
}

const completesNothing = ({ process, type }: RecordedEvent, line: number): RecordError =>
  new RecordError('completes-nothing', line, { process: shown(process), type });

/** The likeliest of each. */
function firstOf(beginnings: readonly Beginning[]): unknown {
  const [only] = beginnings;
  if (beginnings.length === 1 && only!.key === null) return only!.values[0];
  return Object.fromEntries(beginnings.map(({ key, values }) => [String(key), values[0]]));
}

/** Key and value, as `[7 [1 2]]`; some write a cas as `[7 1 2]`. */
function keyedValue({ f, value }: RecordedEvent): readonly [unknown, unknown] | null {
  if (!Array.isArray(value)) return null;
  const [key, ...rest] = value as readonly unknown[];
  if (rest.length === 1) return [key, rest[0]];
  return f === 'cas' && rest.length === 2 ? [key, rest] : null;
}

/** Some call a transaction that only reads a read, and any other a write. */
const isUnderOtherNames = (events: readonly RecordedEvent[]): boolean =>
  events.every(
    ({ type, f, value }) =>
      (f === 'read' || f === 'write') &&
      (isTransaction(value) || (type !== 'invoke' && type !== 'ok')),
  );

const asTransaction = (event: RecordedEvent): RecordedEvent => ({ ...event, f: 'txn' });

/**
 * Whether every operation names its key first. Pairs alone may be the values of a single object, but none
 * of its reads begins as `[7 nil]`, its cas not as `[7 [1 2]]`, and its transaction not as `[7 [[:r 1 nil]]]`.
 */
function isIndependent(events: readonly RecordedEvent[]): boolean {
  let isShown = false;
  for (const event of events) {
    if (event.type !== 'invoke') continue;
    const [key, asked] = keyedValue(event) ?? [];
    if (typeof key !== 'number' && typeof key !== 'string') return false;
    const isNested = (event.f === 'cas' || event.f === 'txn') && Array.isArray(asked);
    isShown ||= asked === null || isNested;
  }
  return isShown;
}

const subject = ({ f, key }: RecordedEvent): string => shown(key === null ? f : `${f} ${key}`);

/** Elle's own tests leave out `f`, and without invocations the process: each is then one of its own. */
function checked(
  raw: RawEvent,
  line: number,
  asked: string | undefined,
  at: number,
): RecordedEvent {
  const { type, value, key } = raw;
  const f = raw.f ?? asked ?? (isTransaction(withWholeSteps(value)) ? 'txn' : undefined);
  const process = raw.process === undefined && f === 'txn' ? `#${at >> 1}` : raw.process;
  const wrong = (field: string, expected: string, found: unknown): never => {
    if (found === undefined) throw new RecordError('missing', line, { field });
    throw new RecordError('wrong-type', line, { field, expected, found: shown(found) });
  };
  if (typeof process !== 'number' && typeof process !== 'string') {
    return wrong('process', 'name', process);
  }
  const kind = typeof type === 'string' ? type.trim().toLowerCase() : '';
  if (!TYPES.includes(kind)) return wrong('type', 'type', type);
  if (typeof f !== 'string') return wrong('f', 'text', f);
  if (key !== undefined && key !== null && typeof key !== 'string' && typeof key !== 'number') {
    return wrong('key', 'name', key);
  }
  return {
    process,
    type: kind as RecordedEvent['type'],
    f,
    value: ordered(value ?? null),
    key: key === undefined || key === null ? null : String(key),
  };
}

/** Maps that hold the same are the same, however they were written: their keys are put in order. */
function ordered(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) {
    const isFlat = value.every((part) => typeof part !== 'object' || part === null);
    return isFlat ? value : value.map(ordered);
  }
  const fields = Object.entries(value).map(([key, of]) => [key, ordered(of)] as const);
  return Object.fromEntries(fields.sort(([a], [b]) => (a < b ? -1 : 1)));
}
