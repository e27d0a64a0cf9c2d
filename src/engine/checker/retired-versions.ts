/**
 * Tracks retired versions: those too old for a linearizable read to return. To bound memory, only recent ones are
 * stored. Older ones are inferred from the order of each client's writes.
 */
import { clientOf } from '../model.ts';
import type { ClientId, OperationId, VersionId } from '../model.ts';
import type { Cluster } from './zones.ts';

export interface RetiredVersion {
  readonly version: VersionId;
  /** The checker's epoch when it retired this version. A violation starts a new epoch and invalidates older proofs. */
  readonly epoch: number;
  readonly failed: boolean;
  readonly next: VersionId | null;
  /** The first operation that returned this version; 0 if none did. */
  readonly fOp: OperationId;
  readonly proof: RetirementProof;
}

/** Evidence that a version was overwritten: its replacement, and the operations that prove their order. */
export interface RetirementProof {
  readonly newer: VersionId;
  readonly newerOp: OperationId;
  readonly newerByRead: boolean;
  readonly newerStart: OperationId;
  readonly olderOp: OperationId;
}

/**
 * The empty proof, used when a version is dropped without being overwritten: its write failed, or the checker restarted
 * after a violation.
 */
export const NO_PROOF: RetirementProof = {
  newer: 0,
  newerOp: 0,
  newerByRead: false,
  newerStart: 0,
  olderOp: 0,
};
/** The `epoch` reported for a version overwritten so long ago that the checker has discarded its details. */
export const LONG_AGO = -1;

const ROW = 128;
const ROWS = 4;

/** Builds the proof that `version` overwrote an older version. `fOp` is the first operation that saw `version`. */
export const supersededBy = ({ version, fOp, fByRead }: Cluster): RetirementProof => ({
  ...NO_PROOF,
  newer: version,
  newerOp: fOp,
  newerByRead: fByRead,
});

export class RetiredVersions {
  /** The batch of retired versions being filled, oldest first. Lookups are rare, so a list suffices. */
  private currentRow: RetiredVersion[] = [];
  /** Full batches of retired versions. They are immutable, so clones share them. */
  private rows: readonly (readonly RetiredVersion[])[] = [];
  /** For each client, the highest version id that has been evicted from `rows`. Immutable, so clones share it. */
  private last: ReadonlyMap<ClientId, VersionId> = new Map();

  /**
   * Records a version that the checker no longer tracks in full. Set `again` if it was retired before, to replace its
   * entry.
   */
  retire(retired: RetiredVersion, again: boolean): void {
    const place = again
      ? this.currentRow.findIndex(({ version }) => version === retired.version)
      : -1;
    this.currentRow[place < 0 ? this.currentRow.length : place] = retired;
    if (this.currentRow.length < ROW) return;
    this.rows = [...this.rows, this.currentRow];
    this.currentRow = [];
    if (this.rows.length <= ROWS) return;
    const last = new Map(this.last);
    for (const { version } of this.rows[0]!) {
      last.set(clientOf(version), Math.max(version, last.get(clientOf(version)) ?? 0));
    }
    this.last = last;
    this.rows = this.rows.slice(1);
  }

  find(version: VersionId): RetiredVersion | undefined {
    for (let i = this.rows.length; i >= 0; i--) {
      const retired = (this.rows[i] ?? this.currentRow).findLast(
        (each) => each.version === version,
      );
      if (retired) return retired;
    }
    if (version > (this.last.get(clientOf(version)) ?? -Infinity)) return undefined;
    return { version, epoch: LONG_AGO, failed: false, next: null, fOp: 0, proof: NO_PROOF };
  }

  clone(): RetiredVersions {
    const copy = new RetiredVersions();
    copy.currentRow = this.currentRow.slice();
    copy.rows = this.rows;
    copy.last = this.last;
    return copy;
  }
}
