/** Connects the app to the browser's animation frames, and tracks whether the app is visible. */
import type { StoreApi } from 'zustand/vanilla';
import type { AppPorts } from './ports.ts';
import type { State } from './state/state.ts';

/**
 * Calls `tick` once per animation frame, and returns a function that stops the calls. Each call
 * comes just after the frame is painted. React's work and the browser's layout then run as two
 * short tasks instead of one long task.
 */
export const onEveryFrame: AppPorts['everyFrame'] = (tick) => {
  let last: number | undefined;
  let isStopped = false;
  const afterPaint = (now: number): void => {
    // `elapsedMs` is very large after the tab was hidden, because a hidden tab gets no animation
    // frames. The app ignores such a tick.
    const elapsedMs = now - (last ?? now);
    last = now;
    if (!isStopped) tick(elapsedMs);
  };
  let handle = requestAnimationFrame(function frame(now) {
    handle = requestAnimationFrame(frame);
    // Use a timer to run the tick after the paint. A timer that is set in an animation frame fires
    // only once the browser has painted that frame.
    setTimeout(() => afterPaint(now));
  });
  return () => {
    cancelAnimationFrame(handle);
    isStopped = true;
  };
};

/**
 * Keeps the store's `isOutOfView` up to date as `element` enters and leaves the viewport. This also
 * works inside a cross-origin iframe. Returns a function that stops observing.
 */
export function trackViewportVisibility(store: StoreApi<State>, element: Element): () => void {
  const observer = new IntersectionObserver((entries) =>
    store.setState({ isOutOfView: !entries.at(-1)!.isIntersecting }),
  );
  observer.observe(element);
  return () => observer.disconnect();
}
