import { TraceHasher } from './trace.ts';

/** A trace that hashes nothing. It saves time in runs whose trace hash is never read. */
export class NoopTrace extends TraceHasher {
  override event(): void {}
  override message(): void {}
  protected override foldIntoHash(): void {}
  override clone(): TraceHasher {
    return this;
  }
}
