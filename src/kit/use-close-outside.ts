import { useEffect } from 'react';
import type { RefObject } from 'react';

/** Closes an open menu at a press outside it, or at Escape, which returns the focus to its button. */
export function useCloseOutside(
  menu: RefObject<HTMLElement | null>,
  open: boolean,
  close: () => void,
): void {
  useEffect(() => {
    if (!open) return undefined;
    const onPointerDown = (event: PointerEvent): void => {
      if (event.target instanceof Node && menu.current?.contains(event.target)) return;
      close();
    };
    const onKeyDown = (event: KeyboardEvent): void => {
      if (event.key !== 'Escape') return;
      // Stop this Escape from also closing an open panel.
      event.preventDefault();
      close();
      menu.current?.querySelector<HTMLElement>('summary, button')?.focus();
    };
    // Use the capture phase, because the map stops the propagation of its pointer events.
    document.addEventListener('pointerdown', onPointerDown, true);
    document.addEventListener('keydown', onKeyDown, true);
    return () => {
      document.removeEventListener('pointerdown', onPointerDown, true);
      document.removeEventListener('keydown', onKeyDown, true);
    };
  });
}
