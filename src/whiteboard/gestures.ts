/**
 * Pointer gestures on the whiteboard: tracking a drag, and dragging a request from its button onto
 * a replica.
 */
import type { PointerEvent as ReactPointerEvent } from 'react';
import { actionsCompletingChoice } from './choice.ts';
import type { PendingChoice } from './choice.ts';
import type { BoardContext } from './context.ts';

const MIN_DRAG_PX = 12;

/**
 * Tracks the pointer until it is released. `onEnd` receives null if the browser cancels the
 * gesture, for example to scroll.
 */
export function trackPointer(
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

/**
 * Lets the user drag a request from its button onto a replica. Dropping it there sends the request
 * to that replica.
 */
export function dragToReplica(
  { board, view }: BoardContext,
  choice: PendingChoice,
  start: ReactPointerEvent,
): void {
  const button = start.currentTarget;
  let isDragged = false;
  const elementAt = ({ clientX, clientY }: PointerEvent) =>
    document.elementFromPoint(clientX, clientY);
  trackPointer(
    (event) => {
      const distance = Math.hypot(event.clientX - start.clientX, event.clientY - start.clientY);
      if (isDragged || distance < MIN_DRAG_PX || button.contains(elementAt(event))) return;
      isDragged = true;
      board.choose(choice);
    },
    (event) => {
      if (!isDragged) return;
      const replica =
        event && elementAt(event)?.closest('[data-replica]')?.getAttribute('data-replica');
      const action = actionsCompletingChoice(view, choice).find(
        (candidate) => candidate.replica === replica,
      );
      if (action) board.act(action);
      else board.choose(null);
    },
  );
}
