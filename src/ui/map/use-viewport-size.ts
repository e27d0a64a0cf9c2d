import { useLayoutEffect, useState } from 'react';
import type { RefObject } from 'react';
import type { ViewportSize } from '../../render/layout.ts';

/** The browser's default font size relative to 16 px, regardless of the page's own font size. */
const fontScaleOf = (element: HTMLElement): number => {
  const probe = element.querySelector('.map-probe');
  return probe ? Number.parseFloat(getComputedStyle(probe).fontSize) / 16 || 1 : 1;
};

/** The element's size in whole pixels, or `initial` until it is measured. */
export const useViewportSize = (
  ref: RefObject<HTMLElement | null>,
  initial: ViewportSize,
): ViewportSize => {
  const [size, setSize] = useState(initial);
  useLayoutEffect(() => {
    const element = ref.current;
    if (!element) return undefined;
    const measure = (): void => {
      const width = Math.round(element.clientWidth);
      const height = Math.round(element.clientHeight);
      if (width < 1 || height < 1) return;
      const letter = fontScaleOf(element);
      setSize((before) =>
        before.width === width && before.height === height && before.letter === letter
          ? before
          : { width, height, letter },
      );
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, [ref]);
  return size;
};
