/**
 * A host's disk with group commit: one sync runs at a time, and makes many appended records durable
 * together. For simplicity, a sync flushes every record appended before it began, even a record
 * that could have waited for the next periodic sync.
 */
import type { Micros } from '../model.ts';
import { sampleDelay } from './delay.ts';
import type { DelayDistribution } from './delay.ts';
import { createRandomPurpose } from './random.ts';
import type { KeyedRandom } from './random.ts';
import type { Replica } from './replica.ts';

const DISK = createRandomPurpose('disk');

export class Disk {
  private readonly host: number;
  private readonly syncLatency: DelayDistribution | null;
  private readonly isInstant: boolean;
  private syncEndsAt: Micros = Infinity;
  private syncCount = 0;
  /** Extra microseconds added to each new sync, to simulate a slow disk. */
  extraSyncLatency: Micros = 0;
  /**
   * For each replica on the host, the number of journal records that will be durable when the
   * running sync ends.
   */
  private recordsInSync: number[] = [];

  constructor(host: number, syncLatency: DelayDistribution | null) {
    this.host = host;
    this.syncLatency = syncLatency;
    this.isInstant =
      syncLatency === null || (syncLatency.kind === 'constant' && syncLatency.micros === 0);
  }

  /** True if appended records become durable at once. */
  get takesNoTime(): boolean {
    return this.isInstant && this.extraSyncLatency === 0 && this.syncEndsAt === Infinity;
  }

  /** Starts a sync if one is needed. Returns its end time, or Infinity if none was started. */
  beginSync(now: Micros, replicas: readonly Replica[], draws: KeyedRandom): Micros {
    // Only one sync runs at a time. A running sync takes its full time, even if the fault that
    // slowed the disk has ended since the sync began.
    if (this.syncEndsAt < Infinity) return Infinity;
    if (this.takesNoTime) {
      for (const replica of replicas) replica.sync(replica.appended);
      return Infinity;
    }
    if (!replicas.some(({ wantsSync }) => wantsSync)) return Infinity;
    this.recordsInSync = replicas.map(({ appended }) => appended);
    this.syncEndsAt = now + this.sampleSyncDuration(draws) + this.extraSyncLatency;
    return this.syncEndsAt;
  }

  /** Completes the sync due at `now`. Returns false if a crash has cancelled it. */
  finishSync(now: Micros, replicas: readonly Replica[]): boolean {
    if (this.syncEndsAt !== now) return false;
    this.syncEndsAt = Infinity;
    replicas.forEach((replica, i) => replica.sync(this.recordsInSync[i]!));
    return true;
  }

  private sampleSyncDuration(draws: KeyedRandom): Micros {
    if (this.syncLatency === null) return 0;
    return sampleDelay(
      this.syncLatency,
      draws.uniform(DISK, this.host, 0, 0, 0, this.syncCount++, 0),
    );
  }

  crash(): void {
    this.syncEndsAt = Infinity;
  }

  clone(): Disk {
    const copy = new Disk(this.host, this.syncLatency);
    copy.syncEndsAt = this.syncEndsAt;
    copy.syncCount = this.syncCount;
    copy.extraSyncLatency = this.extraSyncLatency;
    copy.recordsInSync = this.recordsInSync;
    return copy;
  }
}
