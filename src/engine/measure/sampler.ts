/**
 * Evenly spaced samples of a run, for charts. When there are too many, every other one is dropped and the interval
 * doubles, so the number is bounded for any run length.
 */
import type { Micros } from '../model.ts';
import type { MeterSample, MeterSamples } from './measures.ts';

/** Initial sample interval, in microseconds. At this rate `SAMPLES_MAX` samples cover a minute. */
const FINEST: Micros = 250_000;
export const SAMPLES_MAX = 240;

export class Sampler {
  private interval: Micros = FINEST;
  private list: readonly MeterSample[] = [];

  get nextAt(): Micros {
    return ((this.list.at(-1)?.at ?? 0) / this.interval + 1) * this.interval;
  }

  get samples(): MeterSamples {
    return { every: this.interval, list: this.list };
  }

  takeSample(counters: Omit<MeterSample, 'at'>): void {
    this.list = [...this.list, { at: this.nextAt, ...counters }];
    if (this.list.length <= SAMPLES_MAX) return;
    this.interval *= 2;
    this.list = this.list.filter(({ at }) => at % this.interval === 0);
  }

  clone(): Sampler {
    const copy = new Sampler();
    copy.interval = this.interval;
    copy.list = this.list;
    return copy;
  }
}
