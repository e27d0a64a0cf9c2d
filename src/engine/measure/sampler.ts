/**
 * Stores evenly spaced samples of a run, for charts. When there are too many, every second sample
 * is dropped and the interval doubles, so the number of samples is bounded for any length of run.
 */
import type { Micros } from '../model.ts';
import type { MeterSample, MeterSamples } from './measures.ts';

/**
 * The initial interval between samples, in microseconds. At this rate, `MAX_METER_SAMPLES` samples cover
 * a minute.
 */
const INITIAL_INTERVAL: Micros = 250_000;
export const MAX_METER_SAMPLES = 240;

export class MeterSampler {
  private interval: Micros = INITIAL_INTERVAL;
  private list: readonly MeterSample[] = [];

  get nextAt(): Micros {
    return ((this.list.at(-1)?.at ?? 0) / this.interval + 1) * this.interval;
  }

  get samples(): MeterSamples {
    return { every: this.interval, list: this.list };
  }

  takeSample(counters: Omit<MeterSample, 'at'>): void {
    this.list = [...this.list, { at: this.nextAt, ...counters }];
    if (this.list.length <= MAX_METER_SAMPLES) return;
    this.interval *= 2;
    this.list = this.list.filter(({ at }) => at % this.interval === 0);
  }

  clone(): MeterSampler {
    const copy = new MeterSampler();
    copy.interval = this.interval;
    copy.list = this.list;
    return copy;
  }
}
