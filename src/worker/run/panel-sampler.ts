/** Samples the displayed simulation for an open panel, at most five times a second. */
import type { Micros, Simulation } from '../../engine/index.ts';

const SAMPLE_EVERY_MS = 200;

export class PanelSampler<T> {
  private readonly take: (simulation: Simulation) => T;
  private isOpen = false;
  private sampledAt: Micros = -1;
  private sampledMs = -Infinity;

  constructor(take: (simulation: Simulation) => T) {
    this.take = take;
  }

  open(open: boolean): void {
    if (open === this.isOpen) return;
    this.isOpen = open;
    this.sampledAt = -1;
    this.sampledMs = -Infinity;
  }

  forget(): void {
    this.sampledAt = -1;
  }

  /** Takes a sample, or returns null if the panel needs none or the previous sample is too recent. */
  sample(simulation: Simulation, wallMs: () => number): T | null {
    if (this.settled(simulation.now)) return null;
    const now = wallMs();
    if (now - this.sampledMs < SAMPLE_EVERY_MS) return null;
    this.sampledMs = now;
    this.sampledAt = simulation.now;
    return this.take(simulation);
  }

  /** True if the panel needs no new sample for `now`: it is closed, or that time was already sampled. */
  settled(now: Micros): boolean {
    return !this.isOpen || this.sampledAt === now;
  }
}
