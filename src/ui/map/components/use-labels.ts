/** Collects the labels of the model and of every layer, so that they are placed together. */
import { createContext, useDeferredValue, useEffect, useMemo, useState } from 'react';
import type { Dispatch, SetStateAction } from 'react';
import { placeLabels, shapesOf } from '../render/labels.ts';
import type { Labels } from '../render/labels.ts';
import type { MapLayout } from '../render/layout.ts';
import type { MapModel, TagShape } from '../render/map-model.ts';
import { isWholeMap } from '../render/view.ts';
import type { MapViewTransform } from '../render/view.ts';
import { carriedLabels, zoomedLayout } from '../render/zoomed.ts';
import { drawnPlates, useLazyMapPart } from './lazy-parts.tsx';
import { resetZoomButtonRect } from './reset-zoom-button.tsx';
import type { MapViewport } from './use-viewport.ts';

/** The layers that have tags, in the order in which they choose their places. */
const TAG_LAYERS = ['controls', 'names', 'customers', 'story', 'faults', 'traffic'] as const;
export type TagLayer = (typeof TAG_LAYERS)[number];

type TagsByLayer = Partial<Record<TagLayer, readonly TagShape[]>>;

interface PlacedLabels {
  readonly labels: Labels;
  readonly setTags: Dispatch<SetStateAction<TagsByLayer>>;
}

export const LabelsContext = createContext<PlacedLabels | null>(null);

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

/** `layout` is the one on screen, which may leave out some of the viewport's details. */
export function useLabels(
  { unzoomedLayout, view }: MapViewport,
  layout: MapLayout,
  model: MapModel,
  resetZoomLabel: string | undefined,
): PlacedLabels {
  const [tags, setTags] = useState<TagsByLayer>({});
  const { sides, ...others } = shapesOf(
    model,
    TAG_LAYERS.flatMap((layer) => tags[layer] ?? []),
  );
  const plates = useLazyMapPart(drawnPlates, sides.length + others.counters.length);
  // The frame of a cut is the page's busiest, so the search for the sides' places follows in a task of its own.
  const sidesKey = useDeferredValue(JSON.stringify(sides));
  const key = JSON.stringify(others);
  const rested = useSettledView(view);
  const still = rested === view ? layout : null;
  const placed = useMemo(() => {
    const there = still ?? zoomedLayout(unzoomedLayout, rested);
    const button = resetZoomButtonRect(there, resetZoomLabel);
    return placeLabels(
      button ? { ...there, overlays: [...there.overlays, button] } : there,
      { ...(JSON.parse(key) as typeof others), sides: JSON.parse(sidesKey) as typeof sides },
      plates,
    );
  }, [still, unzoomedLayout, rested, resetZoomLabel, key, sidesKey, plates]);
  return useMemo(
    () => ({ setTags, labels: still ? placed : carriedLabels(placed, layout, rested, view) }),
    [still, placed, layout, rested, view],
  );
}
