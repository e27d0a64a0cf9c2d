/** What the conflict rule knows of each version that was on a replica, across switches of protocol. */
import { ByOperation } from '../history/by-operation.ts';
import type { HeldVersion, VersionId } from '../model.ts';

type Stamp = HeldVersion['stamp'];

/** Between the stamps of one protocol and those of the next: longer than any run. */
const ERA = 2 ** 45;

export const byStamp = (a: Stamp, b: Stamp): number => a[0] - b[0] || a[1] - b[1];

export class Stamps {
  /** Null: it has none so far, and somebody relies on that. */
  private stamps: ByOperation<Stamp | null>;
  /** Called before what somebody relies on changes. A clone starts with nobody. */
  beforeChange: (() => void) | null = null;
  /** Switches so far: what is stamped after one is newer than all before. */
  private eras: number;

  constructor(stamps = new ByOperation<Stamp | null>(), eras = 0) {
    this.stamps = stamps;
    this.eras = eras;
  }

  /** Another protocol stamps from now on. */
  beginAnew(): void {
    this.eras++;
  }

  get(version: VersionId): Stamp | undefined {
    return this.stamps.get(version) ?? undefined;
  }

  /** Somebody will ask for it later, and wants the answer of now. */
  relyOn(version: VersionId): void {
    if (this.stamps.get(version) === undefined) this.stamps.set(version, null);
  }

  set(version: VersionId, stamp: Stamp): void {
    if (this.stamps.get(version) !== undefined) this.beforeChange?.();
    this.stamps.set(version, this.eras === 0 ? stamp : [stamp[0] + this.eras * ERA, stamp[1]]);
  }

  /** Whether the conflict rule prefers `held`, so that `version` can never come back there. */
  beats(held: VersionId, version: VersionId): boolean {
    const a = this.get(held);
    const b = this.get(version);
    return a !== undefined && b !== undefined && byStamp(a, b) > 0;
  }

  clone(): Stamps {
    return new Stamps(this.stamps.clone(), this.eras);
  }
}
