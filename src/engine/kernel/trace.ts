/**
 * Computes the trace hash, a fingerprint of everything that has happened in a run. It is a rolling
 * 64-bit hash of each event's time, kind, entities and integer payload, and can be read at any
 * point. Tests compare it with stored (golden) values to detect any change in behaviour.
 *
 * Data that is kept only for display or metrics is not hashed. The order of a message's fields
 * affects the hash, and so does a new numeric field, even if it is 0.
 */
import type { Micros } from '../model.ts';
import { hashText, mixHash, upper32Bits } from './random.ts';
import { isRequestOrReply } from './envelopes.ts';
import type { TransitMessage } from './transit.ts';

/**
 * The code of each kind of event in the trace hash. Only append to this list, because the hashes
 * stored in tests depend on these codes.
 */
export const TRACE_EVENT_CODES = {
  started: 1,
  delivered: 2,
  died: 3,
  timeout: 4,
  synced: 5,
  alarm: 6,
  tables: 7,
  cut: 8,
  heal: 9,
  crash: 10,
  restart: 11,
  invoke: 12,
  block: 13,
  unblock: 14,
  hold: 15,
  release: 16,
  pause: 17,
  resume: 18,
  skew: 19,
  set: 20,
  storm: 21,
  move: 22,
  members: 23,
  switch: 24,
  message: 25,
  answer: 26,
  takeover: 27,
  transfer: 28,
} as const;

/**
 * The size limit of the cache of string hashes. Without it, strings that occur only once, such as
 * digests, would make the cache grow forever.
 */
const MAX_CACHED_STRINGS = 4096;

type Fields = Readonly<Record<string, unknown>>;

/** Size of the scratch buffer that collects an event's numbers, so that one loop can hash them all. */
const WORDS = 128;
const words = new Int32Array(WORDS);

/** Buffers an integer of up to 53 bits as one or two words. Returns the next free index. */
function put(at: number, x: number): number {
  words[at] = x;
  if ((x | 0) === x) return at + 1;
  words[at + 1] = upper32Bits(x);
  return at + 2;
}

export class TraceHasher {
  /** The hash's low and high halves. A typed array keeps them as integers, which is faster than floats. */
  private readonly hashHalves = Int32Array.of(0x243f6a88, 0x85a308d3);
  private readonly stringHashCache: Map<string, number>;
  private readonly kindHashCache: { kind: string; hash: number }[] = [];

  constructor(stringHashCache = new Map<string, number>()) {
    this.stringHashCache = stringHashCache;
  }

  event(time: Micros, kind: number, entity: number): void {
    words[0] = kind;
    const end = put(1, time);
    words[end] = entity;
    this.foldIntoHash(end + 1);
  }

  /**
   * Adds a message's delivery or loss to the hash. `numbers` holds the payload's numeric fields, or
   * is null if they must be read from the payload.
   */
  message(
    time: Micros,
    kind: number,
    transit: TransitMessage,
    numbers: readonly number[] | null,
  ): void {
    const { carries, payload } = transit;
    words[0] = kind;
    let end = put(1, time);
    words[end] = transit.id;
    words[end + 1] = transit.from;
    words[end + 2] = transit.to;
    words[end + 3] = transit.classIndex;
    words[end + 4] = this.hashOfKind(transit);
    end = put(put(end + 5, transit.serves), transit.reason.cause);
    if (carries.length > 0) end = this.putAll(end, carries);
    // Hash the payload. If the caller supplied its `numbers`, use those. Otherwise hash all of a
    // request or reply, but only the top-level numbers of a message between replicas.
    if (numbers) end = this.putAll(end, numbers);
    else if (isRequestOrReply(transit)) end = this.putDeeply(end, payload);
    else end = this.hashNumericFields(end, payload as Fields);
    this.foldIntoHash(end);
  }

  integer(x: number): void {
    words[0] = x;
    this.foldIntoHash(1);
  }

  /** Adds an integer of up to 53 bits to the hash. */
  whole(x: number): void {
    this.foldIntoHash(put(0, x));
  }

