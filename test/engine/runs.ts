import { createSimulation, ENGINE_REVISION, resolveScenario } from '../../src/library.ts';
import type { Intervention, Run, Simulation, SimulationOptions } from '../../src/library.ts';
import type { Change } from '../../src/engine/model.ts';
import type { Mode, Scenario } from '../../src/engine/scenario/types.ts';

export const ms = (count: number): number => count * 1000;
export const SECOND = ms(1000);
export const ISLAND = ['mahim-causeway', 'dadar-sion-rail', 'harbour'];

export function runOf(changes: Partial<Run>): Run {
  return {
    scenario: 'mumbai',
    settings: [],
    seed: 7,
    interventions: [],
    engineRevision: ENGINE_REVISION,
    ...changes,
  };
}

type Update = Change | { kind: 'set'; amount: number };

export function update(at: number, client: string, key: string, change: Update) {
  return { kind: 'invoke', at, client, request: { kind: 'change', key, change } } as const;
}

export function pay(at: number, client: string, amount: number): Intervention {
  return update(at, client, 'wallet', { kind: 'pay', amount });
}

export function check(at: number, client: string, key = 'wallet'): Intervention {
  return { kind: 'invoke', at, client, request: { kind: 'check', key } };
}

export function switchTo(mode: Mode, at: number, service = 'main'): Intervention {
  return { kind: 'switch', at, service, mode };
}

export const bothWays = (a: string, b: string): [string, string][] => [
  [a, b],
  [b, a],
];

export const outage = (host: string, from: number, to: number): Intervention[] => [
  { kind: 'crash', at: from, host },
  { kind: 'restart', at: to, host },
];

export const partition = (fibres: string[], from: number, to: number): Intervention[] => [
  { kind: 'cut', at: from, fibres },
  { kind: 'heal', at: to, fibres },
];

export const blockage = (pairs: [string, string][], from: number, to: number): Intervention[] => [
  { kind: 'block', at: from, pairs },
  { kind: 'unblock', at: to, pairs },
];

export function valueOf<T>(result: { ok: true; value: T } | { ok: false; problem: unknown }): T {
  if (!result.ok) throw new Error(JSON.stringify(result.problem));
  return result.value;
}

export const resolved = (run: Run): Scenario => valueOf(resolveScenario(run));

export const simulationOf = (changes: Partial<Run>, options?: SimulationOptions): Simulation =>
  createSimulation(runOf(changes), options);

export function simulated(run: Partial<Run>, until?: number, options?: SimulationOptions) {
  const simulation = simulationOf(run, options);
  simulation.runUntil(until ?? simulation.scenario.duration);
  return simulation;
}

export const outcomes = ({ history }: Simulation) => history.map(({ outcome }) => outcome);
