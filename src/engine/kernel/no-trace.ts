import { Trace } from './trace.ts';

/** Saves the cost of hashing, in runs whose trace hash nobody reads. */
export class NoTrace extends Trace {
  override event(): void {}
  override message(): void {}
  protected override foldIntoHash(): void {}
  override clone(): Trace {
    return this;
  }
}
