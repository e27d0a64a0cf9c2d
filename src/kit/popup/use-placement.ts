import { autoUpdate, computePosition } from '@floating-ui/dom';
import type { Rect, VirtualElement } from '@floating-ui/dom';
import { useEffectEvent, useLayoutEffect } from 'react';
import type { RefObject } from 'react';
import { positionConfig } from './placement.ts';
import type { PlacementOptions } from './placement.ts';

/** An element, or a part of a drawing. A rectangle is relative to the popup's offset parent, which it then stays in. */
export type Anchor = RefObject<Element | null> | Rect;

const partOf = (parent: Element, { x, y, width, height }: Rect): VirtualElement => ({
  contextElement: parent,
  getBoundingClientRect: () => {
    const { left, top } = parent.getBoundingClientRect();
    return new DOMRect(left + x, top + y, width, height);
  },
});

/** Keeps a positioned element at its anchor while either moves or resizes. A closed popup has no anchor. */
export function usePlacement(
  popup: RefObject<HTMLElement | null>,
  anchor: Anchor | null,
  options: PlacementOptions,
): void {
  const follow = useEffectEvent(() => {
    const element = popup.current;
    if (!element || !anchor) return undefined;
    const parent = element.offsetParent ?? document.body;
    const reference = 'current' in anchor ? anchor.current : partOf(parent, anchor);
    if (!reference) return undefined;
    const config = positionConfig(options, 'current' in anchor ? undefined : parent);
    const strategy = getComputedStyle(element).position === 'fixed' ? 'fixed' : 'absolute';
    const place = async (): Promise<void> => {
      const { x, y } = await computePosition(reference, element, { ...config, strategy });
      Object.assign(element.style, { left: `${x}px`, top: `${y}px` });
    };
    return autoUpdate(reference, element, () => void place());
  });
  // Compared by value, so that a render in every frame measures nothing.
  const anchorKey = anchor && 'current' in anchor ? anchor : JSON.stringify(anchor);
  const optionsKey = JSON.stringify(options);
  // oxlint-disable-next-line react/exhaustive-effect-dependencies
  useLayoutEffect(() => follow(), [anchorKey, optionsKey]);
}
