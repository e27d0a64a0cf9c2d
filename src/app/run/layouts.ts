/**
 * Lists the replica layouts that the user can choose for a run, and builds the setting changes that
 * apply a layout.
 */
import {
  FIRST_LEADER_SETTING_PATH,
  REPLICAS_SETTING_PATH,
  layoutsOfIncreasingSize,
  isReplicationFactorPath,
  isDefaultLayout,
  layoutSettingValue,
} from '../../engine/internal.ts';
import type { Run, ReplicaLayout } from '../../engine/internal.ts';
import { initialLeaderForTimeouts } from './election-timeouts.ts';
import type { SettingChange } from '../state/state.ts';

/**
 * The layouts for a map with three data centres. Each digit is the number of replicas in one data
 * centre. For example, '300' puts three replicas in the first data centre. '221' splits four
 * replicas between two data centres, and puts a tie-breaker in the third.
 */
const ACROSS_CITIES = ['300', '330', '111', '221', '333'];

/** Returns the map's standard layouts, followed by the current layout if it is not one of them. */
export function offeredLayouts({ map, counts }: ReplicaLayout): ReplicaLayout[] {
  const usual = map.hasRacks
    ? ACROSS_CITIES
    : layoutsOfIncreasingSize(map).map((layout) => layout.counts.join(''));
  return [...new Set([...usual, counts.join('')])].map((digits) => ({
    map,
    counts: Array.from(digits, Number),
  }));
}

/**
 * Returns the setting changes that apply `layout` and pin the initial leader. Random election
 * timeouts differ between layouts, so each layout could otherwise elect a different leader, which
 * would distort a comparison of their latencies.
 */
export const layoutChanges = (run: Run, layout: ReplicaLayout): SettingChange[] => [
  ...run.settings.flatMap(({ path }) =>
    isReplicationFactorPath(path) ? { path, value: null } : [],
  ),
  {
    path: REPLICAS_SETTING_PATH,
    value: isDefaultLayout(layout) ? null : layoutSettingValue(layout),
  },
  {
    path: FIRST_LEADER_SETTING_PATH,
    value:
      (isDefaultLayout(layout) ? undefined : layout.map.growth?.[0]) ??
      initialLeaderForTimeouts(run) ??
      null,
  },
];
