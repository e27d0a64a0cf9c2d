/** The animation frames that drive an app. */
import type { StoreApi } from 'zustand/vanilla';
import type { AppPorts } from './ports.ts';
import type { State } from './state/state.ts';

/** `tick` runs just after each frame is painted, so that React's work and the browser's layout are two short tasks. */
export const everyFrame: AppPorts['everyFrame'] = (tick) => {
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

/** Keeps `isOutOfView` in step with `element`, also from inside a frame on another origin. Returns a function that stops it. */
export function followVisibility(store: StoreApi<State>, element: Element): () => void {
  const observer = new IntersectionObserver((entries) =>
    store.setState({ isOutOfView: !entries.at(-1)!.isIntersecting }),
  );
  observer.observe(element);
  return () => observer.disconnect();
}
