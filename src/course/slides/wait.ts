/**
 * The timeout for `waitUntil`, about two minutes. It is counted in animation frames, so that time spent
 * in a background tab does not count.
 */
const MAX_FRAMES = 7200;

export const nextFrame = (): Promise<number> => new Promise(requestAnimationFrame);

/**
 * Polls `isReady` on every animation frame until it returns true. Rejects if `signal` is aborted or
 * the wait times out.
 */
export async function waitUntil(isReady: () => boolean, signal?: AbortSignal): Promise<void> {
  for (let frame = 0; frame < MAX_FRAMES; frame++) {
    await nextFrame();
    signal?.throwIfAborted();
    if (isReady()) return;
  }
  throw new Error('the screen did not come to rest');
}