  text(text: string): void {
    this.integer(this.hashOf(text));
  }

  /** Hashes plain data recursively. */
  deeply(value: unknown): void {
    this.foldIntoHash(this.putDeeply(0, value));
  }

  protected foldIntoHash(end: number): void {
    const { hashHalves: halves } = this;
    let low = halves[0]!;
    let high = halves[1]!;
    for (let i = 0; i < end; i++) {
      const x = words[i]!;
      low = Math.imul(low ^ x, 0x9e3779b1);
      low = (low << 13) | (low >>> 19);
      high = Math.imul((high + x) | 0, 0x85ebca6b);
      high = (high << 17) | (high >>> 15);
    }
    halves[0] = low;
    halves[1] = high;
  }

  /** Folds the buffer into the trace hash if it is nearly full. Returns the index at which to write the next number. */
  private flushIfFull(end: number): number {
    if (end < WORDS - 2) return end;
    this.foldIntoHash(end);
    return 0;
  }

  private hashOf(text: string): number {
    let hash = this.stringHashCache.get(text);
    if (hash === undefined) {
      hash = hashText(text);
      if (this.stringHashCache.size < MAX_CACHED_STRINGS) this.stringHashCache.set(text, hash);
    }
    return hash;
  }

  /**
   * Returns the hash of a message's `kind`. Consecutive messages of the same message class usually
   * have the same kind. The latest hash is therefore cached for each class, which saves a map
   * lookup per message.
   */
  private hashOfKind({ classIndex, kind }: TransitMessage): number {
    const latest = (this.kindHashCache[classIndex] ??= { kind, hash: this.hashOf(kind) });
    if (latest.kind !== kind) {
      latest.kind = kind;
      latest.hash = this.hashOf(kind);
    }
    return latest.hash;
  }

  private putAll(from: number, numbers: readonly number[]): number {
    let end = from;
    for (let i = 0; i < numbers.length; i++) end = put(this.flushIfFull(end), numbers[i]!);
    return end;
  }

  /** Adds an object's top-level numbers and `true` flags to the hash input, in property order. */
  private hashNumericFields(from: number, fields: Fields): number {
    let end = from;
    for (const name in fields) {
      const field = fields[name];
      if (typeof field === 'number') end = put(this.flushIfFull(end), field);
      else if (field === true) end = put(this.flushIfFull(end), 1);
    }
    return end;
  }

  private putDeeply(from: number, value: unknown): number {
    if (typeof value === 'string') return put(this.flushIfFull(from), this.hashOf(value));
    if (typeof value !== 'object' || value === null) return from;
    let end = from;
    if (Array.isArray(value)) {
      // Arrays get indexed loops, because sharing the `for...in` loop with objects would make it slower in V8.
      for (let i = 0; i < value.length; i++)
        if (typeof value[i] === 'number') end = put(this.flushIfFull(end), value[i]);
      for (let i = 0; i < value.length; i++)
        if (typeof value[i] !== 'number') end = this.putDeeply(end, value[i]);
      return end;
    }
    const fields = value as Fields;
    end = this.hashNumericFields(end, fields);
    for (const name in fields) {
      const field = fields[name];
      // An object with a `mark` field is a CRDT value. Its `is` field holds the CRDT's state, which
      // need not be hashed, because `mark` is already a hash of the CRDT's changes.
      if (name === 'is' && 'mark' in fields) continue;
      if (typeof field === 'string' || typeof field === 'object') end = this.putDeeply(end, field);
    }
    return end;
  }

  prefixHash(): number {
    return mixHash(mixHash(this.hashHalves[0]!, this.hashHalves[1]!), 1) >>> 0;
  }

  hash(): string {
    const second = mixHash(mixHash(this.hashHalves[1]!, this.hashHalves[0]!), 2) >>> 0;
    return hex(this.prefixHash()) + hex(second);
  }

  clone(): TraceHasher {
    const copy = new TraceHasher(this.stringHashCache);
    copy.hashHalves.set(this.hashHalves);
    return copy;
  }
}

const hex = (word: number): string => word.toString(16).padStart(8, '0');
