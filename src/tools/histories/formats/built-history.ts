/**
 * The types that `HistoryBuilder` shares with the parsers and checkers: what a file declares about
 * a history, and the validated history that is built from it.
 */
import type { RecordedHistory, RecordedModel } from '../../../engine/internal.ts';
import type { ClientAssignment } from './event-order.ts';
import type { InitialValueCandidates } from './initial.ts';
import type { RecordedOrder } from './recorded-order.ts';
import type { FileTiming } from './timing.ts';
import type { HistoryWarning } from './warnings.ts';

/**
 * What is known about a history apart from its events: its name, its data model and its initial
 * state (`init`).
 */
export interface HistoryMetadata {
  readonly id: string;
  readonly model: RecordedModel | undefined;
  readonly init: unknown;
  /** Whether each value is a [key, value] pair (Jepsen's independent keys). */
  readonly independent: boolean | undefined;
  /** True if the file names its data model. Such a history is accepted even if it is empty or has no replies. */
  readonly declaresModel: boolean;
}

/** A validated history, together with what the builder had to infer, add or reorder. */
export interface BuiltHistory {
  readonly history: RecordedHistory;
  /** Candidates for the initial state, overall or per key. Empty if the file declares the initial state. */
  readonly initialCandidates: readonly InitialValueCandidates[];
  /** The data models (register, set, …) that the history's operations fit. Empty if a model was specified. */
  readonly compatibleModels: readonly RecordedModel[];
  readonly declaresModel: boolean;
  /**
   * The positions of the `fail` events that are doubtful. Each belongs to a write that failed with
   * an error such as a timeout, and so may have taken effect after all.
   */
  readonly timeoutIndexes: readonly number[];
  /**
   * Present if the history is only a part of a longer one. `outsideWrites` is the number of writes
   * that were added to complete it. `hasGap` is set if the file says that lines between its events
   * were left out.
   */
  readonly excerpt?: { readonly outsideWrites: number; readonly hasGap?: true };
  /**
   * The events' timestamps and the time spans of the faults. Present only if the file has times.
   */
  readonly timing?: FileTiming;
  /**
   * For each event, its position among the client events in the file. It is null for an event that
   * was added to complete the history.
   */
  readonly eventNumbers: readonly (number | null)[];
  /**
   * The field by which the events were sorted. Present only if that order differs from the order of
   * the lines.
   */
  readonly sortedBy?: RecordedOrder['sortedBy'];
  readonly duplicates?: RecordedOrder['duplicates'];
  /**
   * Present if the file's times or indexes leave the order of events in doubt. `orders` has the
   * other possible orders, each as a list of event positions.
   */
  readonly disorder?: {
    readonly orders: readonly (readonly number[])[];
    readonly clients: ClientAssignment | undefined;
    /**
     * The event positions of each log, if the file concatenates several logs and does not show how
     * they interleave.
     */
    readonly logs?: readonly (readonly number[])[] | undefined;
    readonly warning: HistoryWarning;
  };
  readonly warnings: readonly HistoryWarning[];
}
