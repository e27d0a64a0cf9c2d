/**
 * Lets the user move and resize a history's bars by dragging or with the arrow keys. Each move
 * rewrites the history's text.
 */
import { useRef, useState } from 'react';
import type { KeyboardEvent, PointerEvent } from 'react';
import { textAfterMove } from '../../tools/model.ts';
import type { DragHandle, OperationMove, TextbookHistory } from '../../tools/model.ts';
import type { HistoryEditor } from './state.ts';

type Bar = Pick<OperationMove, 'process' | 'position'>;

/**
 * A drag in progress. Each update is applied to the history as it was when the drag began, so bars
 * that were pushed aside move back when the pointer moves back.
 */
interface Drag {
  readonly history: TextbookHistory;
  readonly startX: number;
  move: OperationMove;
  hasMoved: boolean;
}

const KEY_COLUMNS: Readonly<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowDown: -1,
  ArrowRight: 1,
  ArrowUp: 1,
};

/**
 * Returns the event handlers for the bars, and the width of a time column in pixels. The width is
 * normally `fittingColumnPx`, but it stays fixed during a drag.
 */
export function useOperationBarHandlers(
  typed: HistoryEditor,
  history: TextbookHistory,
  fittingColumnPx: number,
) {
  const drag = useRef<Drag | null>(null);
  const [heldColumnPx, setHeldColumnPx] = useState<number | null>(null);
  const columnPx = heldColumnPx ?? fittingColumnPx;
  const endDrag = (): void => {
    drag.current = null;
    setHeldColumnPx(null);
  };
  const handlersFor = (bar: Bar) => ({
    onPointerDown({
      button,
      target,
      currentTarget,
      pointerId,
      clientX,
    }: PointerEvent<HTMLElement>) {
      if (button !== 0) return;
      const grip = ((target as HTMLElement).dataset['grip'] ?? 'whole') as DragHandle;
      const move = { ...bar, grip, columns: 0 };
      drag.current = { history, startX: clientX, move, hasMoved: false };
      setHeldColumnPx(columnPx);
      currentTarget.setPointerCapture(pointerId);
      currentTarget.focus({ preventScroll: true });
    },
    onPointerMove({ clientX }: PointerEvent) {
      const { current } = drag;
      if (!current) return;
      const columns = Math.round((clientX - current.startX) / columnPx);
      if (columns === current.move.columns) return;
      current.move = { ...current.move, columns };
      typed.rewrite(textAfterMove(current.history, current.move), !current.hasMoved);
      current.hasMoved = true;
    },
    onPointerUp: endDrag,
    onPointerCancel: endDrag,
    onKeyDown(event: KeyboardEvent) {
      const columns = KEY_COLUMNS[event.key];
      if (columns === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
      event.preventDefault();
      const grip = event.shiftKey ? 'end' : 'whole';
      typed.rewrite(textAfterMove(history, { ...bar, grip, columns }), !event.repeat);
    },
  });
  return { columnPx, handlersFor };
}
