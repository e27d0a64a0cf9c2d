/**
 * The types of a run's history: the operations as the clients saw them, in real-time order. The
 * history is the only input of the checkers. Events in the same microsecond are ordered by `index`,
 * the order in which they were recorded.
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
  OutcomeReason,
} from '../model.ts';

/**
 * One client operation, from its invocation to its completion. `outcome` is null while the
 * operation is open. The recorder always writes every field, so that all records have the same
 * object shape, which makes the JavaScript engine much faster.
 */
export interface OperationRecord {
  readonly id: OperationId;
  readonly client: ClientId;
  /**
   * The client's process id, as in Jepsen. It changes after each operation with an unknown outcome.
   */
  readonly process: number;
  readonly service: string;
  readonly op: Operation;
  /** The index of the invocation among all events of the history. */
  readonly invokedIndex: number;
  readonly invokedAt: Micros;
  readonly deadline: Micros;
  /** The index of the site at which the client was when it invoked the operation. */
  readonly place: number;
  /**
   * True if an `invoke` intervention (from the user or a script) issued the operation, and false if
   * the background workload did.
   */
  readonly byHand: boolean;
  /** The replica that the request was first sent to, as an index within its service. */
  readonly replica: number;
  readonly outcome: Outcome | null;
  readonly why?: OutcomeReason | undefined;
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
   * The operation's type. A declined update completes as a successful `read`, because it saw a
   * version and changed nothing. A declined compare-and-set (CAS) completes as a `fail` with the
   * reason `mismatch`.
   */
  readonly f: 'read' | 'write' | 'update' | 'cas';
  readonly key: Key;
  readonly operation: OperationId;
  /**
   * For a write, update or CAS, the new version. For a successful read, the version that was
   * returned.
   */
  readonly version?: VersionId | undefined;
  /**
   * For a successful update, the version that it read. For a CAS, the version that it expects,
   * which is set on its `invoke` and `ok` events.
   */
  readonly seen?: VersionId | undefined;
  readonly why?: OutcomeReason | undefined;
}

/** Returns true if the operation got an answer, which includes being declined. */
export function isAnswered(record: OperationRecord): boolean {
  return record.outcome === 'ok' || record.outcome === 'declined';
}

/** Returns the number that an answer showed: the result of a confirmed update, or else the value read. */
export function balanceInReply({ op, outcome, seen, data }: OperationRecord): number | null {
  return (op.f === 'update' && outcome === 'ok' ? data : seen?.data) ?? null;
}
