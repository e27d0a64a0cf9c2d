// @everyday
import * as fc from 'fast-check';
import TinyQueue from 'tinyqueue';
import { expect, test } from 'vitest';
import { EventQueue } from '../../../src/engine/kernel/event-queue.ts';
import { forAll } from '../../for-all.ts';

const FAR = 2 ** 40;

/** A scheduling delay in µs: zero, a tiny one, or one of hours or weeks. */
const ahead = fc.oneof(
  fc.constant(0),
  fc.nat(3),
  fc.nat(100_000),
  fc.integer({ min: 2 ** 33 - 2, max: 2 ** 33 + 2 }),
  fc.integer({ min: 0, max: FAR }),
);
/** Random queue operations. Null means pop. A number means push an event with that delay from the last popped time. */
const script = fc.array(fc.option(ahead, { freq: 2 }), { maxLength: 400 });

function popNext(queue: EventQueue): { time: number; value: number } {
  const time = queue.nextTime();
  return { time, value: queue.pop() };
}

test('events are popped in time order, with ties in insertion order, however far ahead they are scheduled', async () => {
  await forAll(script, (steps) => {
    const queue = new EventQueue();
    let waiting: { time: number; value: number }[] = [];
    let now = 0;
    steps.forEach((step, value) => {
      if (step !== null) {
        queue.push(now + step, value);
        waiting.push({ time: now + step, value });
      } else if (waiting.length > 0) {
        const first = waiting.toSorted((a, b) => a.time - b.time)[0]!;
        waiting = waiting.filter((event) => event !== first);
        expect(popNext(queue)).toEqual(first);
        now = first.time;
      }
      expect(queue.size).toBe(waiting.length);
    });
    for (const event of waiting.toSorted((a, b) => a.time - b.time)) {
      expect(popNext(queue)).toEqual(event);
    }
    expect(queue.nextTime()).toBe(Infinity);
  });
});

test('a cloned event queue is independent of the original and yields the same events', async () => {
  await forAll(script, script, (before, after) => {
    const queue = new EventQueue();
    let value = 0;
    let now = 0;
    const play = (on: EventQueue, steps: readonly (number | null)[]): void => {
      for (const step of steps) {
        if (step !== null) on.push(now + step, value++);
        else if (on.size > 0) now = popNext(on).time;
      }
    };
    play(queue, before);
    const copy = queue.clone();
    const valueThen = value;
    const nowThen = now;
    const rest = (on: EventQueue): unknown[] => {
      value = valueThen;
      now = nowThen;
      play(on, after);
      return Array.from({ length: on.size }, () => popNext(on));
    };
    expect(rest(copy)).toEqual(rest(queue));
  });
});

test('events with equal times stay in insertion order over millions of events, as in a reference heap', () => {
  const queue = new EventQueue();
  const slow = new TinyQueue<{ time: number; value: number }>(
    [],
    (a, b) => a.time - b.time || a.value - b.value,
  );
  let random = 1;
  let now = 0;
  let value = 0;
  let wrong = 0;
  // Push enough events to exhaust the queue's 2^20 sequence numbers three times, many with equal times.
  for (; value < 3 * 2 ** 20; value++) {
    random = (Math.imul(random, 1664525) + 1013904223) >>> 0;
    const time = now + (random >>> 28);
    queue.push(time, value);
    slow.push({ time, value });
    if (value < 50) continue;
    const expected = slow.pop()!;
    now = queue.nextTime();
    if (now !== expected.time || queue.pop() !== expected.value) wrong++;
  }
  expect(wrong).toBe(0);
});

test('after a peek at a far-future event, a newly pushed earlier event still pops first', () => {
  const queue = new EventQueue();
  queue.push(FAR, 1);
  expect(queue.nextTime()).toBe(FAR);
  queue.push(5, 2);
  queue.push(FAR, 3);
  expect([popNext(queue), popNext(queue), popNext(queue)]).toEqual([
    { time: 5, value: 2 },
    { time: FAR, value: 1 },
    { time: FAR, value: 3 },
  ]);
});

test('popping an empty event queue throws', () => {
  expect(() => new EventQueue().pop()).toThrow(RangeError);
});
