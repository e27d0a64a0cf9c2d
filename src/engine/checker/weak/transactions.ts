/**
 * Input types for the checkers of weak consistency models: transactions grouped into sessions. Each register operation
 * is one transaction; an update both reads and writes. Values are compared only for equality.
 */

/** The value of a key. Null stands for the initial value. */
export type ValueOfKey = number | string | null;

export interface TransactionAccess {
  readonly f: 'read' | 'write';
  readonly key: string;
  readonly value: ValueOfKey;
}

export interface WeakModelTransaction {
  readonly accesses: readonly TransactionAccess[];
  readonly session: number;
  /**
   * True if the transaction is known to have committed, and false if its outcome is unknown. A
   * transaction with an unknown outcome counts as committed if any of its writes was read. It must
   * then follow the earlier transactions of its session, but need not precede the later ones.
   */
  readonly certain: boolean;
  /** Event indices of invocation and completion, for real-time checks. `end` is Infinity if unknown. */
  readonly call?: number;
  readonly end?: number;
}

/**
 * A transactional history as stored in a file: a list of sessions, each a list of transactions. A transaction is a list
 * of reads and writes.
 */
export type RecordedSessions = readonly (readonly (readonly (readonly [
  f: 'r' | 'w',
  key: number | string,
  value: ValueOfKey,
])[])[])[];

export function transactionsOfSessions(sessions: RecordedSessions): WeakModelTransaction[] {
  return sessions.flatMap((transactions, session) =>
    transactions.map((accesses) => ({
      accesses: accesses.map(([f, key, value]) => ({
        f: f === 'r' ? ('read' as const) : ('write' as const),
        key: String(key),
        value,
      })),
      session,
      certain: true,
    })),
  );
}
