/**
 * Versions that can never be read again without a violation, with the evidence against whoever does.
 * Only the latest keep it, so that memory does not grow with the run; of the others is known that they
 * are dead, by the order in which each client writes.
 */
import { clientOf } from '../model.ts';
import type { ClientId, OperationId, VersionId } from '../model.ts';
import type { Cluster } from './zones.ts';

export interface Dead {
  readonly version: VersionId;
  /** A checker that forgets begins a new epoch: an older epoch's deaths count no more. */
  readonly epoch: number;
  readonly failed: boolean;
  /** Its successor in its chain, if any. */
  readonly next: VersionId | null;
  /** Who first returned it; 0 if only its successor shows that it was there. */
  readonly fOp: OperationId;
  readonly proof: ProofOfDeath;
}

/** The newer version, the operation that had shown it, and the two operations that order them. */
export interface ProofOfDeath {
  readonly newer: VersionId;
  readonly newerOp: OperationId;
  readonly newerByRead: boolean;
  readonly newerStart: OperationId;
  readonly olderOp: OperationId;
}

/** For versions whose death needs no proof: failed ones, and those of an earlier epoch. */
export const NO_PROOF: ProofOfDeath = {
  newer: 0,
  newerOp: 0,
  newerByRead: false,
  newerStart: 0,
  olderOp: 0,
};
/** The epoch of those of whom nothing else is known. */
export const LONG_AGO = -1;

const ROW = 128;
const ROWS = 4;

/** Who finishes this cluster has seen something newer than all before it. */
export const shownBy = ({ version, fOp, fByRead }: Cluster): ProofOfDeath => ({
  ...NO_PROOF,
  newer: version,
  newerOp: fOp,
  newerByRead: fByRead,
});

export class Graveyard {
  /** In the order of their deaths. Many are buried and few looked for: a list costs less than a map. */
  private young: Dead[] = [];
  /** Full rows are never written again, so that clones share them. */
  private rows: readonly (readonly Dead[])[] = [];
  /** Per client the last of its versions whose evidence was given up. Replaced, never changed. */
  private last: ReadonlyMap<ClientId, VersionId> = new Map();

  /** `again`: it may have been buried before, and was found to be there all the same. */
  bury(dead: Dead, again: boolean): void {
    const place = again ? this.young.findIndex(({ version }) => version === dead.version) : -1;
    this.young[place < 0 ? this.young.length : place] = dead;
    if (this.young.length < ROW) return;
    this.rows = [...this.rows, this.young];
    this.young = [];
    if (this.rows.length <= ROWS) return;
    const last = new Map(this.last);
    for (const { version } of this.rows[0]!) {
      last.set(clientOf(version), Math.max(version, last.get(clientOf(version)) ?? 0));
    }
    this.last = last;
    this.rows = this.rows.slice(1);
  }

  find(version: VersionId): Dead | undefined {
    for (let i = this.rows.length; i >= 0; i--) {
      const dead = (this.rows[i] ?? this.young).findLast((each) => each.version === version);
      if (dead) return dead;
    }
    if (version > (this.last.get(clientOf(version)) ?? -Infinity)) return undefined;
    return { version, epoch: LONG_AGO, failed: false, next: null, fOp: 0, proof: NO_PROOF };
  }

  clone(): Graveyard {
    const copy = new Graveyard();
    copy.young = this.young.slice();
    copy.rows = this.rows;
    copy.last = this.last;
    return copy;
  }
}
