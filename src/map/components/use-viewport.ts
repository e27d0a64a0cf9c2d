import { useDeferredValue, useEffect, useMemo, useState } from 'react';
import type { Rect } from '../render/geometry.ts';
import type { MapLayout } from '../render/layout.ts';
import type { MapModel } from '../render/map-model.ts';
import type { ChipShape, Plates } from '../render/plates.ts';
import { isWholeMap } from '../render/view.ts';
import type { MapViewTransform } from '../render/view.ts';
import { zoomedLayout } from '../render/zoomed.ts';
import { closerPlates, drawnPlates, useLazyMapPart } from './lazy-parts.tsx';
import { leaderFlags } from './map-selectors.ts';

export interface MapViewport {
  readonly whole: MapLayout;
  readonly view: MapViewTransform;
  /** The full map's layout, with the current zoom and pan applied. */
  readonly layout: MapLayout;
}

export const useMapViewport = (whole: MapLayout, view: MapViewTransform): MapViewport =>
  useMemo(() => ({ whole, view, layout: zoomedLayout(whole, view) }), [whole, view]);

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

/** Positions the labels of a partition's sides, and the quorum counter. */
export const usePlates = (
  { whole, view, layout }: MapViewport,
  { chips, counter, signs }: MapModel,
  /** Areas covered by the page's overlays, and by the reset-zoom button when zoomed in. */
  [reserved, button]: readonly [readonly Rect[], Rect | null],
): Plates => {
  const rested = useSettledView(view);
  const closer = useLazyMapPart(closerPlates, !isWholeMap(view));
  const drawn = useLazyMapPart(drawnPlates, chips.length + (counter ? 1 : 0));
  const shapes = chips.map(({ group, name, copies, short, room, hosts }) => ({
    group,
    name,
    copies,
    short,
    room,
    hosts,
  }));
  // The frame of a cut is the page's busiest, so the search for free places follows in a task of its own.
  const sidesKey = useDeferredValue(JSON.stringify(shapes));
  const overlaysKey = JSON.stringify(reserved);
  const sides = useMemo(() => {
    const wanted = JSON.parse(sidesKey) as ChipShape[];
    const overlays = JSON.parse(overlaysKey) as Rect[];
    return { overlays, chips: drawn?.placeChips(whole, wanted, overlays) ?? [] };
  }, [drawn, whole, sidesKey, overlaysKey]);
  const counterKey = JSON.stringify([counter, counter ? leaderFlags(whole, signs) : []]);
  const placed = useMemo(() => {
    const [wanted, flags] = JSON.parse(counterKey) as [MapModel['counter'], Rect[]];
    const taken = [...sides.overlays, ...flags, ...sides.chips.map(({ rect }) => rect)];
    const plates = {
      chips: sides.chips,
      counter: drawn?.placeCounter(whole, wanted, taken) ?? null,
    };
    return { host: wanted?.host, overlays: sides.overlays, plates };
  }, [drawn, whole, sides, counterKey]);
  const corner = JSON.stringify(button);
  const settled = useMemo(() => {
    const { host, overlays, plates } = placed;
    const there = zoomedLayout(whole, rested);
    if (!closer || there === whole) return { layout: whole, plates };
    const taken = [...overlays, JSON.parse(corner) as Rect | null].filter((rect) => rect !== null);
    const carried = closer.carriedPlates(plates, host, whole, there);
    return { layout: there, plates: closer.settledPlates(there, carried, host, taken) };
  }, [closer, placed, whole, rested, corner]);
  return useMemo(
    () =>
      !closer || settled.layout === layout
        ? settled.plates
        : closer.carriedPlates(settled.plates, placed.host, settled.layout, layout),
    [closer, settled, placed, layout],
  );
};
