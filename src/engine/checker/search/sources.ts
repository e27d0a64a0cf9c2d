/**
 * Who may have seen whom. An operation taken out of a history takes along whoever could have its answer
 * from it, or the rest would contradict itself for want of it. A part that is whole in this sense and
 * has no order proves that the whole has none: an order of the whole would order the part, too.
 */
import type { RecordedModel, RecordedOperation } from '../../history/recorded.ts';
import { firstUnder } from '../../history/recorded.ts';
import { FREE, saysOf } from './registers.ts';
import type { Says } from './registers.ts';

type Operations = readonly RecordedOperation[];
/** Per operation, by position, the positions of others. */
export type Links = readonly (readonly number[])[];

/** What an operation saw of one value and made of it: a register's, or one key's of a transaction. */
export interface Access extends Says {
  readonly key: string;
}

/** Beyond these they are not compared: each with each, and answers that tell of several others slowly. */
const MOST = 30_000;
const MOST_SLOWLY = 3000;

/** Null where there are too many to tell. The last completion of all may be a refusal: it is heard. */
export function sourcesOf(model: RecordedModel, known: Operations): Links | null {
  if (known.length > MOST) return null;
  const last = Math.max(...known.map(({ end }) => end).filter((end) => end < Infinity));
  // What was refused only now may have been seen before.
  const heard = known.map((operation): RecordedOperation => {
    const refused = operation.type === 'fail' && operation.end === last;
    return refused ? { ...operation, type: 'info' } : operation;
  });
  const accesses = heard.map((operation) => accessesOf(model, operation));
  if (accesses.every((each) => each !== null)) return sourcesOfValues(known, accesses);
  if (known.length > MOST_SLOWLY) return null;
  return heard.map((reader) =>
    heard.flatMap((other, at) =>
      other !== reader && other.type !== 'fail' && restsOn(reader, other) ? [at] : [],
    ),
  );
}

/** Null: the state is more than values that are replaced. */
export function accessesOf(
  model: RecordedModel,
  operation: RecordedOperation,
): readonly Access[] | null {
  switch (model) {
    case 'register':
    case 'update-register':
    case 'cas-register':
    case 'cas-jepsen':
    case 'cas-strict':
    case 'mutex': {
      const says = saysOf(model, operation);
      return says ? [{ key: '', ...says }] : [];
    }
    case 'multi-register':
    case 'rw-register':
      return operation.type === 'fail'
        ? []
        : accessesOfTransaction(operation, model === 'rw-register');
    case 'list-append':
    case 'unordered-queue':
    case 'kv-append':
    case 'queue':
    case 'set':
    case 'counter':
    case 'bank':
    case 'eventual-set':
    case 'eventual-counter':
    case 'unchecked':
    case 'merging':
      return null;
  }
}

function accessesOfTransaction(
  { type, asked, answered }: RecordedOperation,
  isNilSeen: boolean,
): readonly Access[] {
  const steps = (type === 'ok' ? answered : asked) as readonly (readonly unknown[])[];
  return steps.flatMap(([f, name, value]): Access[] => {
    const key = String(name);
    if (f === 'write' || f === 'w') return [{ key, made: value }];
    return type === 'ok' && (isNilSeen || value !== null) ? [{ key, saw: value }] : [];
  });
}

/** What an object of such a model held under a key before the first event. */
export function initialUnder(model: RecordedModel, init: unknown, key: string): unknown {
  if (model === 'mutex') return FREE;
  return model === 'multi-register' || model === 'rw-register' ? firstUnder(init, key) : init;
}

export const isSame = (a: unknown, b: unknown): boolean =>
  a === b || JSON.stringify(a) === JSON.stringify(b);

/** A value that an operation made. */
export interface Making {
  readonly at: number;
  readonly key: string;
  readonly value: unknown;
  readonly call: number;
  /** Infinity where it may not have happened, or not yet. */
  readonly end: number;
}

export function makingsOf(
  known: Operations,
  accesses: readonly (readonly Access[])[],
): readonly Making[] {
  return accesses.flatMap((each, at) => {
    const { call, type, end } = known[at]!;
    return each
      .filter((access) => 'made' in access)
      .map(({ key, made: value }) => {
        return { at, key, value, call, end: type === 'ok' ? end : Infinity };
      });
  });
}

/** Those that an operation may have seen: made before it ended, and not surely replaced before it began. */
export function seeable(
  makings: readonly Making[],
  { call, end }: Pick<RecordedOperation, 'call' | 'end'>,
): readonly Making[] {
  let replaced = -Infinity;
  for (const made of makings) if (made.end < call) replaced = Math.max(replaced, made.call);
  return makings.filter((made) => made.call < end && made.end >= replaced);
}

function sourcesOfValues(known: Operations, accesses: readonly (readonly Access[])[]): Links {
  const makings = new Map<string, Making[]>();
  for (const making of makingsOf(known, accesses)) {
    const ofKey = makings.get(making.key);
    if (ofKey) ofKey.push(making);
    else makings.set(making.key, [making]);
  }
  return accesses.map((each, reader) =>
    each.flatMap((access) => {
      const sees = 'saw' in access;
      if (!sees && !('missed' in access)) return [];
      const value = sees ? access.saw : access.missed;
      const fits = (made: Making): boolean =>
        made.at !== reader && isSame(made.value, value) === sees;
      const ofKey = makings.get(access.key) ?? [];
      const sources = seeable(ofKey, known[reader]!).filter(fits);
      if (sources.length > 0 || !sees) return sources.map(({ at }) => at);
      // What was surely replaced by then is no source, but it tells where the value was from.
      const old = ofKey.findLast((made) => made.call < known[reader]!.end && fits(made));
      return old ? [old.at] : [];
    }),
  );
}

/** Whether an answer may be what it is because of another operation. */
function restsOn(reader: RecordedOperation, other: RecordedOperation): boolean {
  const { f, type, asked, answered, end } = reader;
  if (other.call > end) return false;
  switch (f) {
    case 'get':
      return other.f !== 'get' && type === 'ok' && String(answered).includes(String(other.asked));
    // What was taken out of a queue was put in; what is no longer in it was taken out.
    case 'dequeue':
      return other.f === 'enqueue' && type === 'ok' && isSame(answered, other.asked);
    case 'enqueue':
      return other.f === 'dequeue' && (other.type !== 'ok' || isSame(other.answered, asked));
    case 'read': {
      if (type !== 'ok' || other.f === 'read') return false;
      if (!Array.isArray(answered)) return true;
      return (other.f === 'add') === answered.some((member) => isSame(member, other.asked));
    }
    case 'transfer':
      return other.f === 'transfer' && isSame(partner(other, 'to'), partner(reader, 'from'));
    default:
      return false;
  }
}

const partner = ({ asked }: RecordedOperation, side: 'from' | 'to'): unknown =>
  (asked as Readonly<Record<string, unknown>>)[side];
