/** Builds runs of the playground's wallet for the tests of snapshots. */
import { createSimulation } from '../../../src/engine/run/create.ts';
import { MUMBAI_CUTS } from '../../../src/engine/scenario/library/mumbai.ts';
import { ENGINE_REVISION } from '../../../src/engine/scenario/types.ts';
import type { Intervention, Mode, Run, Setting } from '../../../src/engine/scenario/types.ts';
import type { Simulation } from '../../../src/engine/simulation/simulation.ts';
import { snapshotOf } from '../../../src/engine/snapshot/snapshot.ts';
import type { Snapshot } from '../../../src/engine/snapshot/types.ts';

export const WALLET = { service: 'main', key: 'wallet' };
export const RELATIVES: Setting = { path: 'traffic', value: 'relatives' };
export const KEEP_BOTH: Setting = { path: 'conflicts', value: 'keep-both' };

export const seconds = (count: number): number => Math.round(count * 1_000_000);

export const pay = (at: number, client: string, amount: number): Intervention => ({
  kind: 'invoke',
  at: seconds(at),
  client,
  request: { kind: 'change', key: WALLET.key, change: { kind: 'pay', amount } },
});

export const check = (at: number, client: string): Intervention => ({
  kind: 'invoke',
  at: seconds(at),
  client,
  request: { kind: 'check', key: WALLET.key },
});

const { fibres } = MUMBAI_CUTS[0]!;
export const cutSouth = (at: number): Intervention => ({ kind: 'cut', at: seconds(at), fibres });
export const repair = (at: number): Intervention => ({ kind: 'heal', at: seconds(at), fibres });

export const mumbaiRun = (
  mode: Mode,
  interventions: Intervention[],
  settings: Setting[] = [RELATIVES],
): Run => ({
  scenario: 'mumbai',
  mode,
  settings,
  seed: 1,
  interventions,
  engineRevision: ENGINE_REVISION,
});

export const mumbai = (...run: Parameters<typeof mumbaiRun>): Simulation =>
  createSimulation(mumbaiRun(...run));

/** Advances the simulation to a time in seconds, and takes its snapshot. */
export function snapshotAt(simulation: Simulation, at: number): Snapshot {
  simulation.runUntil(seconds(at));
  return snapshotOf(simulation, WALLET);
}
