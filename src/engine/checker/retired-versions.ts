/**
 * Retired versions: those that can no longer be read without a violation. To bound memory, only recent ones keep
 * their proof; older ones are recognised by each client's write order.
 */
import { clientOf } from '../model.ts';
import type { ClientId, OperationId, VersionId } from '../model.ts';
import type { Cluster } from './zones.ts';

export interface RetiredVersion {
  readonly version: VersionId;
  /** The checker's epoch at retirement. Each violation starts a new epoch, which voids earlier proofs. */
  readonly epoch: number;
  readonly failed: boolean;
  readonly next: VersionId | null;
  /** The first operation that returned this version; 0 if none did. */
  readonly fOp: OperationId;
  readonly proof: RetirementProof;
}

/** Evidence that a version was overwritten: the newer version, and the operations that prove it is newer. */
export interface RetirementProof {
  readonly newer: VersionId;
  readonly newerOp: OperationId;
  readonly newerByRead: boolean;
  readonly newerStart: OperationId;
  readonly olderOp: OperationId;
}

/** Placeholder for versions that need no proof: failed writes and versions of an earlier epoch. */
export const NO_PROOF: RetirementProof = {
  newer: 0,
  newerOp: 0,
  newerByRead: false,
  newerStart: 0,
  olderOp: 0,
};
/** The epoch reported for retired versions whose details have been discarded. */
export const LONG_AGO = -1;

const ROW = 128;
const ROWS = 4;

/** Uses this newer version, and the first operation that saw it, as proof that an older one was overwritten. */
export const supersededBy = ({ version, fOp, fByRead }: Cluster): RetirementProof => ({
  ...NO_PROOF,
  newer: version,
  newerOp: fOp,
  newerByRead: fByRead,
});

export class RetiredVersions {
  /** The latest batch of retired versions, in order. A list, not a map, because lookups are rare. */
  private currentRow: RetiredVersion[] = [];
  /** Full batches of retired versions. They are immutable, so clones share them. */
  private rows: readonly (readonly RetiredVersion[])[] = [];
  /** For each client, its highest overwritten version whose full record was dropped to save memory. Copy-on-write. */
  private last: ReadonlyMap<ClientId, VersionId> = new Map();

  /** Records a retired version. `again` means it may already be listed and should then be replaced. */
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
