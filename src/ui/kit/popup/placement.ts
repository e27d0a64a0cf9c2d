import { autoUpdate, computePosition, flip, offset, shift, size } from '@floating-ui/dom';
import type {
  Boundary,
  ComputePositionConfig,
  Placement,
  Rect,
  VirtualElement,
} from '@floating-ui/dom';
import type { RefObject } from 'react';

/**
 * What a popup is attached to: an element, or a rectangle in a drawing. If it is a rectangle, its
 * coordinates are relative to the popup's offset parent, and the popup is kept inside that parent.
 * A popup with a fixed position measures from its parent element, and is kept inside the viewport.
 */
export type PopupAnchor = RefObject<Element | null> | Rect;

export interface PlacementOptions {
  /**
   * The sides of the anchor to try, in order. The first side with enough room is used. `centre`
   * puts the popup on top of the anchor.
   */
  readonly preferredSides: readonly [Placement, ...Placement[]] | 'centre';
  /** Pixels between the popup and its anchor. */
  readonly gap?: number;
  /** Pixels between the popup and the edge of the visible area. */
  readonly margin?: number;
  /**
   * If true, the popup shrinks instead of covering its anchor when no side has enough room. The
   * height that is left is passed to the popup in the CSS variable `--available-height`.
   */
  readonly shrinksToFit?: boolean;
}

/** Converts `PlacementOptions` to the configuration that the Floating UI library takes. */
export function floatingUiConfigOf(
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

const virtualElementIn = (parent: Element, { x, y, width, height }: Rect): VirtualElement => ({
  contextElement: parent,
  getBoundingClientRect: () => {
    const { left, top } = parent.getBoundingClientRect();
    return new DOMRect(left + x, top + y, width, height);
  },
});

/**
 * Positions `element` at its anchor, and again whenever either of them moves. Returns a function
 * that stops the updates.
 */
export function followAnchor(element: HTMLElement, anchor: PopupAnchor, options: PlacementOptions) {
  // A stylesheet may fix a popup only at some sizes, so its position is read on every update.
  const isFixed = (): boolean => getComputedStyle(element).position === 'fixed';
  const parent = (isFixed() ? element.parentElement : element.offsetParent) ?? document.body;
  const reference = 'current' in anchor ? anchor.current : virtualElementIn(parent, anchor);
  if (!reference) return undefined;
  const place = async (): Promise<void> => {
    const strategy = isFixed() ? 'fixed' : 'absolute';
    const boundary = strategy === 'fixed' || 'current' in anchor ? undefined : parent;
    const config = floatingUiConfigOf(options, boundary);
    const { x, y } = await computePosition(reference, element, { ...config, strategy });
    Object.assign(element.style, { left: `${x}px`, top: `${y}px` });
  };
  return autoUpdate(reference, element, () => void place());
}
