import { applyResolutionToRun } from '../../engine/internal.ts';
import type { Run } from '../../engine/internal.ts';
import type { State } from '../state/state.ts';

const cache = new WeakMap<Run, { readonly resolution: string; readonly played: Run }>();

/**
 * Returns the displayed run with each fault resolved to the host that it actually hit and the time
 * when it took effect. The result is cached until the run or `summary.resolution` changes.
 */
export function runAsPlayed({ run, summary }: Pick<State, 'run' | 'summary'>): Run {
  const resolution = JSON.stringify(summary.resolution ?? null);
  if (cache.get(run)?.resolution !== resolution)
    cache.set(run, { resolution, played: applyResolutionToRun(run, summary.resolution) });
  return cache.get(run)!.played;
}
