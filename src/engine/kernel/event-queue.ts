/**
 * A 4-ary heap of events, ordered by time and then by insertion order. Each key packs both into one double, so the heap
 * can span only 2.4 hours of simulated time. Later events wait in a separate list.
 */
import type { Micros } from '../model.ts';

const SEQUENCES = 2 ** 20;
const SEQUENCE = 1 / SEQUENCES;
const HORIZON: Micros = 2 ** 33;
/** The root's index, chosen so that each group of four children starts at a multiple of four. */
const ROOT = 3;

export class EventQueue {
  // The keys of a 4-ary min-heap. Unused slots hold Infinity, so comparing four children needs no bounds check.
  private keys = new Float64Array(64).fill(Infinity);
  private values = new Int32Array(64);
  private end = ROOT;
  /** True if a pop left the root empty. The next push fills the root directly, which saves a heap operation. */
  private vacant = false;
  private base: Micros = 0;
  private sequence = 0;
  /** Events too far ahead for the heap (at or after `base + HORIZON`), in insertion order. */
  private far: { readonly time: Micros; readonly value: number }[] = [];

  get size(): number {
    return this.end - ROOT - (this.vacant ? 1 : 0) + this.far.length;
  }

  /** Adds an event. `time` must not be before the last popped event; `value` is any 32-bit integer. */
  push(time: Micros, value: number): void {
    const ahead = time - this.base;
    if (ahead >= HORIZON) {
      this.far.push({ time, value });
      return;
    }
    if (this.sequence === SEQUENCES) this.renumber();
    const key = ahead * SEQUENCES + this.sequence++;
    if (this.vacant) {
      this.vacant = false;
      this.sink(key, value);
    } else {
      this.rise(key, value);
    }
  }

  nextTime(): Micros {
    if (this.vacant) this.fill();
    if (this.end > ROOT) return this.base + Math.floor(this.keys[ROOT]! * SEQUENCE);
    return this.far.length === 0 ? Infinity : this.nearestFar();
  }

  /** Removes the next event and returns its value. Throws RangeError if the queue is empty. */
  pop(): number {
    if (this.vacant) this.fill();
    if (this.end === ROOT) this.advance();
    this.vacant = true;
    return this.values[ROOT]!;
  }

  clone(): EventQueue {
    const copy = new EventQueue();
    copy.keys = this.keys.slice();
    copy.values = this.values.slice();
    copy.end = this.end;
    copy.vacant = this.vacant;
    copy.base = this.base;
    copy.sequence = this.sequence;
    copy.far = this.far.slice();
    return copy;
  }

  private fill(): void {
    this.vacant = false;
    const last = --this.end;
    const key = this.keys[last]!;
    this.keys[last] = Infinity;
    if (last > ROOT) this.sink(key, this.values[last]!);
  }

  private sink(key: number, value: number): void {
    const { keys, values, end } = this;
    let hole = ROOT;
    let child = ROOT + 1;
    while (child < end) {
      // Find the smallest child without conditional jumps, which the CPU would often mispredict here.
      const left = child + +(keys[child + 1]! < keys[child]!);
      const right = child + 2 + +(keys[child + 3]! < keys[child + 2]!);
      const least = left + (right - left) * +(keys[right]! < keys[left]!);
      const leastKey = keys[least]!;
      if (leastKey >= key) break;
      keys[hole] = leastKey;
      values[hole] = values[least]!;
      hole = least;
      child = (hole - 2) << 2;
    }
    keys[hole] = key;
    values[hole] = value;
  }

  private rise(key: number, value: number): void {
    if (this.end + 4 > this.keys.length) this.grow();
    const { keys, values } = this;
    let hole = this.end++;
    while (hole > ROOT) {
      const parent = (hole >> 2) + 2;
      const parentKey = keys[parent]!;
      if (parentKey < key) break;
      keys[hole] = parentKey;
      values[hole] = values[parent]!;
      hole = parent;
    }
    keys[hole] = key;
    values[hole] = value;
  }

  private grow(): void {
    const keys = new Float64Array(this.keys.length * 2).fill(Infinity);
    keys.set(this.keys);
    const values = new Int32Array(keys.length);
    values.set(this.values);
    this.keys = keys;
    this.values = values;
  }

  private nearestFar(): Micros {
    let least = Infinity;
    for (const { time } of this.far) if (time < least) least = time;
    return least;
  }

  /** Refills the empty heap from the list of far-future events, and moves `base` to the earliest of them. */
  private advance(): void {
    if (this.far.length === 0) throw new RangeError('the event queue is empty');
    this.base = this.nearestFar();
    this.sequence = 0;
    const waiting = this.far;
    this.far = [];
    // Push in insertion order, so that ties keep their order.
    for (const { time, value } of waiting) this.push(time, value);
  }

  /** Reassigns sequence numbers 0, 1, ... within each microsecond, preserving the order. */
  private renumber(): void {
    if (this.vacant) this.fill();
    const count = this.end - ROOT;
    const ticks = new Float64Array(count);
    const order = new Int32Array(count);
    for (let i = 0; i < count; i++) {
      ticks[i] = Math.floor(this.keys[ROOT]! * SEQUENCE);
      order[i] = this.values[ROOT]!;
      this.fill();
    }
    let rank = 0;
    this.sequence = 0;
    for (let i = 0; i < count; i++) {
      rank = i > 0 && ticks[i] === ticks[i - 1] ? rank + 1 : 0;
      if (rank + 1 >= SEQUENCES) throw new RangeError('too many events at one microsecond');
      // The events are written back in sorted order. A sorted array is already a valid heap, so no sifting is needed.
      this.keys[ROOT + i] = ticks[i]! * SEQUENCES + rank;
      this.values[ROOT + i] = order[i]!;
      this.sequence = Math.max(this.sequence, rank + 1);
    }
    this.end = ROOT + count;
  }
}
