import { useEffect, useRef, useState } from 'react';
import type { RefObject } from 'react';
import { usePlacement } from '../../../../kit/popup/use-placement.ts';
import { selectionKey, markAt } from './marks.ts';
import type { DiagramMark, DiagramLayout } from './marks.ts';

/** Maximum distance in pixels from the mouse to a diagram item for its tooltip to show. */
const REACH = 9;
const POINTER_GAP = 12;

interface HoveredMark {
  readonly key: string;
  readonly x: number;
  readonly y: number;
  readonly text: string;
}

export function Hover({
  containerRef,
  layout,
  marks,
}: {
  readonly containerRef: RefObject<HTMLElement | null>;
  readonly layout: DiagramLayout;
  readonly marks: readonly DiagramMark[];
}) {
  const [under, setUnder] = useState<HoveredMark | null>(null);
  useEffect(() => {
    const element = containerRef.current;
    if (!element) return undefined;
    const leave = (): void => setUnder(null);
    const move = (event: PointerEvent): void => {
      if (event.pointerType !== 'mouse' || event.buttons > 0) return leave();
      const box = element.getBoundingClientRect();
      const [x, y] = [event.clientX - box.left, event.clientY - box.top];
      const chosen = markAt(layout, x, y, REACH);
      const key = chosen && selectionKey(chosen);
      const mark =
        key === null ? undefined : marks.find((each) => selectionKey(each.selection) === key);
      if (key === null || !mark) return leave();
      setUnder((before) => (before?.key === key ? before : { key, x, y, text: mark.describe() }));
    };
    element.addEventListener('pointermove', move);
    element.addEventListener('pointerleave', leave);
    return () => {
      element.removeEventListener('pointermove', move);
      element.removeEventListener('pointerleave', leave);
    };
  }, [containerRef, layout, marks]);
  return under && <Tooltip under={under} layout={layout} />;
}

/** Opens towards the middle of the diagram. */
function Tooltip({
  under: { x, y, text },
  layout,
}: {
  readonly under: HoveredMark;
  readonly layout: DiagramLayout;
}) {
  const tooltip = useRef<HTMLParagraphElement>(null);
  const isLeft = x > layout.width / 2;
  const side = y > layout.rows.height / 2 ? 'top' : 'bottom';
  usePlacement(
    tooltip,
    { x: isLeft ? x - POINTER_GAP : x + POINTER_GAP, y, width: 0, height: 0 },
    { preferredSides: [`${side}-${isLeft ? 'end' : 'start'}`], gap: POINTER_GAP },
  );
  return (
    <p ref={tooltip} className="st-hover" aria-hidden="true">
      {text}
    </p>
  );
}
