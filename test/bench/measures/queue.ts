/**
 * The cost of popping an event and pushing a later one (a "hold"). Compares our event queue with
 * flatqueue (unstable on ties) and tinyqueue (stable), using the same delays.
 */
import FlatQueue from 'flatqueue';
import TinyQueue from 'tinyqueue';
import { mixHash } from '../../../src/engine/kernel/random.ts';
import { EventQueue } from '../../../src/engine/kernel/event-queue.ts';
import type { Figures } from '../rows.ts';
import { interleaved, rounded } from '../timing.ts';

const SIZES = [10, 100, 1000, 10_000];
const HOLDS = 400_000;
const ROUNDS = 5;
/** Number of precomputed delays. A power of two, so that a bit mask wraps the index. */
const DELAYS = 4096;

/** Exponentially distributed delays with a mean of 20 ms, in whole microseconds. */
const HOLD_DELAYS = Float64Array.from({ length: DELAYS }, (_, index) =>
  Math.max(1, Math.round(-20_000 * Math.log(1 - (index + 0.5) / DELAYS))),
);
shuffle(HOLD_DELAYS);

function shuffle(values: Float64Array): void {
  for (let last = values.length - 1; last > 0; last--) {
    const other = (mixHash(last, DELAYS) >>> 0) % (last + 1);
    [values[last], values[other]] = [values[other]!, values[last]!];
  }
}

export function holdOurs(size: number, holds: number): () => void {
  const queue = new EventQueue();
  for (let value = 0; value < size; value++) queue.push(HOLD_DELAYS[value & (DELAYS - 1)]!, value);
  return () => {
    for (let i = 0; i < holds; i++) {
      const time = queue.nextTime();
      queue.push(time + HOLD_DELAYS[i & (DELAYS - 1)]!, queue.pop());
    }
  };
}

/**
 * The classic "hold" benchmark (pop the earliest item, then push a later one) for the `flatqueue` library. The queue
 * uses typed arrays if `capacity` is given, and growable arrays otherwise.
 */
function holdFlat(size: number, holds: number, capacity?: number): () => void {
  const queue = new FlatQueue(capacity);
  for (let value = 0; value < size; value++) queue.push(value, HOLD_DELAYS[value & (DELAYS - 1)]!);
  return () => {
    for (let i = 0; i < holds; i++) {
      const time = queue.peekValue()!;
      queue.push(queue.pop()!, time + HOLD_DELAYS[i & (DELAYS - 1)]!);
    }
  };
}

interface Event {
  time: number;
  order: number;
}

function holdTiny(size: number, holds: number): () => void {
  let order = 0;
  const events = Array.from({ length: size }, (_, value): Event => {
    return { time: HOLD_DELAYS[value & (DELAYS - 1)]!, order: order++ };
  });
  const queue = new TinyQueue(events, (a, b) => a.time - b.time || a.order - b.order);
  return () => {
    for (let i = 0; i < holds; i++) {
      const event = queue.pop()!;
      event.time += HOLD_DELAYS[i & (DELAYS - 1)]!;
      event.order = order++;
      queue.push(event);
    }
  };
}

const geometricMean = (values: readonly number[]): number =>
  Math.exp(values.reduce((sum, value) => sum + Math.log(value), 0) / values.length);

export function measure(): Figures {
  const flat: number[] = [];
  const tiny: number[] = [];
  for (const size of SIZES) {
    const contestants = [
      holdOurs(size, HOLDS),
      holdFlat(size, HOLDS),
      holdFlat(size, HOLDS, size + 1),
      holdTiny(size, HOLDS),
    ];
    const [ours, growing, typed, objects] = interleaved(contestants, ROUNDS);
    flat.push(ours! / Math.min(growing!, typed!));
    tiny.push(ours! / objects!);
  }
  return { ofFlatqueue: rounded(geometricMean(flat)), ofTinyqueue: rounded(geometricMean(tiny)) };
}
