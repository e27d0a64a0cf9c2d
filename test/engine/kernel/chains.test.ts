import { expect, test } from 'vitest';
import {
  decodeChainOrigin,
  clientOf,
  receivingStepId,
  sendingStepId,
} from '../../../src/engine/internal.ts';
import type { DynamoTimer, Flight, Mode, RaftTimer } from '../../../src/engine/internal.ts';
import type { CloneableObserver } from '../../../src/engine/kernel/ports.ts';
import { runOf, simulated } from '../runs.ts';

const TIMERS: readonly (RaftTimer | DynamoTimer)[] = [
  'election',
  'heartbeat',
  'gather',
  'hints',
  'anti-entropy',
];

function messagesOf(mode: Mode) {
  const flights: Flight[] = [];
  const observer: CloneableObserver = {
    clone: () => observer,
    sent: (flight) => void flights.push(flight),
  };
  const run = runOf({ scenario: 'mumbai-island-cut', mode });
  const simulation = simulated(run, 15_000_000, { observers: () => [observer] });
  return { flights, simulation };
}

test.each<Mode>(['cp', 'ap'])(
  'under %s, every message traces back through delivered messages to a client request or a timer',
  (mode) => {
    const { flights, simulation } = messagesOf(mode);
    const arrivals = new Map(
      flights
        .filter(({ status }) => status === 'delivered')
        .map((flight) => [receivingStepId(flight), flight]),
    );
    const begun = { attempt: 0, timer: 0, boot: 0 };
    for (const flight of flights) {
      const { cause, depth, from, sentAt, serves } = flight;
      const before = arrivals.get(sendingStepId(flight));
      expect(before === undefined).toBe(depth === 0);
      if (before) {
        expect(before).toMatchObject({ cause, to: from, depth: depth - 1 });
        expect(before.dueAt).toBeLessThanOrEqual(sentAt);
        continue;
      }
      const own = [`operation/${serves}`, `operation/${serves}/more`];
      const beginning = decodeChainOrigin(cause, [...TIMERS, ...own], simulation.replicas.length);
      expect(beginning).not.toBeNull();
      begun[beginning!.kind]++;
      if (beginning!.kind === 'attempt') {
        expect(beginning!.id).toBe(serves);
        expect(from).toBe(-1 - clientOf(serves));
      } else expect(beginning!.slot).toBe(from);
    }
    expect(Math.min(begun.attempt, begun.timer)).toBeGreaterThan(100);
  },
);
