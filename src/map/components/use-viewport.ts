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
  readonly unzoomedLayout: MapLayout;
  readonly view: MapViewTransform;
  /** The full map's layout, with the current zoom and pan applied. */
  readonly layout: MapLayout;
}

export const useMapViewport = (unzoomedLayout: MapLayout, view: MapViewTransform): MapViewport =>
  useMemo(
    () => ({ unzoomedLayout, view, layout: zoomedLayout(unzoomedLayout, view) }),
    [unzoomedLayout, view],
  );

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
  { unzoomedLayout, view, layout }: MapViewport,
  { sideLabels, quorumCounter, signs }: MapModel,
  /** Areas covered by the page's overlays, and by the reset-zoom button when zoomed in. */
  [reserved, button]: readonly [readonly Rect[], Rect | null],
): Plates => {
  const rested = useSettledView(view);
  const closer = useLazyMapPart(closerPlates, !isWholeMap(view));
  const drawn = useLazyMapPart(drawnPlates, sideLabels.length + (quorumCounter ? 1 : 0));
  const shapes = sideLabels.map(
    ({ group, name, replicaCountText, shortCountText, widestStatement, hosts }) => ({
      group,
      name,
      replicaCountText,
      shortCountText,
      widestStatement,
      hosts,
    }),
  );
  // The frame of a cut is the page's busiest, so the search for free places follows in a task of its own.
  const sidesKey = useDeferredValue(JSON.stringify(shapes));
  const overlaysKey = JSON.stringify(reserved);
  const sides = useMemo(() => {
    const wanted = JSON.parse(sidesKey) as ChipShape[];
    const overlays = JSON.parse(overlaysKey) as Rect[];
    return { overlays, chips: drawn?.placeChips(unzoomedLayout, wanted, overlays) ?? [] };
  }, [drawn, unzoomedLayout, sidesKey, overlaysKey]);
  const counterKey = JSON.stringify([
    quorumCounter,
    quorumCounter ? leaderFlags(unzoomedLayout, signs) : [],
  ]);
  const placed = useMemo(() => {
    const [wanted, flags] = JSON.parse(counterKey) as [MapModel['quorumCounter'], Rect[]];
    const taken = [...sides.overlays, ...flags, ...sides.chips.map(({ rect }) => rect)];
    const plates = {
      sideLabels: sides.chips,
      quorumCounter: drawn?.placeCounter(unzoomedLayout, wanted, taken) ?? null,
    };
    return { host: wanted?.host, overlays: sides.overlays, plates };
  }, [drawn, unzoomedLayout, sides, counterKey]);
  const corner = JSON.stringify(button);
  const settled = useMemo(() => {
    const { host, overlays, plates } = placed;
    const there = zoomedLayout(unzoomedLayout, rested);
    if (!closer || there === unzoomedLayout) return { layout: unzoomedLayout, plates };
    const taken = [...overlays, JSON.parse(corner) as Rect | null].filter((rect) => rect !== null);
    const carried = closer.carriedPlates(plates, host, unzoomedLayout, there);
    return { layout: there, plates: closer.settledPlates(there, carried, host, taken) };
  }, [closer, placed, unzoomedLayout, rested, corner]);
  return useMemo(
    () =>
      !closer || settled.layout === layout
        ? settled.plates
        : closer.carriedPlates(settled.plates, placed.host, settled.layout, layout),
    [closer, settled, placed, layout],
  );
};
