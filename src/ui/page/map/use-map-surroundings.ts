import { useLayoutEffect, useState } from 'react';
import type { RefObject } from 'react';
import type { OpeningStepId } from '../../../store/state/state.ts';
import type { Rect } from '../../../render/geometry.ts';
import { kindFor } from '../../../render/layout.ts';
import { fontScaleOf } from '../../map/use-viewport-size.ts';

export interface MapSurroundings {
  readonly phone: boolean;
  /**
   * The lines from each client's map marker to its panel. `y` is the panel's vertical centre, in map pixels. Empty
   * unless the panels are beside the map.
   */
  readonly tethers: readonly { readonly client: string; readonly y: number }[];
  readonly reserved: readonly Rect[];
}

/** CSS selector for a simulated client's panel in the guided intro, or its row in free play. */
export const PHONES = '.phone, .phone-row';
const OVERLAYS = '[data-map-overlay], .corner, .system-place';

const NOTHING: MapSurroundings = { phone: false, tethers: [], reserved: [] };

/** Measures the elements around the map, and repeats that on each resize and each step of the guided intro. */
export function useMapSurroundings(
  map: RefObject<HTMLElement | null>,
  openingStep: OpeningStepId | null,
): MapSurroundings {
  const [measures, setMeasures] = useState(NOTHING);
  useLayoutEffect(() => {
    const stage = map.current?.closest(`.stage[data-beat='${openingStep ?? 'free'}']`);
    const area = map.current;
    if (!stage || !area) return;
    const measure = (): void => {
      const origin = area.getBoundingClientRect();
      const inStage = (element: Element): Rect => {
        const box = element.getBoundingClientRect();
        return {
          x: Math.round(box.x - origin.x),
          y: Math.round(box.y - origin.y),
          width: Math.round(box.width),
          height: Math.round(box.height),
        };
      };
      const cards = [...stage.querySelectorAll<HTMLElement>(PHONES)].map((card) => ({
        client: card.dataset['client'] ?? '',
        rect: inStage(card),
      }));
      const { width, height } = origin;
      const phone = width > 0 && kindFor({ width, height, letter: fontScaleOf(area) }) === 'phone';
      const isColumn = new Set(cards.map(({ rect }) => rect.x)).size === 1;
      const next: MapSurroundings = {
        phone,
        // Small screens draw no line from a client's panel to its map pin.
        tethers: cards
          .filter(({ rect }) => !phone && isColumn && rect.x >= origin.width && origin.width > 0)
          .map(({ client, rect }) => ({ client, y: Math.round(rect.y + rect.height / 2) })),
        reserved: [...area.parentElement!.querySelectorAll(OVERLAYS)]
          .map(inStage)
          .filter((rect) => rect.width > 1),
      };
      setMeasures((before) => (JSON.stringify(before) === JSON.stringify(next) ? before : next));
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(area);
    // Observe the side column too: when its content grows, the client panels move without being resized.
    const watch = (): void => {
      for (const part of stage.querySelectorAll(`.side > *, ${PHONES}, ${OVERLAYS}`))
        observer.observe(part);
    };
    watch();
    // Measure again when an element around the map is added or removed, or its `data-client` changes.
    const changes = new MutationObserver(() => {
      watch();
      measure();
    });
    for (const parent of [
      area,
      area.parentElement!,
      ...stage.querySelectorAll('.side, .phones, .phone-rows'),
    ])
      changes.observe(parent, { childList: true });
    const owners = new MutationObserver(measure);
    owners.observe(stage, { subtree: true, attributeFilter: ['data-client'] });
    return () => {
      observer.disconnect();
      changes.disconnect();
      owners.disconnect();
    };
  }, [map, openingStep]);
  return measures;
}
