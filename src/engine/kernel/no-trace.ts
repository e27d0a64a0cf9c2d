import { Trace } from './trace.ts';

/** A trace that hashes nothing. It saves time in runs whose trace hash is never read. */
export class NoTrace extends Trace {
  override event(): void {}
  override message(): void {}
  protected override foldIntoHash(): void {}
  override clone(): Trace {
    return this;
  }
}
