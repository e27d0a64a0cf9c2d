/** Verdict and evidence types. They hold kinds and parameters only; the text is in i18n/. */
import type { ClientId, Key, Micros, OperationId, VersionId } from '../model.ts';

/** `unknown` is a verdict of its own and must never be displayed as a pass. */
export type Verdict = 'ok' | 'violated' | 'unknown';

export type EdgeWhy = 'real-time' | 'reads-from' | 'session' | 'overwrite' | 'update';

/** Proof that a history is not linearizable. */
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
  /** The operation whose completion revealed the violation. */
  readonly blame: OperationId;
  /** A small set of operations that proves the violation. */
  readonly operations: readonly OperationId[];
  /** The two conflicting versions: both updates for `fork`; the read and the newer version for `stale`. */
  readonly versions: readonly VersionId[];
  readonly edges: readonly {
    readonly from: OperationId;
    readonly to: OperationId;
    readonly why: EdgeWhy;
  }[];
  readonly basis: 'values' | 'versions' | 'state';
}

/** The session guarantees (sessions.ts). */
export type Guarantee =
  'read-your-writes' | 'monotonic-reads' | 'monotonic-writes' | 'writes-follow-reads';

/** A read that returned a version older than a session guarantee allows. */
export interface SessionViolation {
  readonly guarantee: Guarantee;
  readonly client: ClientId;
  readonly service: string;
  readonly key: Key;
  /** Index and time of the history event that revealed the violation. */
  readonly at: number;
  readonly time: Micros;
  /** The offending read, update or declined update. */
  readonly blame: OperationId;
  readonly returned: VersionId;
  /**
   * The newer version that should have been seen. For monotonic writes and writes follow reads, `via` is the
   * observed write that required it.
   */
  readonly expected: VersionId;
  readonly via: VersionId | null;
  /** How the two versions were ordered: from replies alone, or from the servers' version order. */
  readonly basis: 'values' | 'versions';
}

/** A session's status per guarantee. `unknown` means nothing was checked yet or a read was undecided. */
export type SessionStatus = Readonly<
  Record<
    Guarantee,
    {
      readonly verdict: Verdict;
      /** Counts of reads that had a bound to check, and of the undecided and violating ones among them. */
      readonly checked: number;
      readonly undecided: number;
      readonly violations: number;
      /** The first violation, or null. */
      readonly first: SessionViolation | null;
    }
  >
>;
