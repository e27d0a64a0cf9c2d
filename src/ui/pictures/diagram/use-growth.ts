/**
 * Supports a space-time diagram that is extended step by step. It keeps the diagram scrolled to its
 * end, and skips drawing the parts that are far outside the viewport.
 */
import { useLayoutEffect, useMemo, useState } from 'react';
import type { RefObject } from 'react';
import type { DiagramFit } from './fit.ts';
import type { DiagramLayout } from './layout.ts';
import type { Size } from './measure.ts';

/**
 * How far beyond each edge of the viewport the diagram is drawn, in viewport lengths, so that
 * scrolling does not reveal a gap.
 */
const MARGIN = 0.75;

/**
 * Scrolls the first child of `area` to its end whenever `fit` changes. Returns the layouts of
 * `fit`, without the labels and messages that are far outside the viewport. If `fit` is null, the
 * hook does nothing and returns undefined.
 */
export function useAutoScrollingDiagram(
  area: RefObject<HTMLElement | null>,
  box: Size,
  fit: DiagramFit | null,
): readonly DiagramLayout[] | undefined {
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
  return useMemo(
    () =>
      fit?.layouts.map((layout) => {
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
      }),
    [fit, boxesBack, boxLength],
  );
}
