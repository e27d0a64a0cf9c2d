/**
 * Remembers the versions that the live linearizability checker has retired. A version is retired
 * once it is too old for a linearizable read to return. To bound memory, only the recently retired
 * versions are stored. Older versions are recognised by their ids, which increase with each write
 * of a client.
 */
import { clientOf } from '../model.ts';
import type { ClientId, OperationId, VersionId } from '../model.ts';
import type { VersionCluster } from './zones.ts';

/** What the checker keeps of a version that it no longer tracks, such as an overwritten one. */
export interface RetiredVersion {
  readonly version: VersionId;
  /**
   * The checker's epoch when it retired this version. After each violation, the checker resets and
   * starts a new epoch. The proof that this version was overwritten is valid only within the same
   * epoch.
   */
  readonly epoch: number;
  readonly writeFailed: boolean;
  readonly nextInChain: VersionId | null;
  /** The first operation that returned this version, or 0 if none did. */
  readonly firstCompletedOp: OperationId;
  readonly proof: RetirementProof;
}

/**
 * The evidence that a version was overwritten: the version that replaced it, and the operations
 * that prove the order of the two versions.
 */
export interface RetirementProof {
  readonly newerVersion: VersionId;
  readonly newerOp: OperationId;
  readonly newerByRead: boolean;
  readonly newerStart: OperationId;
  readonly olderOp: OperationId;
}

/**
 * The empty proof, used when a version is dropped without being overwritten: its write failed, or the checker restarted
 * after a violation.
 */
export const EMPTY_RETIREMENT_PROOF: RetirementProof = {
  newerVersion: 0,
  newerOp: 0,
  newerByRead: false,
  newerStart: 0,
  olderOp: 0,
};
/** The `epoch` reported for a version overwritten so long ago that the checker has discarded its details. */
export const FORGOTTEN_EPOCH = -1;

const BATCH_SIZE = 128;
const MAX_FULL_BATCHES = 4;

/**
 * Builds the proof that `version` overwrote an older version. `firstCompletedOp` is the first operation that saw
 * `version`.
 */
export const proofOfOverwriteBy = ({
  version,
  firstCompletedOp,
  isFirstCompletedRead,
}: VersionCluster): RetirementProof => ({
  ...EMPTY_RETIREMENT_PROOF,
  newerVersion: version,
  newerOp: firstCompletedOp,
  newerByRead: isFirstCompletedRead,
});

export class RetiredVersions {
  /** The batch of retired versions being filled, oldest first. Lookups are rare, so a list suffices. */
  private currentBatch: RetiredVersion[] = [];
  /** Full batches of retired versions. They are immutable, so clones share them. */
  private fullBatches: readonly (readonly RetiredVersion[])[] = [];
  /**
   * For each client, the highest version id that has been evicted from `fullBatches`. The map is
   * immutable, so clones share it.
   */
  private highestEvictedByClient: ReadonlyMap<ClientId, VersionId> = new Map();

  /**
   * Records a version that the checker no longer tracks in full. Pass true for `again` if the
   * version may have been retired before, so that the new entry replaces the old one.
   */
  retire(retired: RetiredVersion, again: boolean): void {
    const place = again
      ? this.currentBatch.findIndex(({ version }) => version === retired.version)
      : -1;
    this.currentBatch[place < 0 ? this.currentBatch.length : place] = retired;
    if (this.currentBatch.length < BATCH_SIZE) return;
    this.fullBatches = [...this.fullBatches, this.currentBatch];
    this.currentBatch = [];
    if (this.fullBatches.length <= MAX_FULL_BATCHES) return;
    const highestEvictedByClient = new Map(this.highestEvictedByClient);
    for (const { version } of this.fullBatches[0]!) {
      highestEvictedByClient.set(
        clientOf(version),
        Math.max(version, highestEvictedByClient.get(clientOf(version)) ?? 0),
      );
    }
    this.highestEvictedByClient = highestEvictedByClient;
    this.fullBatches = this.fullBatches.slice(1);
  }

  find(version: VersionId): RetiredVersion | undefined {
    for (let i = this.fullBatches.length; i >= 0; i--) {
      const retired = (this.fullBatches[i] ?? this.currentBatch).findLast(
        (entry) => entry.version === version,
      );
      if (retired) return retired;
    }
    if (version > (this.highestEvictedByClient.get(clientOf(version)) ?? -Infinity))
      return undefined;
    return {
      version,
      epoch: FORGOTTEN_EPOCH,
      writeFailed: false,
      nextInChain: null,
      firstCompletedOp: 0,
      proof: EMPTY_RETIREMENT_PROOF,
    };
  }

  clone(): RetiredVersions {
    const copy = new RetiredVersions();
    copy.currentBatch = this.currentBatch.slice();
    copy.fullBatches = this.fullBatches;
    copy.highestEvictedByClient = this.highestEvictedByClient;
    return copy;
  }
}
