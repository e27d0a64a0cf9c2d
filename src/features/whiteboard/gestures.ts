/** The two shortcuts of a pointer: a drag from a request's button to a replica, and a stroke between two lanes. */
import type { PointerEvent as ReactPointerEvent } from 'react';
import { actionsFor } from './choice.ts';
import type { Choice } from './choice.ts';
import type { BoardContext } from './context.ts';

const LEAST_DRAG_PX = 12;
const LEAST_STROKE_PX = 48;

/** Calls `onEnd` with null if the browser has taken the pointer, as for scrolling. */
function follow(
  onMove: (event: PointerEvent) => void,
  onEnd: (event: PointerEvent | null) => void,
): void {
  const listeners = new AbortController();
  const { signal } = listeners;
  const end = (event: PointerEvent): void => {
    listeners.abort();
    onEnd(event.type === 'pointerup' ? event : null);
  };
  addEventListener('pointermove', onMove, { signal });
  addEventListener('pointerup', end, { signal });
  addEventListener('pointercancel', end, { signal });
}

export function dragToReplica(
  { board, view }: BoardContext,
  choice: Choice,
  start: ReactPointerEvent,
): void {
  const button = start.currentTarget;
  let isDragged = false;
  const elementAt = ({ clientX, clientY }: PointerEvent) =>
    document.elementFromPoint(clientX, clientY);
  follow(
    (event) => {
      const distance = Math.hypot(event.clientX - start.clientX, event.clientY - start.clientY);
      if (isDragged || distance < LEAST_DRAG_PX || button.contains(elementAt(event))) return;
      isDragged = true;
      board.choose(choice);
    },
    (event) => {
      if (!isDragged) return;
      const replica =
        event && elementAt(event)?.closest('[data-replica]')?.getAttribute('data-replica');
      const action = actionsFor(view, choice).find((one) => one.replica === replica);
      if (action) board.act(action);
      else board.choose(null);
    },
  );
}

/** The stroke's target is the gap after `lane`. It shows the cut while the stroke is long enough, and has kept to the gap. */
export function strokeAfter(
  { board, view }: BoardContext,
  lane: number,
  start: ReactPointerEvent<HTMLElement>,
): void {
  const gap = start.currentTarget;
  const { top, bottom, left, right } = gap.getBoundingClientRect();
  const isDown = bottom - top > right - left;
  const isCut = ({ clientX: x, clientY: y }: PointerEvent): boolean =>
    isDown
      ? left < x && x < right && Math.abs(y - start.clientY) >= LEAST_STROKE_PX
      : top < y && y < bottom && Math.abs(x - start.clientX) >= LEAST_STROKE_PX;
  follow(
    (event) => gap.toggleAttribute('data-stroked', isCut(event)),
    (event) => {
      gap.removeAttribute('data-stroked');
      const side = view.diagram.lanes.slice(0, lane + 1).map(({ id }) => id);
      if (event && isCut(event)) board.act({ kind: 'cut', side });
    },
  );
}
