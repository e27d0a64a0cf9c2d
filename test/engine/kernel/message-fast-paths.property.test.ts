import { expect, test } from 'vitest';
import { createSimulation } from '../../../src/library.ts';
import type { Run } from '../../../src/library.ts';
import type { CloneableObserver } from '../../../src/engine/kernel/ports.ts';
import { generateSwarmRun } from '../../../src/tools/model/swarm/draw.ts';
import { DEFAULT_PROFILE } from '../../../src/engine/bugs/profile.ts';
import { ms, pay, runOf } from '../runs.ts';
import { sized } from '../../tiers.ts';

const SEEDS = sized(6, 100);
const RUNS: readonly Run[] = [
  runOf({ scenario: 'india-dc-cut', mode: 'cp' }),
  runOf({ scenario: 'india-dc-cut', mode: 'tunable' }),
  ...Array.from({ length: SEEDS }, (_, seed) => generateSwarmRun(seed + 1, DEFAULT_PROFILE)),
];
const UNTIL = 15_000_000;

test('message routes are the same whether they are computed on demand or when the message is sent', () => {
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
    // Passing a `recorder` of random draws forces every route to be computed when its message is sent.
    expect(flown(run, {})).toEqual(flown(run, { recorder: () => undefined }));
  }
});

function checkNumbers(run: Run, until: number): string[] {
  const covered = new Set<string>();
  const wrong: unknown[] = [];
  const simulation = createSimulation(run, {
    measured: false,
    observers: (replicas) => {
      const observer: CloneableObserver = {
        clone: () => observer,
        stepped(_now, slot, input) {
          if (input.kind !== 'deliver') return;
          const { message } = input;
          const numbers = replicas()[slot]!.protocol.numbers?.(message);
          if (!numbers) return;
          covered.add(message.kind);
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
  return [...covered].toSorted();
}

const AGES = [{ path: 'services.main.dynamo.reportsStaleness', value: true }];

test.each([
  ['cp', [], ['append-entries', 'append-entries-reply']],
  ['tunable', [], ['copy', 'copy-ack', 'heartbeat', 'read-reply', 'read-request']],
  ['tunable', AGES, ['copy', 'copy-ack', 'read-request']],
] as const)(
  '`protocol.numbers` returns the numeric fields of each message, in mode %s with settings %j',
  (mode, settings, kinds) => {
    const interventions = [pay(ms(1500), 'asha', 10)];
    const covered = checkNumbers(runOf({ mode, settings: [...settings], interventions }), ms(2000));
    expect(covered).toEqual(expect.arrayContaining([...kinds]));
  },
);

test('in random runs, `protocol.numbers` returns the same numeric fields as a generic scan of each message', () => {
  expect(new Set(RUNS.flatMap((run) => checkNumbers(run, UNTIL))).size).toBe(7);
});
