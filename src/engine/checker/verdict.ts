import type { ClientId, Key, Micros, OperationId, VersionId } from '../model.ts';

/** The result of a check. `unknown` must never be displayed as a pass. */
export type Verdict = 'ok' | 'violated' | 'unknown';

/** The reason why one operation must come before another. */
export type EdgeReason = 'real-time' | 'reads-from' | 'session' | 'overwrite' | 'update';

export interface Violation {
  readonly model: 'linearizability';
  /**
   * The kind of violation:
   * - `fork`: two successful updates replaced the same version.
   * - `stale`: a read returned a version after a newer one must have become current.
   * - `backwards`: a stale read, where the newer version had already been read.
   * - `thin-air`: a read returned a value that was never written, or whose write failed.
   * - `order`: any other ordering conflict.
   */
  readonly kind: 'fork' | 'stale' | 'backwards' | 'thin-air' | 'order';
  readonly key: Key;
  /** The index of the history event at which the violation became certain. */
  readonly at: number;
  readonly time: number;
  readonly blame: OperationId;
  /** A small set of operations that proves the violation. */
  readonly operations: readonly OperationId[];
  /**
   * The ids of the two conflicting versions. For a `fork`, they are the versions that the two
   * updates wrote. For a `stale` read, they are the version that the read returned and the newer
   * version that it missed.
   */
  readonly versions: readonly VersionId[];
  readonly edges: readonly {
    readonly from: OperationId;
    readonly to: OperationId;
    readonly why: EdgeReason;
  }[];
  readonly basis: 'values' | 'versions' | 'state';
  /**
   * Set if the operation returned an impossible amount, such as a wrong balance, rather than a
   * wrong version. Such a violation has the kind `thin-air`.
   */
  readonly wrongValue?: WrongValue;
  /**
   * Set if the key is a merging wallet. Its version ids name only the latest payment in a balance,
   * so a proof cannot be derived from them. `missed` is a payment that the blamed operation did not
   * see, and `rightBalance` is the balance that it should have shown. `witness` is an operation that
   * ended earlier and proves the missed payment. It is null if the two payments missed each other.
   */
  readonly merged?: {
    readonly missed: OperationId;
    readonly witness: OperationId | null;
    readonly rightBalance: number;
  };
}

export interface WrongValue {
  /**
   * - `invented`: a version was returned with an amount that differs from its real amount.
   * - `result`: a write or update left the wrong amount.
   * - `decline`: a payment was declined although the balance, `actual`, covers it.
   * - `overdraft`: a payment was accepted although the balance, `expected`, does not cover it.
   */
  readonly kind: 'invented' | 'result' | 'decline' | 'overdraft';
  readonly expected: number | null;
  readonly actual: number | null;
}

export type SessionGuarantee =
  | 'read-your-writes'
  | 'monotonic-reads'
  | 'monotonic-writes'
  | 'writes-follow-reads';

export interface SessionViolation {
  readonly guarantee: SessionGuarantee;
  readonly client: ClientId;
  readonly service: string;
  readonly key: Key;
  /** Index and time of the history event that revealed the violation. */
  readonly at: number;
  readonly time: Micros;
  readonly blame: OperationId;
  readonly returned: VersionId;
  /**
   * The newer version that the client should have seen. For monotonic writes and
   * writes-follow-reads, `via` gives the reason. The client has read the write `via`, and the
   * author of `via` had already written or read `expected`.
   */
  readonly expected: VersionId;
  readonly via: VersionId | null;
  /**
   * How we know that `expected` is newer than `returned`: from the values that clients saw, or from the servers'
   * version order.
   */
  readonly basis: 'values' | 'versions';
}

/**
 * A client session's result for each session guarantee. The verdict is `unknown` if no read has been checked, or if the
 * checker could not tell whether a version that was read is new enough.
 */
export type SessionStatus = Readonly<
  Record<
    SessionGuarantee,
    {
      readonly verdict: Verdict;
      /**
       * The number of reads that were checked against the guarantee. The next two fields count how
       * many of these reads were inconclusive, and how many violated the guarantee.
       */
      readonly checked: number;
      readonly undecided: number;
      readonly violations: number;
      readonly first: SessionViolation | null;
    }
  >
>;
