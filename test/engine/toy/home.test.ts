import { expect, test } from 'vitest';
import { composeSimulation, overall } from '../../../src/engine/internal.ts';
import type { Intervention, Mode, Run, Simulation } from '../../../src/engine/internal.ts';
import { MODE_PRESETS } from '../../../src/engine/protocol/modes.ts';
import { fullEngineParts } from '../../../src/engine/simulation/parts.ts';
import type { FullEngineParts } from '../../../src/engine/simulation/plain-parts.ts';
import { currentPartitionSides } from '../../../src/engine/summary/groups.ts';
import { RunHost } from '../../../src/worker/run/run-host.ts';
import { fullEngine } from '../../../src/worker/run/full-engine.ts';
import { checkpointAt } from '../../playground/opening/opening-run.ts';
import { check, ISLAND, ms, pay, resolved, runOf, switchTo } from '../runs.ts';
import { HOME_MODES, home } from './home.ts';

/** The mode under which the toy protocol `home` runs. It replaces AP, because scenarios cannot define new modes. */
const HOME: Mode = 'ap';
const parts: FullEngineParts = {
  ...fullEngineParts,
  protocols: { ...fullEngineParts.protocols, home },
  rules: { ...MODE_PRESETS, [HOME]: HOME_MODES.home },
};

const composed = (run: Run): Simulation =>
  composeSimulation(run, resolved({ ...run, mode: HOME }), parts);

test('a custom protocol serves payments from any client and is checked like a built-in one', () => {
  const run = runOf({ interventions: [pay(ms(1000), 'asha', 100), pay(ms(2000), 'ravi', 50)] });
  const simulation = composed(run);
  simulation.runUntil(ms(3000));
  expect(simulation.manualOperations.map(({ outcome, data }) => [outcome, data])).toEqual([
    ['ok', 500],
    ['ok', 450],
  ]);
  const { verdict, byPlace } = simulation.measures();
  expect([verdict, overall(byPlace)]).toEqual(['ok', 1]);
  expect(simulation.clone().traceHash()).toBe(simulation.traceHash());
});

test('with a custom protocol that keeps a single replica, a client cut off from that replica gets no answer', () => {
  const cut: Intervention = { kind: 'cut', at: ms(1000), fibres: ISLAND };
  const run = runOf({ interventions: [cut, check(ms(2000), 'asha'), check(ms(2000), 'ravi')] });
  const simulation = composed(run);
  simulation.runUntil(ms(9000));
  const answers = simulation.manualOperations.map(({ outcome }) => outcome);
  expect(new Set(answers)).toEqual(new Set(['ok', 'unknown']));
  expect(simulation.replicaHosts('main', 'wallet')).toHaveLength(1);
  const replicaCount = currentPartitionSides(simulation, ISLAND).map((side) => side.replicaCount);
  expect(new Set(replicaCount)).toEqual(new Set([0, 1]));
});

test.each(['cp', 'tunable'] as const)(
  'a custom protocol keeps its data across a switch to %s and back',
  (other) => {
    const run = runOf({
      interventions: [
        pay(ms(1000), 'asha', 100),
        switchTo(other, ms(3000)),
        pay(ms(5000), 'asha', 10),
        switchTo(HOME, ms(7000)),
        pay(ms(9000), 'asha', 1),
      ],
    });
    const simulation = composed(run);
    simulation.runUntil(ms(10_000));
    expect(simulation.manualOperations.map(({ data }) => data)).toEqual([500, 490, 489]);
  },
);

test('with a custom protocol, the UI receives each client’s balance', () => {
  const run = runOf({ interventions: [pay(ms(1000), 'asha', 100)] });
  const host = new RunHost(checkpointAt(run), {
    ...fullEngine,
    wallMs: () => 0,
    createSimulation: composed,
  });
  const { summary } = host.frame(ms(2000), Infinity);
  expect(summary?.phones.map(({ client, balance }) => [client, balance])).toEqual([
    ['asha', 500],
    ['ravi', 600],
  ]);
});
