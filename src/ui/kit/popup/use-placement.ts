import { useEffectEvent, useLayoutEffect } from 'react';
import type { RefObject } from 'react';
import type { PopupAnchor, PlacementOptions, followAnchor as FollowAnchor } from './placement.ts';

let loaded: typeof FollowAnchor | undefined;

/**
 * Loads the code that positions popups. It is loaded lazily because Floating UI is 7 KB gzipped,
 * and no popup is open before the first interaction.
 */
export async function loadPlacement(): Promise<void> {
  const { followAnchor } = await import('./placement.ts');
  loaded = followAnchor;
}

function followOnceLoaded(
  element: HTMLElement,
  anchor: PopupAnchor,
  options: PlacementOptions,
): () => void {
  let isOpen = true;
  let stop: (() => void) | undefined;
  // Make the popup transparent while the positioning code loads. Do not hide it, because a hidden
  // popup cannot take the focus. If the download fails, the popup is shown without being
  // positioned.
  element.style.opacity = '0';
  const show = (): void => {
    element.style.opacity = '';
    if (isOpen) stop = loaded?.(element, anchor, options);
  };
  void loadPlacement().then(show, show);
  return () => {
    isOpen = false;
    stop?.();
  };
}

/**
 * Keeps a popup positioned at its anchor while either of them moves or resizes. Pass a null anchor
 * while the popup is closed.
 */
export function usePlacement(
  popup: RefObject<HTMLElement | null>,
  anchor: PopupAnchor | null,
  options: PlacementOptions,
): void {
  const follow = useEffectEvent(() => {
    const element = popup.current;
    if (!element || !anchor) return undefined;
    return (loaded ?? followOnceLoaded)(element, anchor, options);
  });
  // Compare the anchor and options by value, so that a component that renders on every frame does
  // not trigger a new measurement each time.
  const anchorKey = anchor && 'current' in anchor ? anchor : JSON.stringify(anchor);
  const optionsKey = JSON.stringify(options);
  // oxlint-disable-next-line react/exhaustive-effect-dependencies
  useLayoutEffect(() => follow(), [anchorKey, optionsKey]);
}
