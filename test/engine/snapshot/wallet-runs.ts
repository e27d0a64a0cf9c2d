/** Builds runs of the playground's wallet for the tests of snapshots. Times are in seconds. */
import { createSimulation } from '../../../src/engine/run/create.ts';
import type { Intervention, Mode, Run, Setting } from '../../../src/engine/scenario/types.ts';
import type { Simulation } from '../../../src/engine/simulation/simulation.ts';
import { snapshotOf } from '../../../src/engine/snapshot/snapshot.ts';
import type { Snapshot } from '../../../src/engine/snapshot/types.ts';
import * as runs from '../runs.ts';

export const WALLET = { service: 'main', key: 'wallet' };
export const RELATIVES: Setting = { path: 'traffic', value: 'relatives' };
export const KEEP_BOTH: Setting = { path: 'conflicts', value: 'keep-both' };

export const seconds = (count: number): number => Math.round(count * 1_000_000);

export const pay = (at: number, client: string, amount: number): Intervention =>
  runs.pay(seconds(at), client, amount);
export const check = (at: number, client: string): Intervention => runs.check(seconds(at), client);

const fibres = runs.ISLAND;
export const cutSouth = (at: number): Intervention => ({ kind: 'cut', at: seconds(at), fibres });
export const repair = (at: number): Intervention => ({ kind: 'heal', at: seconds(at), fibres });

export const mumbaiRun = (mode: Mode, interventions: Intervention[], settings = [RELATIVES]): Run =>
  runs.runOf({ mode, settings, seed: 1, interventions });

export const mumbai = (...run: Parameters<typeof mumbaiRun>): Simulation =>
  createSimulation(mumbaiRun(...run));

/** Advances the simulation to a time in seconds, and takes its snapshot. */
export function snapshotAt(simulation: Simulation, at: number): Snapshot {
  simulation.runUntil(seconds(at));
  return snapshotOf(simulation, WALLET);
}
