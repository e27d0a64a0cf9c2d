import { useEffect, useMemo, useState } from 'react';
import type { Rect } from '../../render/geometry.ts';
import type { MapLayout } from '../../render/layout.ts';
import type { MapModel } from '../../render/map-model.ts';
import type { Plates } from '../../render/plates.ts';
import { isWholeMap } from '../../render/view.ts';
import type { MapViewTransform } from '../../render/view.ts';
import type { WashGroup, Washes, washesOf } from '../../render/wash.ts';
import { zoomedLayout, zoomedWashes } from '../../render/zoomed.ts';
import { closerPlates, drawnPlates, useLazyMapPart } from './lazy-parts.tsx';

export interface MapViewport {
  readonly whole: MapLayout;
  readonly view: MapViewTransform;
  /** The full map's layout, with the current zoom and pan applied. */
  readonly layout: MapLayout;
}

export const useMapViewport = (whole: MapLayout, view: MapViewTransform): MapViewport =>
  useMemo(() => ({ whole, view, layout: zoomedLayout(whole, view) }), [whole, view]);

type Wash = typeof washesOf;

let fetched: Wash | null = null;

/** Lazy-loads the partition shading. Null until loaded; the map is usable without shading. */
const useWash = (wanted: boolean): Wash | null => {
  const [wash, setWash] = useState(() => fetched);
  useEffect(() => {
    if (!wanted || wash) return;
    import('../../render/wash.ts').then(
      (code) => {
        fetched = code.washesOf;
        setWash(() => fetched);
      },
      () => undefined,
    );
  }, [wanted, wash]);
  return wash;
};

const NO_WASHES: Washes = { areas: [], seams: [] };

export const useWashes = (
  { whole, view, layout }: MapViewport,
  groups: readonly WashGroup[],
  cutAt: ReadonlyMap<string, number>,
  drawing: boolean,
): Washes => {
  const wash = useWash(drawing || groups.length > 1);
  const key = JSON.stringify([groups, [...cutAt]]);
  const washes = useMemo(() => {
    const [parts, cuts] = JSON.parse(key) as [WashGroup[], [string, number][]];
    return wash?.(whole, parts, new Map(cuts)) ?? NO_WASHES;
  }, [wash, whole, key]);
  return useMemo(() => zoomedWashes(washes, view, layout), [washes, view, layout]);
};

const REST_MS = 160;

/** Debounces the map's zoom and pan. Zooming fully out applies immediately. */
const useSettledView = (view: MapViewTransform): MapViewTransform => {
  const [rested, setRested] = useState(view);
  useEffect(() => {
    const timer = setTimeout(() => setRested(view), REST_MS);
    return () => clearTimeout(timer);
  }, [view]);
  return isWholeMap(view) ? view : rested;
};

const NO_PLATES: Plates = { chips: [], counter: null };

/** Positions the labels of a partition's sides, and the quorum counter. Recomputed on a text change, zoom or pan. */
export const usePlates = (
  { whole, view, layout }: MapViewport,
  { chips, counter, signs }: MapModel,
  /** Areas covered by the page's overlays, and by the reset-zoom button when zoomed in. */
  [reserved, button]: readonly [readonly Rect[], Rect | null],
): Plates => {
  const rested = useSettledView(view);
  const closer = useLazyMapPart(closerPlates, !isWholeMap(view));
  const drawn = useLazyMapPart(drawnPlates, chips.length + (counter ? 1 : 0));
  const leaders = signs.filter(({ leader }) => leader).map(({ host }) => host);
  const key = JSON.stringify([{ chips, counter }, leaders, reserved]);
  const placed = useMemo(() => {
    const [model, flags, overlays] = JSON.parse(key) as [
      Pick<MapModel, 'chips' | 'counter'>,
      string[],
      Rect[],
    ];
    const plates = drawn?.placePlates(whole, model, flags, overlays) ?? NO_PLATES;
    return { host: model.counter?.host, flags, kept: overlays, plates };
  }, [drawn, whole, key]);
  const corner = JSON.stringify(button);
  const settled = useMemo(() => {
    const { host, flags, kept: overlays, plates } = placed;
    const there = zoomedLayout(whole, rested);
    if (!closer || there === whole) return { layout: whole, plates };
    const taken = [...overlays, JSON.parse(corner) as Rect | null].filter((rect) => rect !== null);
    const carried = closer.carriedPlates(plates, host, whole, there);
    return { layout: there, plates: closer.settledPlates(there, carried, host, flags, taken) };
  }, [closer, placed, whole, rested, corner]);
  return useMemo(
    () =>
      !closer || settled.layout === layout
        ? settled.plates
        : closer.carriedPlates(settled.plates, placed.host, settled.layout, layout),
    [closer, settled, placed, layout],
  );
};
