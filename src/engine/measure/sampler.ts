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
  private every: Micros = FINEST;
  private list: readonly MeterSample[] = [];

  get nextAt(): Micros {
    return ((this.list.at(-1)?.at ?? 0) / this.every + 1) * this.every;
  }

  get samples(): MeterSamples {
    return { every: this.every, list: this.list };
  }

  take(counters: Omit<MeterSample, 'at'>): void {
    this.list = [...this.list, { at: this.nextAt, ...counters }];
    if (this.list.length <= SAMPLES_MAX) return;
    this.every *= 2;
    this.list = this.list.filter(({ at }) => at % this.every === 0);
  }

  clone(): Sampler {
    const copy = new Sampler();
    copy.every = this.every;
    copy.list = this.list;
    return copy;
  }
}
