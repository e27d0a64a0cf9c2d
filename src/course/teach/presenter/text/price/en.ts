/** Describes the latency that CP costs when there is no partition. */
import { duration } from '../../../../../ui/text/format.ts';
import type { ValueNouns } from '../../../../../ui/text/datatypes/record.ts';

/** Payment latency in microseconds under CP (`cpLatency`) and under AP (`apLatency`). */
export interface LatencyComparison {
  readonly cpLatency: number;
  readonly apLatency: number;
  /** True if the network was partitioned earlier but has healed. */
  readonly wasPartitioned: boolean;
}

/** Formats the second of two durations in a sentence, omitting its unit if `first` has the same unit. */
function after(first: string, micros: number): string {
  const [number = '', unit] = duration(micros).split('\u00a0');
  return first.endsWith(`\u00a0${unit}`) ? number : `${number}\u00a0${unit}`;
}

/** Returns a function that builds a sentence comparing the write latency under CP and under AP. */
export const latencyCostFormatter =
  ({ changeSingular }: Pick<ValueNouns, 'changeSingular'>) =>
  ({ cpLatency, apLatency, wasPartitioned }: LatencyComparison): string => {
    const slow = duration(cpLatency);
    const today = wasPartitioned ? 'The partition is over.' : 'No partition.';
    return `${today} CP still costs latency: ${slow} per ${changeSingular}, against ${after(slow, apLatency)} for AP.`;
  };
