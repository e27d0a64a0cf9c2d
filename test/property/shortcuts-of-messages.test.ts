/** What the kernel skips for most messages comes out as for the few that take the long way. */
import { expect, test } from 'vitest';
import { createSimulation } from '../../src/engine/index.ts';
import type { Run } from '../../src/engine/index.ts';
import type { Observer } from '../../src/engine/kernel/ports.ts';
import { drawRun } from '../../src/engine/swarm/draw.ts';
import { ANYTHING } from '../../src/engine/swarm/profile.ts';
import { ms, pay, runOf } from '../engine/runs.ts';

const SEEDS = process.env['PROVE'] ? 100 : 6;
const RUNS: readonly Run[] = [
  runOf({ scenario: 'india-dc-cut', mode: 'cp' }),
  runOf({ scenario: 'india-dc-cut', mode: 'tunable' }),
  ...Array.from({ length: SEEDS }, (_, seed) => drawRun(seed + 1, ANYTHING)),
];
const UNTIL = 15_000_000;

test('routes that are worked out when asked for are those that are planned leg by leg', () => {
  const flown = (run: Run, watching: Parameters<typeof createSimulation>[1]): string[] => {
    const simulation = createSimulation(run, { measured: false, ...watching });
    const seen: string[] = [];
    for (let time = 0; time <= UNTIL; time += 503_000) {
      simulation.runUntil(time);
      for (const { id, route, dueAt, death } of simulation.clone().flights(100_000))
        seen.push(JSON.stringify({ id, route, dueAt, death }));
    }
    return [...seen, simulation.traceHash()];
  };
  for (const run of RUNS) {
    // Where draws are recorded, every route is planned.
    expect(flown(run, {})).toEqual(flown(run, { recorder: () => undefined }));
  }
});

/** The kinds of messages whose numbers their protocol told; each is held against its fields. */
function toldIn(run: Run, until: number): string[] {
  const told = new Set<string>();
  const wrong: unknown[] = [];
  const simulation = createSimulation(run, {
    measured: false,
    observers: (replicas) => {
      const observer: Observer = {
        clone: () => observer,
        stepped(_now, slot, input) {
          if (input.kind !== 'deliver') return;
          const { message } = input;
          const numbers = replicas()[slot]!.protocol.numbers?.(message);
          if (!numbers) return;
          told.add(message.kind);
          const own = Object.values<unknown>(message).filter(
            (field) => typeof field === 'number' || field === true,
          );
          if (String(numbers) !== String(own.map(Number))) wrong.push(message);
        },
      };
      return [observer];
    },
  });
  simulation.runUntil(until);
  expect(wrong.slice(0, 3)).toEqual([]);
  return [...told].toSorted();
}

const AGES = [{ path: 'services.main.dynamo.age', value: true }];

test.each([
  ['cp', [], ['append-entries', 'append-entries-reply']],
  ['tunable', [], ['copy', 'copy-ack', 'heartbeat', 'read-reply', 'read-request']],
  ['tunable', AGES, ['copy', 'copy-ack', 'read-request']],
] as const)('the numbers told of a message are its own, under %s %j', (mode, settings, kinds) => {
  const interventions = [pay(ms(1500), 'asha', 10)];
  const told = toldIn(runOf({ mode, settings: [...settings], interventions }), ms(2000));
  expect(told).toEqual(expect.arrayContaining([...kinds]));
});

test('and in drawn runs', () => {
  expect(new Set(RUNS.flatMap((run) => toldIn(run, UNTIL))).size).toBe(7);
});
