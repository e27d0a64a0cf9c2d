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
    // No frames fire in a hidden tab; the app ignores the resulting long gap.
    const elapsedMs = now - (last ?? now);
    last = now;
    if (!isStopped) tick(elapsedMs);
  };
  let handle = requestAnimationFrame(function frame(now) {
    handle = requestAnimationFrame(frame);
    // A timer set in an animation frame fires after that frame is painted.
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
export function trackVisibility(store: StoreApi<State>, element: Element): () => void {
  const observer = new IntersectionObserver((entries) =>
    store.setState({ isOutOfView: !entries.at(-1)!.isIntersecting }),
  );
  observer.observe(element);
  return () => observer.disconnect();
}
