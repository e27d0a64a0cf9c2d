import type { Frame } from '../../worker/shared/frame.ts';

type Listener = (frame: Frame) => void;

/** Holds a run's latest frame and passes new frames to subscribers, bypassing the store. */
export class FrameEmitter {
  latest: Frame | null = null;
  private readonly listeners = new Set<Listener>();

  subscribe(listener: Listener): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  show(frame: Frame): void {
    if (this.latest === frame) return;
    this.latest = frame;
    this.notify(frame);
  }

  notify(frame: Frame): void {
    for (const listener of this.listeners) listener(frame);
  }
}
