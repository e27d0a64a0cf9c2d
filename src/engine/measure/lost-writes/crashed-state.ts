/** Tracks the versions that replicas held when they crashed, and which of them did not survive on disk. */
import { OperationMap } from '../../history/by-operation.ts';
import type { Slot } from '../../kernel/ports.ts';
import { INITIAL_VERSION_ID } from '../../model.ts';
import type { Key, VersionId } from '../../model.ts';
import type { VersionAncestry } from './ancestry.ts';

type Held = ReadonlyMap<Key, VersionId>;

const NOTHING: Held = new Map();
const NO_SLOTS: readonly Slot[] = [];

export class CrashedReplicaVersions {
  /** For each replica that is down, the versions that it held when it crashed. */
  private heldAtCrash: Held[] = [];
  /** For each version, the replicas that lost it in a crash. */
  private lostInCrashBy = new OperationMap<readonly Slot[]>();

  clone(): CrashedReplicaVersions {
    const copy = new CrashedReplicaVersions();
    copy.heldAtCrash = this.heldAtCrash.slice();
    copy.lostInCrashBy = this.lostInCrashBy.clone();
    return copy;
  }

  crashed(slot: Slot, had: Held): void {
    this.heldAtCrash[slot] = had;
  }

  /** Records which versions a replica lost in its crash. `has` holds the versions that it recovered on restart. */
  recordLossesOnRestart(slot: Slot, has: Held, ancestry: VersionAncestry): void {
    const had = this.heldAtCrash[slot] ?? NOTHING;
    this.heldAtCrash[slot] = NOTHING;
    for (const [key, version] of had) {
      const recovered = has.get(key) ?? INITIAL_VERSION_ID;
      const ahead = [version];
      for (let v = ahead.pop(); v !== undefined; v = ahead.pop()) {
        if (this.hasForgotten(slot, v) || ancestry.isAncestor(v, recovered)) continue;
        this.lostInCrashBy.set(v, [...(this.lostInCrashBy.get(v) ?? NO_SLOTS), slot]);
        ahead.push(...ancestry.parentsOf(v));
      }
    }
  }

  hasForgotten(slot: Slot, version: VersionId): boolean {
    return this.lostInCrashBy.get(version)?.includes(slot) === true;
  }

  versionsOnCrashed(key: Key): VersionId[] {
    return this.heldAtCrash.flatMap((had) => had.get(key) ?? []);
  }
}
