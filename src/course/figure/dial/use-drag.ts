import { useRef } from 'react';
import type { PointerEvent } from 'react';

/** The horizontal distance, in px, that a finger must move before the gesture counts as a drag. */
const MIN_DRAG_PX = 5;

/**
 * Returns pointer event handlers that call `onDrag` with the pointer's x coordinate. The element
 * needs `touch-action: pan-y`.
 *
 * A mouse press is reported at once. A touch is reported only after the finger moves sideways or is
 * lifted. Until then the touch may still turn into a page scroll, in which case the browser cancels
 * the pointer.
 */
export function useHorizontalDrag(onDrag: (clientX: number) => void) {
  const press = useRef<{ x: number; y: number; isDragging: boolean } | null>(null);
  return {
    onPointerDown(event: PointerEvent) {
      if (event.button !== 0 || !event.isPrimary) return;
      const { clientX: x, clientY: y } = event;
      press.current = { x, y, isDragging: event.pointerType === 'mouse' };
      event.currentTarget.setPointerCapture(event.pointerId);
      // Prevent the default action of the press, which would move the focus away from the slider.
      event.preventDefault();
      if (press.current.isDragging) onDrag(x);
    },
    onPointerMove({ clientX, clientY, isPrimary }: PointerEvent) {
      const start = press.current;
      if (!start || !isPrimary) return;
      start.isDragging ||=
        Math.abs(clientX - start.x) > Math.max(MIN_DRAG_PX, Math.abs(clientY - start.y));
      if (start.isDragging) onDrag(clientX);
    },
    onPointerUp({ clientX, isPrimary }: PointerEvent) {
      if (!isPrimary) return;
      if (press.current) onDrag(clientX);
      press.current = null;
    },
    onPointerCancel() {
      press.current = null;
    },
  };
}
