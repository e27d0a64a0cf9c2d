/**
 * Parses and formats the `replicas` setting, which gives the run's layout: the number of replicas
 * in each place of a built-in map.
 */
import { validationSuccess, validationFailure } from '../../validation/problem.ts';
import type { Parsed } from '../../validation/problem.ts';
import type { Run, Setting } from '../types.ts';
import { LAYOUT_LIMITS, LAYOUT_MAPS, REPLICAS_SETTING_PATH, replicasSettingOf } from './maps.ts';
import type { LayoutMap, ReplicasPerPlace } from './maps.ts';

/** A built-in map, and the number of replicas in each of its sites or cities. */
export interface ReplicaLayout {
  readonly map: LayoutMap;
  readonly counts: ReplicasPerPlace;
}

export const totalReplicaCount = (counts: ReplicasPerPlace): number =>
  counts.reduce((a, b) => a + b, 0);

export const isDefaultLayout = ({ map, counts }: ReplicaLayout): boolean =>
  counts.every((count) => count === map.usual);

export const isAllowedLayout = ({ map, counts }: ReplicaLayout): boolean =>
  counts.length === map.places.length &&
  counts.every((count) => count >= 0 && count <= LAYOUT_LIMITS.inPlace) &&
  totalReplicaCount(counts) >= 1 &&
  totalReplicaCount(counts) <= LAYOUT_LIMITS.inAll;

function countsIn(map: LayoutMap, value: Setting['value']): ReplicasPerPlace {
  const parts = String(value)
    .trim()
    .split(/\s*[+,]\s*|\s+/)
    .map((part) => (/^\d+$/.test(part) ? Number(part) : NaN));
  return parts.length === 1 ? Array.from(map.byTotal[parts[0]! - 1] ?? '', Number) : parts;
}

/**
 * Returns the run's layout, which is the map's default layout if the run has no `replicas` setting.
 * Fails if the scenario is not a built-in map.
 */
export function replicaLayoutOf(run: Pick<Run, 'scenario' | 'settings'>): Parsed<ReplicaLayout> {
  const map = LAYOUT_MAPS.get(run.scenario);
  if (!map) {
    const names = [...LAYOUT_MAPS.keys()].filter((name) => typeof name === 'string');
    return validationFailure('fixed-layout', REPLICAS_SETTING_PATH, { choices: names.join(', ') });
  }
  const value = replicasSettingOf(run);
  const counts = value === undefined ? map.places.map(() => map.usual) : countsIn(map, value);
  if (isAllowedLayout({ map, counts })) return validationSuccess({ map, counts });
  const places = map.places.join('+');
  return validationFailure('bad-layout', REPLICAS_SETTING_PATH, {
    received: String(value),
    places,
    ...LAYOUT_LIMITS,
  });
}

/**
 * Returns the layout as a value for the `replicas` setting. The value normally lists the count in
 * each place, as in "2+2+1". It is just the total, such as 4, if the layout is listed in
 * `map.byTotal` and the map has no racks.
 */
export function layoutSettingValue({ map, counts }: ReplicaLayout): number | string {
  const isByTotal = !map.hasRacks && map.byTotal.includes(counts.join(''));
  return isByTotal ? totalReplicaCount(counts) : counts.join('+');
}

/**
 * Returns the layouts that use the first place in `map.growth`, then the first two places, and so
 * on. Each place that is used has one replica.
 */
export const layoutsOfIncreasingSize = (map: LayoutMap): ReplicaLayout[] =>
  (map.growth ?? []).map((_, last, order) => ({
    map,
    counts: map.places.map((place) => Number(order.indexOf(place) <= last)),
  }));

/**
 * Returns the name that the page shows for a layout. A layout from `layoutsOfIncreasingSize` is named by its
 * total number of replicas. Any other layout is named by its `layoutSettingValue`.
 */
export function layoutName(layout: ReplicaLayout): string {
  const { map, counts } = layout;
  const isGrowing = layoutsOfIncreasingSize(map).some(
    (candidate) => candidate.counts.join() === counts.join(),
  );
  return String(isGrowing ? totalReplicaCount(counts) : layoutSettingValue(layout));
}
