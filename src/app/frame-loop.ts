/** Requests animation frames only while something happens, so that a paused page costs no power. */
import type { AppPorts } from './ports.ts';

/**
 * How long the loop keeps running after the last call to `wake`. This exceeds every throttle
 * interval in the app, so that a throttled update still gets a frame.
 */
export const FRAME_LOOP_IDLE_MS = 600;

export class FrameLoop {
  private readonly everyFrame: AppPorts['everyFrame'];
  private readonly tick: (elapsedMs: number) => void;
  private readonly onRest: () => void;
  private isEnabled = false;
  private quietMs = 0;
  private stopFrames: (() => void) | null = null;

  constructor(everyFrame: FrameLoop['everyFrame'], tick: FrameLoop['tick'], onRest: () => void) {
    this.everyFrame = everyFrame;
    this.tick = tick;
    this.onRest = onRest;
  }

  enable(isEnabled: boolean): void {
    this.isEnabled = isEnabled;
    if (isEnabled) this.wake();
    else this.stop();
  }

  /**
   * Starts the loop, or keeps it running. Call after any event that may need work in a later frame,
   * and from `tick` while a timer is counting.
   */
  readonly wake = (): void => {
    this.quietMs = 0;
    if (this.isEnabled) this.stopFrames ??= this.everyFrame(this.frame);
  };

  /**
   * Returns a copy of `ports` that wakes the loop when a message is sent to or received from a
   * worker, when a worker dies, and when lazy-loaded code arrives.
   */
  wokenBy(ports: AppPorts): AppPorts {
    const { openChannel, lazyCode } = ports;
    const waking =
      <Args extends unknown[]>(call: (...args: Args) => void) =>
      (...args: Args): void => {
        this.wake();
        call(...args);
      };
    return {
      ...ports,
      openChannel: (onMessage, died) => {
        const { post, close } = openChannel(waking(onMessage), waking(died));
        return { post: waking(post), close };
      },
      lazyCode: {
        ...lazyCode,
        load: async () => {
          const code = await lazyCode.load();
          this.wake();
          return code;
        },
      },
    };
  }

  private readonly frame = (elapsedMs: number): void => {
    // The loop stops once `quietMs` reaches the idle limit. Cap what one frame adds, so that a
    // single long stall cannot stop the loop while there may still be work to do.
    this.quietMs += Math.min(elapsedMs, FRAME_LOOP_IDLE_MS / 10);
    this.tick(elapsedMs);
    if (this.quietMs < FRAME_LOOP_IDLE_MS) return;
    this.stop();
    this.onRest();
  };

  private stop(): void {
    this.stopFrames?.();
    this.stopFrames = null;
  }
}
