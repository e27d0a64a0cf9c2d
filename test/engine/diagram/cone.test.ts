import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  causalFutureOf,
  isInCausalFuture,
  isInCausalPast,
  causalPastOf,
} from '../../../src/engine/diagram/cone.ts';
import type { CausalHop } from '../../../src/engine/diagram/cone.ts';

interface Event {
  readonly line: number;
  readonly place: number;
}

interface Exchange {
  readonly events: readonly Event[];
  readonly hops: readonly CausalHop[];
}

type Open<T> = { -readonly [Field in keyof T]: T[Field] };

/** Builds a random message exchange between processes, in which each step is a send, a receive or a local event. */
function exchangeOf(steps: readonly (readonly [number, number, number])[]): Exchange {
  const events: Event[] = [];
  const hops: Open<CausalHop>[] = [];
  steps.forEach(([what, a, b], eventIndex) => {
    const spot = { eventIndex, at: eventIndex * 10 };
    const flying = hops.filter(({ delivered }) => delivered === null);
    const arrives = flying[b % Math.max(1, flying.length)];
    if (what === 0 && arrives) {
      arrives.delivered = spot;
      events.push({ line: arrives.to, place: eventIndex });
      return;
    }
    events.push({ line: a, place: eventIndex });
    if (what === 1) hops.push({ from: a, to: b, sent: spot, delivered: null });
  });
  return { events, hops };
}

/** Happens-before by definition: the transitive closure of process order and send-receive edges. */
function closureOf({ events, hops }: Exchange): (a: number, b: number) => boolean {
  const next = events.map(({ line }, place) =>
    events
      .filter((other) => other.line === line && other.place > place)
      .map((other) => other.place),
  );
  for (const { sent, delivered } of hops)
    if (delivered) next[sent.eventIndex]!.push(delivered.eventIndex);
  const after = events.map((_, place) => {
    const seen = new Set<number>();
    const todo = [place];
    for (let at = todo.pop(); at !== undefined; at = todo.pop()) {
      for (const follower of next[at]!) {
        if (seen.has(follower)) continue;
        seen.add(follower);
        todo.push(follower);
      }
    }
    return seen;
  });
  return (a, b) => after[a]!.has(b);
}

const step = fc.tuple(fc.nat(2), fc.nat(3), fc.nat(3));

test('an event’s causal past and future match the definition of happens-before', async () => {
  let led = 0;
  let apart = 0;
  await fc.assert(
    fc.property(fc.array(step, { minLength: 2, maxLength: 40 }), fc.nat(), (steps, at) => {
      const exchange = exchangeOf(steps);
      const { events, hops } = exchange;
      const comesBefore = closureOf(exchange);
      const chosen = events[at % events.length]!;
      const spot = { eventIndex: chosen.place, at: 0 };
      const past = causalPastOf(hops, chosen.line, spot);
      const future = causalFutureOf(hops, chosen.line, spot);
      for (const { line, place } of events) {
        if (place === chosen.place) continue;
        const before = comesBefore(place, chosen.place);
        const after = comesBefore(chosen.place, place);
        expect(place <= (past.get(line)?.eventIndex ?? -1)).toBe(before);
        expect(place >= (future.get(line)?.eventIndex ?? Infinity)).toBe(after);
        if (before || after) led++;
        else apart++;
      }
      for (const hop of hops) {
        const { sent, delivered } = hop;
        const arrivedBefore = delivered !== null && comesBefore(delivered.eventIndex, chosen.place);
        expect(isInCausalPast(past, hop)).toBe(
          arrivedBefore || delivered?.eventIndex === chosen.place,
        );
        const sentAfter = comesBefore(chosen.place, sent.eventIndex);
        expect(isInCausalFuture(future, hop)).toBe(sentAfter || sent.eventIndex === chosen.place);
      }
    }),
    { numRuns: 2000 },
  );
  // The test must have checked many pairs of causally ordered events and many pairs of concurrent ones.
  expect(Math.min(led, apart)).toBeGreaterThan(2000);
});
