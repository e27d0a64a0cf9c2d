/**
 * The data model of every log grid in the UI. A grid has a row for each replica, and a column for
 * each write or group of writes. Marks between the columns show faults, repairs and protocol
 * changes.
 */
import type { Micros, OperationId } from '../../model.ts';
import type { FaultMark } from '../../simulation/simulation.ts';

/**
 * The status of a confirmed write that will not survive. It is `at-risk` while a live replica holds
 * it, and `lost` once none does.
 */
type Loss = 'at-risk' | 'lost';
export type LossLookup = (id: OperationId) => Loss | undefined;

export type LogCellState =
  | Loss
  | 'confirmed'
  | 'declined'
  | 'waiting'
  // The write took effect, but its client received no answer.
  | 'applied'
  // The write was removed without ever being confirmed.
  | 'discarded'
  // A committed entry that no client wrote. It is `elected` if it is the first entry of its term,
  // and `no-op` otherwise.
  | 'elected'
  | 'no-op'
  | 'read'
  | 'stale'
  // The next four states are used by the grid that counts confirmed writes. `shared` means that
  // every row has the writes. `caught-up` means that this row got them only after the repair. `new`
  // means that this row has them, but some other row does not. `missing` means that this row lacks
  // them.
  | 'shared'
  | 'caught-up'
  | 'new'
  | 'missing';

/** What a replica holds at one position in the sequence of writes. */
export interface HeldWrite {
  readonly state: LogCellState;
  /**
   * The request that made the write. It is absent for a group of writes, and for a log entry that
   * no client wrote.
   */
  readonly request?: OperationId | undefined;
  /** True if this replica was in the write quorum that confirmed the write. */
  readonly isAcknowledger?: boolean;
  readonly term?: number;
  /** True if some leader has committed the entry, whether or not this replica knows that. */
  readonly isCommitted?: boolean;
  /**
   * True if a fault began or was repaired after the write was made, but before the write reached
   * this replica. The grid draws that event to the right of the write's column, so without this
   * flag the replica would seem to have had the write before the event.
   */
  readonly isLate?: boolean;
  /**
   * How many marks (faults and repairs) had happened when the entry reached this replica. It is set
   * only for log-based services.
   */
  readonly arrival?: number;
}

export interface LogCell extends Omit<HeldWrite, 'arrival'> {
  /** The user-controlled clients that sent the cell's writes. */
  readonly clients: readonly string[];
  /**
   * The amount of the payment. It is absent if the cell shows the payment's read phase instead of
   * its write.
   */
  readonly amount?: number | undefined;
  /**
   * The side of the partition that the write was sent to, as an index into the sides of the latest
   * partition.
   */
  readonly side?: number | undefined;
  /** The term of a different entry that this replica previously had at this index. */
  readonly replaces?: number;
}

export interface LogColumn {
  /** The number of writes that the column represents. */
  readonly count: number;
  /** The column's cell in each row, or null where the row has nothing to show. */
  readonly cells: readonly (LogCell | null)[];
}

/** A column that shows a single write, in the order of the writes. */
export interface WriteColumn extends LogColumn {
  readonly id: string;
  /** The write's log index, or null if the service has no log. */
  readonly index: number | null;
  /**
   * The terms of the column's cells, in ascending order. There are several terms where the logs
   * conflict.
   */
  readonly terms: readonly number[];
  /**
   * The column's priority, where 0 is the most important. If not all columns fit, those with the
   * highest rank are hidden first.
   */
  readonly rank: number;
  /** The number of writes that are left out just before this column. */
  readonly skipped: number;
  /** The faults, repairs and protocol changes that happened just before this column. */
  readonly marks: readonly FaultMark['kind'][];
}

export interface LogRow {
  /**
   * The replica's host. For a multi-step payment, it is instead a service that the payment writes
   * to.
   */
  readonly host: string;
  readonly role: 'leader' | 'candidate' | 'follower' | 'replica' | 'down' | 'service' | 'discarded';
}

export interface LogGridData<Row, Column = WriteColumn> {
  readonly rows: readonly (LogRow & Row)[];
  readonly columns: readonly Column[];
}

/** An extra column that is not in the sequence of writes: a read, or a removed log entry. */
export interface InsertedColumn extends Pick<WriteColumn, 'id' | 'index'> {
  /** The position of the write before which this column is drawn. */
  readonly position: number;
  readonly at: Micros;
  readonly cells: readonly (HeldWrite | null)[];
}

/** A service's writes in order: the entries of its log, or its versions. */
export interface WriteSequence {
  readonly hasLog: boolean;
  /**
   * The first position in the sequence. Positions run from `first` up to, but not including, `end`.
   */
  readonly first: number;
  readonly end: number;
  /** Returns what each replica holds at `position`, indexed by replica. */
  at(position: number): readonly (HeldWrite | null)[];
  positionOf(id: OperationId): number | undefined;
  readonly inserted: readonly InsertedColumn[];
}
