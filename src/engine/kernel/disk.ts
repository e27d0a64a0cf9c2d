/**
 * A host's disk with group commit. One sync runs at a time. For simplicity, a sync flushes all earlier appends,
 * including those that could have waited for the next periodic sync.
 */
import type { Micros } from '../model.ts';
import { sampleDelay } from './delay.ts';
import type { Delay } from './delay.ts';
import { purpose } from './random.ts';
import type { KeyedRandom } from './random.ts';
import type { Replica } from './replica.ts';

const DISK = purpose('disk');

export class Disk {
  private readonly host: number;
  private readonly delay: Delay | null;
  private readonly instant: boolean;
  private endsAt: Micros = Infinity;
  private syncs = 0;
  /** Extra microseconds added to each new sync, to simulate a slow disk. */
  extra: Micros = 0;
  /** Number of records that the running sync covers, for each replica on the host. */
  private covered: number[] = [];

  constructor(host: number, delay: Delay | null) {
    this.host = host;
    this.delay = delay;
    this.instant = delay === null || (delay.kind === 'constant' && delay.micros === 0);
  }

  /** True if appended records become durable at once. */
  get takesNoTime(): boolean {
    return this.instant && this.extra === 0 && this.endsAt === Infinity;
  }

  /** Starts a sync if one is needed. Returns its end time, or Infinity if none was started. */
  begin(now: Micros, replicas: readonly Replica[], draws: KeyedRandom): Micros {
    // A sync in progress takes its full time, even if the slow-disk fault has since ended.
    if (this.endsAt < Infinity) return Infinity;
    if (this.takesNoTime) {
      for (const replica of replicas) replica.sync(replica.appended);
      return Infinity;
    }
    if (!replicas.some(({ wantsSync }) => wantsSync)) return Infinity;
    this.covered = replicas.map(({ appended }) => appended);
    this.endsAt = now + this.duration(draws) + this.extra;
    return this.endsAt;
  }

  /** Completes the sync due at `now`. Returns false if a crash has cancelled it. */
  end(now: Micros, replicas: readonly Replica[]): boolean {
    if (this.endsAt !== now) return false;
    this.endsAt = Infinity;
    replicas.forEach((replica, i) => replica.sync(this.covered[i]!));
    return true;
  }

  private duration(draws: KeyedRandom): Micros {
    if (this.delay === null) return 0;
    return sampleDelay(this.delay, draws.uniform(DISK, this.host, 0, 0, 0, this.syncs++, 0));
  }

  crash(): void {
    this.endsAt = Infinity;
  }

  clone(): Disk {
    const copy = new Disk(this.host, this.delay);
    copy.endsAt = this.endsAt;
    copy.syncs = this.syncs;
    copy.extra = this.extra;
    copy.covered = this.covered;
    return copy;
  }
}
