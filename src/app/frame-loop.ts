/** Requests animation frames only while something happens, so that a paused page costs no power. */
import type { AppPorts } from './ports.ts';

/** Frames go on for this long after the last sign of life. It outlasts the throttles between a change and what follows from it. */
export const QUIET_MS = 600;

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

  /** Call on anything that a frame may have to follow up, and from `tick` while a timer runs. */
  readonly wake = (): void => {
    this.quietMs = 0;
    if (this.isEnabled) this.stopFrames ??= this.everyFrame(this.frame);
  };

  /** The same ports, in which a worker's message in either direction, its death, and the arrival of code wake the loop. */
  wokenBy(ports: AppPorts): AppPorts {
    const { openChannel, lazyCode } = ports;
    const waking =
      <Given extends unknown[]>(call: (...given: Given) => void) =>
      (...given: Given): void => {
        this.wake();
        call(...given);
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
    // A stall is not quiet: the frames that it swallowed may have had work to do.
    this.quietMs += Math.min(elapsedMs, QUIET_MS / 10);
    this.tick(elapsedMs);
    if (this.quietMs < QUIET_MS) return;
    this.stop();
    this.onRest();
  };

  private stop(): void {
    this.stopFrames?.();
    this.stopFrames = null;
  }
}
