/** Samples the displayed simulation for an open panel, at most five times a second. */
import type { Micros, Simulation } from '../../engine/internal.ts';

const SAMPLE_EVERY_MS = 200;

export class PanelSampler<T> {
  private readonly takeSample: (simulation: Simulation) => T;
  private isOpen = false;
  private sampledAt: Micros = -1;
  private sampledMs = -Infinity;

  constructor(take: (simulation: Simulation) => T) {
    this.takeSample = take;
  }

  setOpen(open: boolean): void {
    if (open === this.isOpen) return;
    this.isOpen = open;
    this.sampledAt = -1;
    this.sampledMs = -Infinity;
  }

  invalidate(): void {
    this.sampledAt = -1;
  }

  /** Takes a sample, or returns null if the panel needs none or the previous sample is too recent. */
  sample(simulation: Simulation, wallMs: () => number): T | null {
    if (this.isUpToDate(simulation.now)) return null;
    const now = wallMs();
    if (now - this.sampledMs < SAMPLE_EVERY_MS) return null;
    this.sampledMs = now;
    this.sampledAt = simulation.now;
    return this.takeSample(simulation);
  }

  /**
   * Returns true if the panel needs no new sample for `now`, because the panel is closed or that
   * time was already sampled.
   */
  isUpToDate(now: Micros): boolean {
    return !this.isOpen || this.sampledAt === now;
  }
}
