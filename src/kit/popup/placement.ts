import { flip, offset, shift, size } from '@floating-ui/dom';
import type { Boundary, ComputePositionConfig, Placement } from '@floating-ui/dom';

export interface PlacementOptions {
  /** Sides of the anchor, of which the first with enough room is taken; or `centre`, on top of the anchor. */
  readonly preferredSides: readonly [Placement, ...Placement[]] | 'centre';
  /** Pixels between the popup and its anchor. */
  readonly gap?: number;
  /** Pixels between the popup and the edge of the visible area. */
  readonly margin?: number;
  /** Where no side has enough room, the popup gets `--available-height` instead of covering its anchor. */
  readonly shrinksToFit?: boolean;
}

export function positionConfig(
  { preferredSides, gap = 0, margin = 4, shrinksToFit = false }: PlacementOptions,
  boundary: Boundary = 'clippingAncestors',
): Pick<ComputePositionConfig, 'placement' | 'middleware'> {
  const area = { boundary, padding: margin };
  const keepInside = shift({ ...area, crossAxis: !shrinksToFit });
  if (preferredSides === 'centre') {
    const centre = offset(({ rects }) => -(rects.reference.height + rects.floating.height) / 2);
    return { placement: 'bottom', middleware: [centre, keepInside] };
  }
  const [placement, ...fallbackPlacements] = preferredSides;
  return {
    placement,
    middleware: [
      offset(gap),
      flip({ ...area, fallbackPlacements, crossAxis: false }),
      keepInside,
      shrinksToFit &&
        size({
          ...area,
          apply: ({ elements, availableHeight }) =>
            elements.floating.style.setProperty('--available-height', `${availableHeight}px`),
        }),
    ],
  };
}
