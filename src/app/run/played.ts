import { playedRun } from '../../engine/internal.ts';
import type { Run } from '../../engine/internal.ts';
import type { State } from '../state/state.ts';

const known = new WeakMap<Run, { readonly resolution: string; readonly played: Run }>();

/** The run on screen, with the machines and the times that its faults hit. It is the same object until they change. */
export function playedRunOf({ run, summary }: Pick<State, 'run' | 'summary'>): Run {
  const resolution = JSON.stringify(summary.resolution ?? null);
  if (known.get(run)?.resolution !== resolution)
    known.set(run, { resolution, played: playedRun(run, summary.resolution) });
  return known.get(run)!.played;
}
