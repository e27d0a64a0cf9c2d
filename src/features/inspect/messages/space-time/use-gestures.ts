/** Gestures on the diagram: a horizontal drag pans, a pinch or Ctrl+wheel zooms, and a tap selects. */
import { useEffect, useLayoutEffect, useRef } from 'react';
import type { RefObject } from 'react';

export interface Gestures {
  readonly onPress: (x: number, y: number, coarse: boolean) => void;
  /** `by` is the distance dragged to the right, in pixels. */
  readonly onDrag: (by: number) => void;
  /** `by` is the zoom factor; above 1 zooms in. */
  readonly onZoom: (by: number) => void;
}

/** A pointer that moves fewer pixels than this counts as a tap, not a drag. */
const TAP_TOLERANCE = 6;
/** Zoom sensitivity: 200 pixels of wheel movement double or halve the zoom. */
const WHEEL = 1 / 200;
/** Zoom changes accumulate until they reach this factor, because each zoom rebuilds the diagram. */
const MIN_ZOOM_STEP = 1.15;

interface Finger {
  readonly x: number;
  readonly y: number;
}

export function useGestures(place: RefObject<HTMLElement | null>, gestures: Gestures): void {
  const now = useRef(gestures);
  useLayoutEffect(() => {
    now.current = gestures;
  });
  useEffect(() => {
    const element = place.current;
    if (!element) return undefined;
    const fingers = new Map<number, Finger>();
    let moved = false;
    let zoom = 1;
    const at = (event: PointerEvent): Finger => {
      const box = element.getBoundingClientRect();
      return { x: event.clientX - box.left, y: event.clientY - box.top };
    };
    const apart = (): number => {
      const [a, b] = [...fingers.values()];
      return a && b ? Math.hypot(a.x - b.x, a.y - b.y) : 0;
    };
    const zoomBy = (by: number): void => {
      zoom *= by;
      if (zoom < MIN_ZOOM_STEP && zoom > 1 / MIN_ZOOM_STEP) return;
      now.current.onZoom(zoom);
      zoom = 1;
    };
    const down = (event: PointerEvent): void => {
      if (event.button > 0) return;
      fingers.set(event.pointerId, at(event));
      if (fingers.size === 1) moved = false;
    };
    const move = (event: PointerEvent): void => {
      const before = fingers.get(event.pointerId);
      if (!before) return;
      const here = at(event);
      if (fingers.size === 2) {
        const wide = apart();
        fingers.set(event.pointerId, here);
        moved = true;
        if (wide > 0) zoomBy(apart() / wide);
        return;
      }
      if (!moved && Math.hypot(here.x - before.x, here.y - before.y) < TAP_TOLERANCE) return;
      if (!moved) element.setPointerCapture?.(event.pointerId);
      moved = true;
      fingers.set(event.pointerId, here);
      now.current.onDrag(here.x - before.x);
    };
    const up = (event: PointerEvent): void => {
      if (!fingers.delete(event.pointerId) || moved || event.type !== 'pointerup') return;
      const { x, y } = at(event);
      now.current.onPress(x, y, event.pointerType === 'touch');
    };
    const wheel = (event: WheelEvent): void => {
      const sideways = Math.abs(event.deltaX) > Math.abs(event.deltaY);
      if (!event.ctrlKey && !sideways && !event.shiftKey) return;
      event.preventDefault();
      if (event.ctrlKey) zoomBy(2 ** (-event.deltaY * WHEEL));
      else now.current.onDrag(-(event.deltaX || event.deltaY));
    };
    const listeners = { pointerdown: down, pointermove: move, pointerup: up, pointercancel: up };
    for (const [name, listener] of Object.entries(listeners)) {
      element.addEventListener(name, listener as EventListener);
    }
    element.addEventListener('wheel', wheel, { passive: false });
    return () => {
      for (const [name, listener] of Object.entries(listeners)) {
        element.removeEventListener(name, listener as EventListener);
      }
      element.removeEventListener('wheel', wheel);
    };
  }, [place]);
}
