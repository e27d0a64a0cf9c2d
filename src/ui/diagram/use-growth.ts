/** For a diagram that grows: keeps its end in view, and tells which part of a long one is worth drawing. */
import { useLayoutEffect, useState } from 'react';
import type { RefObject } from 'react';
import type { Fit } from './fit.ts';
import type { Layout } from './layout.ts';
import type { Size } from './measure.ts';

/** How many boxes' lengths are drawn before and after the one in view, so that scrolling meets no gap. */
const MARGIN = 0.75;

/** `area` holds the element that scrolls. Returns a function that leaves out of a layout what is far out of view. */
export function useGrowth(area: RefObject<HTMLElement | null>, box: Size, fit: Fit | null) {
  const [boxesBack, setBoxesBack] = useState(0);
  const isDown = fit?.layouts[0]?.direction === 'down';
  const boxLength = isDown ? box.height : box.width;
  useLayoutEffect(() => {
    const scroller = area.current?.firstElementChild;
    if (!fit || !scroller) return undefined;
    const position = isDown ? 'scrollTop' : 'scrollLeft';
    scroller.scrollTo(isDown ? { top: scroller.scrollHeight } : { left: scroller.scrollWidth });
    const end = scroller[position];
    scroller.toggleAttribute('data-scrolls', end > 1);
    const follow = (): void => setBoxesBack(Math.round((end - scroller[position]) / boxLength));
    follow();
    scroller.addEventListener('scroll', follow);
    return () => scroller.removeEventListener('scroll', follow);
  }, [area, fit, isDown, boxLength]);
  return (layout: Layout): Layout => {
    if (!fit) return layout;
    const at = (boxes: number): number => layout.length - (boxes * boxLength) / fit.fontSizePx;
    const from = at(boxesBack + 1 + MARGIN);
    const to = at(boxesBack - 1 - MARGIN);
    const isFar = (start: number, end: number): boolean => end <= from || to <= start;
    return {
      ...layout,
      isFar,
      labels: layout.labels.filter(({ start, length }) => !isFar(start, start + length)),
      messages: layout.messages.filter(({ start, end }) => !isFar(start[0], end[0])),
    };
  };
}
