/**
 * The only input of the checkers: client-side operations in real-time order. Events in the same microsecond are
 * ordered by `index`, the order in which they were recorded.
 */
import type {
  ClientId,
  Key,
  Micros,
  Operation,
  OperationId,
  Outcome,
  Reply,
  Value,
  VersionId,
  Why,
} from '../model.ts';

/**
 * One client operation and its interval; `outcome` is null while it is open. The recorder always writes every
 * field, so that all records have one object shape, which is much faster.
 */
export interface OperationRecord {
  readonly id: OperationId;
  readonly client: ClientId;
  /** Jepsen-style process id, which changes after an unknown outcome. */
  readonly process: number;
  readonly service: string;
  readonly op: Operation;
  /** Index of the invocation among all history events. */
  readonly invokedIndex: number;
  readonly invokedAt: Micros;
  readonly deadline: Micros;
  /** Index of the client's site at invocation. */
  readonly place: number;
  /** True if issued by an `invoke` intervention (the user or a script) instead of the workload. */
  readonly byHand: boolean;
  /** The replica that the request was first sent to, as an index within its service. */
  readonly replica: number;
  readonly outcome: Outcome | null;
  readonly why?: Why | undefined;
  readonly finishedIndex: number;
  readonly finishedAt: Micros;
  /** The version of the key that the operation read. Set for reads and for updates, including declined ones. */
  readonly seen?: Value | undefined;
  readonly data?: number | undefined;
  readonly reply?: Reply | undefined;
}

/** An invocation or completion, as passed to the checkers during a run. For speed, every field is always set. */
export interface HistoryEvent {
  readonly index: number;
  readonly time: Micros;
  readonly process: number;
  readonly service: string;
  readonly type: 'invoke' | 'ok' | 'fail' | 'info';
  /**
   * The operation's type. A declined update completes as a successful `read`; a declined compare-and-set completes as a
   * `fail` with the reason `mismatch`.
   */
  readonly f: 'read' | 'write' | 'update' | 'cas';
  readonly key: Key;
  readonly operation: OperationId;
  /** The new version for a write, update or CAS; the returned version for an ok read. */
  readonly version?: VersionId | undefined;
  /** The version that a successful update read, or that a CAS expects (on its `invoke` and `ok` events). */
  readonly seen?: VersionId | undefined;
  readonly why?: Why | undefined;
}

export function isServed(record: OperationRecord): boolean {
  return record.outcome === 'ok' || record.outcome === 'declined';
}
