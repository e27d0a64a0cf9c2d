/**
 * What a hand did and the worker has not answered: should it die, the next one is told again once the
 * same moment is on screen. One that kills that worker, too, is not tried for ever.
 */
import type { Micros } from '../../engine/index.ts';

interface Deed {
  readonly at: Micros;
  /** Tells the worker. */
  readonly act: () => void;
  readonly again: boolean;
}

export class Deeds {
  private told: Deed | null = null;
  private lost: Deed | null = null;

  tell(at: Micros, act: () => void): void {
    this.told = { at, act, again: false };
    act();
  }

  answered(): void {
    this.told = null;
  }

  /** Another run is on its way: nothing that was done belongs to it. */
  forget(): void {
    this.told = this.lost = null;
  }

  /** The worker is gone, and took along what it was told last. */
  lose(): void {
    if (this.told?.again === false) this.lost = this.told;
    this.told = null;
  }

  /** This moment is on screen again; somebody who went to another one meant that one. */
  redeem(now: Micros): void {
    const { lost } = this;
    this.lost = null;
    if (lost?.at !== now) return;
    this.told = { ...lost, again: true };
    lost.act();
  }
}
