/** Delta encoding of run summaries: their long lists mostly grow, so the worker sends only changed items. */
import type {
  FoundViolation,
  LostWrite,
  OperationRecord,
  Run,
  SecondSummary,
} from '../../engine/index.ts';
import type { OutcomeSecond } from '../../engine/internal.ts';
import { Packer, Unpacker } from './packed.ts';
import type { Packed } from './packed.ts';
import type { RunSummary } from './slice-types.ts';

export interface ListDelta<T> {
  readonly length: number;
  readonly changed: readonly (readonly [number, T])[];
}

export interface SliceDelta extends Omit<RunSummary, keyof Lists> {
  readonly operations: { readonly length: number; readonly changed: Packed };
  readonly violations: ListDelta<FoundViolation>;
  readonly lostWrites: ListDelta<LostWrite>;
  readonly series: ListDelta<OutcomeSecond>;
  readonly seconds: ListDelta<SecondSummary>;
}

export function listDelta<T>(
  sent: readonly T[],
  now: readonly T[],
  isAlike?: (sent: T | undefined, now: T) => boolean,
): ListDelta<T> {
  const changed: [number, T][] = [];
  if (sent !== now) {
    for (let at = 0; at < now.length; at++) {
      const item = now[at]!;
      if (sent[at] !== item && !isAlike?.(sent[at], item)) changed.push([at, item]);
    }
  }
  return { length: now.length, changed };
}

/** Applies a delta. Returns `before` itself if nothing changed, so that identity checks can skip work. */
export function applyListDelta<T>(
  before: readonly T[],
  { length, changed }: ListDelta<T>,
): readonly T[] {
  if (changed.length === 0 && length === before.length) return before;
  const now = before.slice(0, length);
  for (const [at, item] of changed) now[at] = item;
  return now;
}

/** The run summary's lists that are sent as deltas. The worker and the page each keep the previous version. */
type Lists = Pick<RunSummary, 'operations' | 'violations' | 'lostWrites' | 'seconds' | 'series'>;

const EMPTY: Lists = { operations: [], violations: [], lostWrites: [], seconds: [], series: [] };

/** True if two records describe the same operation in the same state, even across simulation clones. */
const isSameState = (sent: OperationRecord | undefined, now: OperationRecord): boolean =>
  sent?.id === now.id && sent.finishedIndex === now.finishedIndex;

export class SliceSender {
  private sent = EMPTY;
  private readonly packer = new Packer();
  private run: Run | undefined;

  /**
   * Encodes a run summary as a delta from the last one sent. Passing the same `run` object as last time signals that no
   * intervention has changed, which allows a faster comparison.
   */
  pack(slice: RunSummary, run?: Run): SliceDelta {
    const isAlike = run && run === this.run ? isSameState : undefined;
    this.run = run;
    const { sent } = this;
    const { operations, violations, lostWrites, seconds, series } = slice;
    this.sent = { operations, violations, lostWrites, seconds, series };
    const { length, changed } = listDelta(sent.operations, operations, isAlike);
    return {
      ...slice,
      operations: { length, changed: this.packer.pack(changed) },
      violations: listDelta(sent.violations, violations),
      lostWrites: listDelta(sent.lostWrites, lostWrites),
      series: listDelta(sent.series, series),
      seconds: listDelta(sent.seconds, seconds),
    };
  }
}

/** Interns the strings in `item`. Otherwise the duplicates in worker messages waste megabytes in a long run. */
function shareStrings(item: object, known: Map<string, string>): void {
  const fields = item as Record<string, unknown>;
  for (const name in fields) {
    const value = fields[name];
    if (typeof value === 'object' && value !== null) shareStrings(value, known);
    else if (typeof value !== 'string') continue;
    else if (known.has(value)) fields[name] = known.get(value);
    else known.set(value, value);
  }
}

export class SliceReceiver {
  private lists = EMPTY;
  private readonly unpacker = new Unpacker();
  private readonly strings = new Map<string, string>();

  unpack(delta: SliceDelta): RunSummary {
    const { lists } = this;
    const { length, changed } = delta.operations;
    for (const [, item] of [...delta.violations.changed, ...delta.lostWrites.changed])
      shareStrings(item, this.strings);
    this.lists = {
      operations: applyListDelta(lists.operations, {
        length,
        changed: this.unpacker.unpack(changed),
      }),
      violations: applyListDelta(lists.violations, delta.violations),
      lostWrites: applyListDelta(lists.lostWrites, delta.lostWrites),
      series: applyListDelta(lists.series, delta.series),
      seconds: applyListDelta(lists.seconds, delta.seconds),
    };
    return { ...delta, ...this.lists };
  }
}
