/**
 * Measures of the values that reads returned: their age, and their change between successive reads.
 */
import type { OperationRecord } from '../history/history.ts';
import { nearestRankQuantile } from '../measure/latency.ts';
import type { Simulation } from '../simulation/simulation.ts';
import { selectOperations } from './select.ts';
import type { OperationFilter, MeasureParameters, ReadingResult } from './types.ts';

const valueOf = ({ seen }: OperationRecord): number => seen!.data!;

const readsOf = (run: Simulation, filter: OperationFilter): OperationRecord[] =>
  selectOperations(run, filter).filter(
    ({ op, outcome, seen }) =>
      op.f === 'read' && outcome === 'ok' && typeof seen?.data === 'number',
  );

/**
 * Builds a measure that is the maximum of `size(read, since)` over all reads. `since` is the read
 * in which the same client first saw its previous value. For example, if a client reads 5, 5 and
 * then 7, `since` for the third read is the first read.
 */
const largest =
  (size: (read: OperationRecord, since: OperationRecord) => number) =>
  (run: Simulation, filter: OperationFilter): ReadingResult => {
    const firsts = new Map<string, OperationRecord>();
    let found: ReadingResult = { value: 0, operations: [] };
    for (const read of readsOf(run, filter)) {
      const name = `${read.client} ${read.service}/${read.op.key}`;
      const since = firsts.get(name);
      const value = since ? size(read, since) : 0;
      if (value > found.value!) found = { value, operations: [read.id] };
      if (!since || valueOf(since) !== valueOf(read)) firsts.set(name, read);
    }
    return found;
  };

export const READ_VALUE_MEASURES = {
  /**
   * Returns a percentile of the age of the values read, in milliseconds. Assumes that each write
   * stores its own time as the value.
   */
  valueAge(run: Simulation, filter: MeasureParameters['valueAge']): ReadingResult {
    const reads = readsOf(run, filter);
    const ages = reads.map((read) => read.finishedAt / 1000 - valueOf(read));
    if (reads.length === 0) return { value: null, operations: [] };
    const value = nearestRankQuantile(Float64Array.from(ages).sort(), filter.percentile / 100)!;
    return { value, operations: [reads[ages.indexOf(value)]!.id] };
  },
  largestRise: largest((read, since) => valueOf(read) - valueOf(since)),
  largestDrop: largest((read, since) => valueOf(since) - valueOf(read)),
  longestUnchanged: largest((read, since) => (read.finishedAt - since.finishedAt) / 1000),
};
