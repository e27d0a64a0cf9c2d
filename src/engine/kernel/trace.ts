/**
 * The rolling trace hash over (time, kind, entities, payload integers) of every event, readable at any
 * moment. Notes, frames and meters are not in it.
 */
import type { Micros } from '../model.ts';
import { hashText, mix, upper } from './draws.ts';
import { isClientLeg } from './letters.ts';
import type { Transit } from './transit.ts';

/** What an event is, in the trace. Numbers are part of every golden hash: only ever append. */
export const TRACED = {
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
} as const;

/** Kinds and keys are few; digests are not worth remembering. */
const TEXTS_KEPT = 4096;

type Fields = Readonly<Record<string, unknown>>;

/** What is about to be mixed; empty between two calls of a trace. One loop over all of an event is far less code. */
const WORDS = 128;
const words = new Int32Array(WORDS);

/** Writes a whole number of up to 53 bits as one word or two; returns where the next goes. */
function put(at: number, x: number): number {
  words[at] = x;
  if ((x | 0) === x) return at + 1;
  words[at + 1] = upper(x);
  return at + 2;
}

export class Trace {
  /** Low and high. As fields they would be kept in floating point, and converted twice for each number. */
  private readonly lanes = Int32Array.of(0x243f6a88, 0x85a308d3);
  /** Hashes of texts met before; shared by clones. */
  private readonly texts: Map<string, number>;

  constructor(texts = new Map<string, number>()) {
    this.texts = texts;
  }

  event(time: Micros, kind: number, entity: number): void {
    words[0] = kind;
    const end = put(1, time);
    words[end] = entity;
    this.fold(end + 1);
  }

  /** The event of a message that ends, and what it is. `numbers`: of its own fields, where they are at hand. */
  message(time: Micros, kind: number, transit: Transit, numbers: readonly number[] | null): void {
    const { carries, payload } = transit;
    words[0] = kind;
    let end = put(1, time);
    words[end] = transit.id;
    words[end + 1] = transit.from;
    words[end + 2] = transit.to;
    words[end + 3] = transit.classIndex;
    words[end + 4] = this.hashOf(transit.kind);
    end = put(put(end + 5, transit.serves), transit.reason.cause);
    if (carries.length > 0) end = this.putAll(end, carries);
    // A replica's state shows in its own fields; of clients the trace keeps every word.
    if (numbers) end = this.putAll(end, numbers);
    else if (isClientLeg(transit)) end = this.putDeeply(end, payload);
    else end = this.putNumbers(end, payload as Fields);
    this.fold(end);
  }

  /** Mixes a 32-bit integer. */
  integer(x: number): void {
    words[0] = x;
    this.fold(1);
  }

  /** Mixes a whole number of up to 53 bits. */
  whole(x: number): void {
    this.fold(put(0, x));
  }

  text(text: string): void {
    this.integer(this.hashOf(text));
  }

  /** Mixes a plain value with all that it contains: numbers first, then what else there is. */
  deeply(value: unknown): void {
    this.fold(this.putDeeply(0, value));
  }

  /** Mixes the first `end` words into both lanes. */
  protected fold(end: number): void {
    const { lanes } = this;
    let low = lanes[0]!;
    let high = lanes[1]!;
    for (let i = 0; i < end; i++) {
      const x = words[i]!;
      low = Math.imul(low ^ x, 0x9e3779b1);
      low = (low << 13) | (low >>> 19);
      high = Math.imul((high + x) | 0, 0x85ebca6b);
      high = (high << 17) | (high >>> 15);
    }
    lanes[0] = low;
    lanes[1] = high;
  }

  /** Where the next number has room. */
  private room(end: number): number {
    if (end < WORDS - 2) return end;
    this.fold(end);
    return 0;
  }

  private hashOf(text: string): number {
    let hash = this.texts.get(text);
    if (hash === undefined) {
      hash = hashText(text);
      if (this.texts.size < TEXTS_KEPT) this.texts.set(text, hash);
    }
    return hash;
  }

  private putAll(from: number, numbers: readonly number[]): number {
    let end = from;
    for (let i = 0; i < numbers.length; i++) end = put(this.room(end), numbers[i]!);
    return end;
  }

  /** The numbers among the own fields of plain data, in the order in which the code writes them. */
  private putNumbers(from: number, fields: Fields): number {
    let end = from;
    for (const name in fields) {
      const field = fields[name];
      if (typeof field === 'number') end = put(this.room(end), field);
      else if (field === true) end = put(this.room(end), 1);
    }
    return end;
  }

  private putDeeply(from: number, value: unknown): number {
    if (typeof value === 'string') return put(this.room(from), this.hashOf(value));
    if (typeof value !== 'object' || value === null) return from;
    let end = from;
    if (Array.isArray(value)) {
      // By index: a `for in` that has met arrays is slower with objects, too.
      for (let i = 0; i < value.length; i++)
        if (typeof value[i] === 'number') end = put(this.room(end), value[i]);
      for (let i = 0; i < value.length; i++)
        if (typeof value[i] !== 'number') end = this.putDeeply(end, value[i]);
      return end;
    }
    const fields = value as Fields;
    end = this.putNumbers(end, fields);
    for (const name in fields) {
      const field = fields[name];
      // What has a mark is the same wherever that is.
      if (name === 'is' && 'mark' in fields) continue;
      if (typeof field === 'string' || typeof field === 'object') end = this.putDeeply(end, field);
    }
    return end;
  }

  /** The first 32 bits of the hash, unsigned: what a link carries. */
  prefixHash(): number {
    return mix(mix(this.lanes[0]!, this.lanes[1]!), 1) >>> 0;
  }

  /** 16 hex digits. */
  hash(): string {
    const second = mix(mix(this.lanes[1]!, this.lanes[0]!), 2) >>> 0;
    return hex(this.prefixHash()) + hex(second);
  }

  clone(): Trace {
    const copy = new Trace(this.texts);
    copy.lanes.set(this.lanes);
    return copy;
  }
}

const hex = (word: number): string => word.toString(16).padStart(8, '0');
