import type { ClientId, Key, Micros, OperationId, VersionId } from '../model.ts';

/** The result of a check. `unknown` must never be displayed as a pass. */
export type Verdict = 'ok' | 'violated' | 'unknown';

export type EdgeWhy = 'real-time' | 'reads-from' | 'session' | 'overwrite' | 'update';

export interface Violation {
  readonly model: 'linearizability';
  /**
   * - `fork`: two successful updates of the same version.
   * - `stale`: a read of a version after a newer one must have been current.
   * - `backwards`: a stale read where the newer version had already been read.
   * - `thin-air`: a read of a value that was never written or whose write failed.
   * - `order`: any other ordering conflict.
   */
  readonly kind: 'fork' | 'stale' | 'backwards' | 'thin-air' | 'order';
  readonly key: Key;
  /** Index of the history event at which the violation became certain. */
  readonly at: number;
  readonly time: number;
  readonly blame: OperationId;
  /** A small set of operations that proves the violation. */
  readonly operations: readonly OperationId[];
  /**
   * The ids of the two conflicting versions. For a `fork` (two updates of one version), the versions that they wrote.
   * For a `stale` read, the version that it returned and the newer one that it missed.
   */
  readonly versions: readonly VersionId[];
  readonly edges: readonly {
    readonly from: OperationId;
    readonly to: OperationId;
    readonly why: EdgeWhy;
  }[];
  readonly basis: 'values' | 'versions' | 'state';
  /** Set on a `thin-air` violation whose amount, rather than its version, is impossible. */
  readonly wrongValue?: WrongValue;
}

export interface WrongValue {
  /**
   * - `invented`: a version was shown with another amount than it has.
   * - `result`: a write or update left the wrong amount.
   * - `decline`: a payment was declined although the balance, `actual`, covers it.
   * - `overdraft`: a payment was accepted although the balance, `expected`, does not cover it.
   */
  readonly kind: 'invented' | 'result' | 'decline' | 'overdraft';
  readonly expected: number | null;
  readonly actual: number | null;
}

export type Guarantee =
  | 'read-your-writes'
  | 'monotonic-reads'
  | 'monotonic-writes'
  | 'writes-follow-reads';

export interface SessionViolation {
  readonly guarantee: Guarantee;
  readonly client: ClientId;
  readonly service: string;
  readonly key: Key;
  /** Index and time of the history event that revealed the violation. */
  readonly at: number;
  readonly time: Micros;
  readonly blame: OperationId;
  readonly returned: VersionId;
  /**
   * The newer version that the client should have seen. For monotonic writes and writes-follow-reads, that is because
   * the client saw `via`, a write that depends on this version.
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
    Guarantee,
    {
      readonly verdict: Verdict;
      /** Number of reads checked against the guarantee, and how many were inconclusive or violated it. */
      readonly checked: number;
      readonly undecided: number;
      readonly violations: number;
      readonly first: SessionViolation | null;
    }
  >
>;
