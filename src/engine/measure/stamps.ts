/**
 * Stores the last-write-wins timestamp of every version that was seen on a replica. The timestamps
 * are adjusted so that they stay comparable across protocol switches.
 */
import { OperationMap } from '../history/by-operation.ts';
import { INITIAL_VERSION_ID } from '../model.ts';
import type { HeldVersion, VersionId } from '../model.ts';

type Stamp = HeldVersion['stamp'];

/**
 * An offset that is added to timestamps once for each protocol switch, so that writes after a
 * switch win over earlier writes. It is larger than any run's duration.
 */
const SWITCH_OFFSET = 2 ** 45;

export const compareTimestamps = (a: Stamp, b: Stamp): number => a[0] - b[0] || a[1] - b[1];

export class VersionTimestamps {
  /** Each version's timestamp. Null is a placeholder, set by `relyOn`, for a version that has no timestamp yet. */
  private stamps: OperationMap<Stamp | null>;
  /** A callback that runs before a recorded timestamp changes. It is not copied to clones. */
  beforeChange: (() => void) | null = null;
  /**
   * The number of protocol switches so far. Timestamps that are set after a switch are newer than
   * all earlier timestamps.
   */
  private protocolSwitchCount: number;

  constructor(stamps = new OperationMap<Stamp | null>(), switchCount = 0) {
    this.stamps = stamps;
    this.protocolSwitchCount = switchCount;
  }

  beginAnew(): void {
    this.protocolSwitchCount++;
  }

  get(version: VersionId): Stamp | undefined {
    return this.stamps.get(version) ?? undefined;
  }

  /**
   * Makes `beforeChange` also run before `version` gets its first timestamp. By default it runs
   * only before an existing timestamp is overwritten.
   *
   * The session checker queues operations and checks them later in a batch. It calls this method
   * for the versions in the queue, so that it can check the batch before their timestamps change.
   */
  relyOn(version: VersionId): void {
    if (this.stamps.get(version) === undefined) this.stamps.set(version, null);
  }

  set(version: VersionId, stamp: Stamp): void {
    if (this.stamps.get(version) !== undefined) this.beforeChange?.();
    this.stamps.set(
      version,
      this.protocolSwitchCount === 0
        ? stamp
        : [stamp[0] + this.protocolSwitchCount * SWITCH_OFFSET, stamp[1]],
    );
  }

  /**
   * Returns true if `held` has a later timestamp than `version`, so that `version` can never
   * replace it.
   */
  beats(held: VersionId, version: VersionId): boolean {
    const a = this.get(held);
    const b = this.get(version);
    return a !== undefined && b !== undefined && compareTimestamps(a, b) > 0;
  }

  /**
   * Returns the version with the latest timestamp. The initial version has no timestamp, and loses
   * to any other version.
   */
  newestOf(versions: readonly VersionId[]): VersionId {
    return versions.reduce((a, b) => (a === INITIAL_VERSION_ID || this.beats(b, a) ? b : a));
  }

  clone(): VersionTimestamps {
    return new VersionTimestamps(this.stamps.clone(), this.protocolSwitchCount);
  }
}
