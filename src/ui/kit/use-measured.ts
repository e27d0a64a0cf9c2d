import { useLayoutEffect, useState } from 'react';
import type { RefObject } from 'react';
import { shallow } from 'zustand/shallow';

/**
 * Measures an element before the first paint and on resize. `measure` must keep its identity between renders. If it
 * returns null, the previous size is kept. `schedule` decides when a resize is measured, and must keep its identity too.
 */
export function useMeasured<Size>(
  ref: RefObject<HTMLElement | null>,
  measure: (element: HTMLElement) => Size | null,
  initial: Size,
  schedule?: (update: () => void) => void,
): Size {
  const [size, setSize] = useState(initial);
  useLayoutEffect(() => {
    const element = ref.current;
    if (!element) return undefined;
    const update = (): void => {
      const next = measure(element);
      if (next) setSize((before) => (shallow(before, next) ? before : next));
    };
    update();
    const observer = new ResizeObserver(schedule ? () => schedule(update) : update);
    observer.observe(element);
    return () => observer.disconnect();
  }, [ref, measure, schedule]);
  return size;
}

/** Returns an element's width and font size in pixels, or null if the element is not laid out. */
export function widthAndFontSize(element: HTMLElement) {
  const width = Math.floor(element.clientWidth);
  const fontSizePx = Number.parseFloat(getComputedStyle(element).fontSize);
  return width < 1 || !Number.isFinite(fontSizePx) ? null : { width, fontSizePx };
}
