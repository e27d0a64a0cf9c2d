/**
 * The simulation's event queue: a 4-ary min-heap, ordered by time and then by insertion order.
 * Events with the same time must leave in the order in which they were added, or runs would not be
 * reproducible.
 *
 * To make comparisons cheap, each heap key is a single double. It has 33 bits for the microseconds
 * since `baseTime`, and 20 bits for a sequence number that records the insertion order. The heap
 * can therefore span only 2.4 hours of simulated time. Later events wait in a separate list until
 * the heap is empty. When the sequence numbers run out, the queued events are renumbered.
 */
import type { Micros } from '../model.ts';

const SEQUENCE_COUNT = 2 ** 20;
const INVERSE_SEQUENCE_COUNT = 1 / SEQUENCE_COUNT;
const HORIZON: Micros = 2 ** 33;
/** The root's index, chosen so that each group of four children starts at a multiple of four. */
const ROOT = 3;

export class EventQueue {
  // The keys of a 4-ary min-heap. Unused slots hold Infinity, so comparing four children needs no bounds check.
  private keys = new Float64Array(64).fill(Infinity);
  private values = new Int32Array(64);
  private heapEnd = ROOT;
  /**
   * True if `pop` left the heap's root empty. The next `push` then inserts its event at the root,
   * which saves one heap operation.
   */
  private isRootVacant = false;
  private baseTime: Micros = 0;
  private nextSequence = 0;
  /** Events too far ahead for the heap (at or after `baseTime + HORIZON`), in insertion order. */
  private farFutureEvents: { readonly time: Micros; readonly value: number }[] = [];

  get size(): number {
    return this.heapEnd - ROOT - (this.isRootVacant ? 1 : 0) + this.farFutureEvents.length;
  }

  /** Adds an event. `time` must not be before the last popped event; `value` is any 32-bit integer. */
  push(time: Micros, value: number): void {
    const ahead = time - this.baseTime;
    if (ahead >= HORIZON) {
      this.farFutureEvents.push({ time, value });
      return;
    }
    if (this.nextSequence === SEQUENCE_COUNT) this.renumber();
    const key = ahead * SEQUENCE_COUNT + this.nextSequence++;
    if (this.isRootVacant) {
      this.isRootVacant = false;
      this.siftDown(key, value);
    } else {
      this.siftUp(key, value);
    }
  }

  nextTime(): Micros {
    if (this.isRootVacant) this.fillRoot();
    if (this.heapEnd > ROOT)
      return this.baseTime + Math.floor(this.keys[ROOT]! * INVERSE_SEQUENCE_COUNT);
    return this.farFutureEvents.length === 0 ? Infinity : this.earliestFarFutureTime();
  }

  /** Removes the next event and returns its value. Throws RangeError if the queue is empty. */
  pop(): number {
    if (this.isRootVacant) this.fillRoot();
    if (this.heapEnd === ROOT) this.refillHeap();
    this.isRootVacant = true;
    return this.values[ROOT]!;
  }

  clone(): EventQueue {
    const copy = new EventQueue();
    copy.keys = this.keys.slice();
    copy.values = this.values.slice();
    copy.heapEnd = this.heapEnd;
    copy.isRootVacant = this.isRootVacant;
    copy.baseTime = this.baseTime;
    copy.nextSequence = this.nextSequence;
    copy.farFutureEvents = this.farFutureEvents.slice();
    return copy;
  }

  private fillRoot(): void {
    this.isRootVacant = false;
    const last = --this.heapEnd;
    const key = this.keys[last]!;
    this.keys[last] = Infinity;
    if (last > ROOT) this.siftDown(key, this.values[last]!);
  }

  private siftDown(key: number, value: number): void {
    const { keys, values, heapEnd } = this;
    let hole = ROOT;
    let child = ROOT + 1;
    while (child < heapEnd) {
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

  private siftUp(key: number, value: number): void {
    if (this.heapEnd + 4 > this.keys.length) this.grow();
    const { keys, values } = this;
    let hole = this.heapEnd++;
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

  private earliestFarFutureTime(): Micros {
    let least = Infinity;
    for (const { time } of this.farFutureEvents) if (time < least) least = time;
    return least;
  }

  /** Refills the empty heap from the list of far-future events, and moves `baseTime` to the earliest of them. */
  private refillHeap(): void {
    if (this.farFutureEvents.length === 0) throw new RangeError('the event queue is empty');
    this.baseTime = this.earliestFarFutureTime();
    this.nextSequence = 0;
    const waiting = this.farFutureEvents;
    this.farFutureEvents = [];
    // Push the events in the order in which they were first added, so that events with the same
    // time keep their order.
    for (const { time, value } of waiting) this.push(time, value);
  }

  /**
   * Renumbers the queued events, to free up sequence numbers. Events with the same time get the
   * numbers 0, 1, ... in their existing order.
   */
  private renumber(): void {
    if (this.isRootVacant) this.fillRoot();
    const count = this.heapEnd - ROOT;
    const ticks = new Float64Array(count);
    const order = new Int32Array(count);
    for (let i = 0; i < count; i++) {
      ticks[i] = Math.floor(this.keys[ROOT]! * INVERSE_SEQUENCE_COUNT);
      order[i] = this.values[ROOT]!;
      this.fillRoot();
    }
    let rank = 0;
    this.nextSequence = 0;
    for (let i = 0; i < count; i++) {
      rank = i > 0 && ticks[i] === ticks[i - 1] ? rank + 1 : 0;
      if (rank + 1 >= SEQUENCE_COUNT) throw new RangeError('too many events at one microsecond');
      // The events are written back in sorted order. A sorted array is already a valid heap, so no sifting is needed.
      this.keys[ROOT + i] = ticks[i]! * SEQUENCE_COUNT + rank;
      this.values[ROOT + i] = order[i]!;
      this.nextSequence = Math.max(this.nextSequence, rank + 1);
    }
    this.heapEnd = ROOT + count;
  }
}
