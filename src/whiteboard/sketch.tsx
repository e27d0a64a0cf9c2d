/**
 * An overlay on the whiteboard's diagram on which the user can draw with the pointer, for example
 * an arrow to send a request. It shows the stroke while it is drawn, and performs the corresponding
 * action when the pointer is released.
 */
import { useState } from 'react';
import type { PointerEvent as ReactPointerEvent } from 'react';
import { useBoard } from './context.ts';
import { trackPointer } from './gestures.ts';
import { interpretStroke } from './stroke.ts';

type Point = Pick<PointerEvent, 'clientX' | 'clientY'>;

/** A drag shorter than this counts as a click. */
const MIN_DRAG_PX = 16;

export function SketchOverlay({ isDown }: { readonly isDown: boolean }) {
  const { board, view } = useBoard();
  const [drawn, setDrawn] = useState<{ path: string; meaning: string } | null>(null);
  const begin = (start: ReactPointerEvent<SVGElement>): void => {
    const { left, top, width, height } = start.currentTarget.getBoundingClientRect();
    const lengthTo = (end: Point) => [end.clientX - start.clientX, end.clientY - start.clientY];
    const across = ({ clientX, clientY }: Point): number =>
      (isDown ? (clientX - left) / width : (clientY - top) / height) * view.diagram.lanes.length -
      0.5;
    const meaningAt = (end: Point) =>
      interpretStroke(view, {
        from: across(start),
        to: across(end),
        alongPx: Math.abs(lengthTo(end)[isDown ? 1 : 0]!),
      });
    trackPointer(
      (end) => {
        const meant = meaningAt(end);
        setDrawn({
          path: `M${start.clientX - left} ${start.clientY - top}l${lengthTo(end).join(' ')}`,
          meaning: meant ? ('action' in meant ? meant.action : meant.choice).kind : 'none',
        });
      },
      (end) => {
        setDrawn(null);
        if (!end || Math.hypot(...lengthTo(end)) < MIN_DRAG_PX) return;
        const meant = meaningAt(end);
        if (!meant) board.store.setState({ notice: { kind: 'stroke' }, choice: null });
        else if ('action' in meant) board.act(meant.action);
        else board.choose(meant.choice);
      },
    );
  };
  return (
    <svg className="board-sketch" aria-hidden="true" onPointerDown={begin}>
      {drawn && <path d={drawn.path} data-meaning={drawn.meaning} />}
    </svg>
  );
}
