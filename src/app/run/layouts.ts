/** The layouts that the page offers for a run, and the change of settings that adopts one. */
import {
  FIRST_LEADER,
  REPLICAS,
  growingLayouts,
  isReplicationFactor,
  isUsualLayout,
  layoutValue,
} from '../../engine/internal.ts';
import type { Run, ReplicaLayout } from '../../engine/internal.ts';
import { leaderUnderTimeouts } from './election-timeouts.ts';
import type { SettingChange } from '../state/state.ts';

/** One data centre, two, three small ones, two with a tie-breaker, and three full ones. */
const ACROSS_CITIES = ['300', '330', '111', '221', '333'];

/** The map's usual choices, and then `current` if it is none of them. */
export function offeredLayouts({ map, counts }: ReplicaLayout): ReplicaLayout[] {
  const usual = map.hasRacks
    ? ACROSS_CITIES
    : growingLayouts(map).map((one) => one.counts.join(''));
  return [...new Set([...usual, counts.join('')])].map((digits) => ({
    map,
    counts: Array.from(digits, Number),
  }));
}

/** Another layout draws other election timeouts. Without a fixed leader, its latency would differ by luck. */
export const layoutChanges = (run: Run, layout: ReplicaLayout): SettingChange[] => [
  ...run.settings.flatMap(({ path }) => (isReplicationFactor(path) ? { path, value: null } : [])),
  { path: REPLICAS, value: isUsualLayout(layout) ? null : layoutValue(layout) },
  {
    path: FIRST_LEADER,
    value:
      (isUsualLayout(layout) ? undefined : layout.map.growth?.[0]) ??
      leaderUnderTimeouts(run) ??
      null,
  },
];
