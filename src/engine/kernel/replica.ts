/**
 * The kernel's record of one replica: its protocol state, its journal on disk, its timers, and the
 * outgoing messages that wait for a disk sync. Only the synced part of the journal survives a
 * crash.
 */
import type {
  ReplicaInput,
  Micros,
  OperationId,
  StepEffects,
  Protocol,
  ProtocolTypes,
  ReplicaId,
} from '../model.ts';
import { kernelAssertions } from './assertions.ts';
import { Journal } from './journal.ts';
import type { JournalRecord } from './journal.ts';
import type { Endpoint, ReplicaView, Slot } from './ports.ts';
import type { KernelSpec, ModeTransition } from './spec.ts';
import type { CausalContext, TransitMessage } from './transit.ts';

/** A journal record awaiting a disk sync. Once it is on disk, the protocol is notified with a `synced` input. */
interface SyncToReport {
  readonly record: JournalRecord;
  /**
   * The record's position among all records ever appended. Unlike an index into the journal, it
   * does not change when the journal is truncated.
   */
  readonly number: number;
  /** The client attempt or timer that caused the record to be appended. */
  readonly reason: CausalContext;
}

export class Replica implements ReplicaView {
  readonly slot: Slot;
  readonly service: number;
  readonly id: ReplicaId;
  readonly host: number;
  protocol: Protocol<ProtocolTypes>;
  config: object;
  syncInterval: Micros;
  /**
   * The id of the first message sent after the last protocol switch. Messages with lower ids belong
   * to the old protocol.
   */
  since = 0;
  /** The mode switches that have not been applied yet because the replica was down or paused. */
  missed: readonly ModeTransition[] = [];
  outdated = false;
  state: object | undefined = undefined;
  private records = new Journal();
  synced = 0;
  /** Number of records truncated from the front of the journal. */
  base = 0;
  timers = new Map<string, number>();
  /** The sender of each request that has not been answered yet, by operation id. */
  open = new Map<OperationId, Endpoint>();
  /** Outgoing messages and replies that wait for a disk sync, in order. */
  held: TransitMessage[] = [];
  /** Outgoing messages wait until this many journal records, including truncated ones, are on disk. */
  gate = 0;
  private syncsToReport: readonly SyncToReport[] = [];
  boots = 0;
  paused = false;
  /**
   * The time of the next lazy (periodic) disk sync, or Infinity if none is scheduled. Lazy syncs
   * are used only if `syncInterval` is not 0.
   */
  lazySyncAt: Micros = Infinity;
  private lazySyncDue = false;
  clockOffset: Micros = 0;

  constructor(
    slot: Slot,
    service: number,
    id: ReplicaId,
    host: number,
    protocol: Protocol<ProtocolTypes>,
    config: object,
    syncInterval: Micros = 0,
  ) {
    this.slot = slot;
    this.service = service;
    this.id = id;
    this.host = host;
    this.protocol = protocol;
    this.config = config;
    this.syncInterval = syncInterval;
  }

  /**
   * Returns the run-wide index (`Slot`) of replica `id` of this service. A service's replicas have
   * consecutive indices.
   */
  slotOf(id: ReplicaId): Slot {
    return this.slot - this.id + id;
  }

  get up(): boolean {
    return this.state !== undefined;
  }

  get journal(): readonly JournalRecord[] {
    return this.records.slice();
  }

  get unsynced(): boolean {
    return this.synced < this.records.length;
  }

  boot(): void {
    this.state = this.protocol.boot(this.id, this.config, this.journal);
    this.boots++;
    this.catchUp();
  }

  /**
   * If this replica is up, applies the mode switches that it missed. Returns true if its protocol
   * changed, in which case the caller must start the new protocol.
   */
  catchUp(): boolean {
    let protocolChanged = false;
    while (this.up && this.missed.length > 0) {
      const [transition, ...later] = this.missed;
      this.missed = later;
      protocolChanged = this.applyModeSwitch(transition!) || protocolChanged;
    }
    if (this.missed.length === 0) this.outdated = false;
    return protocolChanged;
  }

  /** Applies one mode switch. As a simplification, the converted state reaches the disk instantly. */
  private applyModeSwitch(transition: ModeTransition): boolean {
    const successor = transition(this);
    if (!successor) return false;
    const { protocol, config, syncInterval, journal } = successor;
    Object.assign(this, { protocol, config, syncInterval });
    if (!journal) return false;
    this.base = this.appended;
    this.records = new Journal(journal.slice());
    this.synced = journal.length;
    this.clearPending();
    this.state = protocol.boot(this.id, config, journal);
    return true;
  }

  step(input: ReplicaInput<ProtocolTypes>, out: StepEffects<ProtocolTypes>): void {
    if (!this.state) throw new Error(`replica ${this.slot} is down`);
    this.protocol.step(this.state, input, this.config, out);
  }

  append(record: JournalRecord, wait: boolean): void {
    this.records.push(record);
    if (wait) this.gate = this.appended;
  }

  /**
   * Arranges for the protocol to get a `synced` input once `record`, which was just appended, is on
   * disk.
   */
  announce(record: JournalRecord, reason: CausalContext): void {
    this.syncsToReport = [...this.syncsToReport, { record, number: this.appended, reason }];
  }

  /**
   * Returns the newest record in `syncsToReport` that is now on disk, so that the caller can give
   * the protocol a `synced` input for it. Removes that record and all older ones from the list.
   */
  takeAnnounced(): SyncToReport | undefined {
    if (this.syncsToReport.length === 0) return undefined;
    const latest = this.syncsToReport.findLast(({ number }) => number <= this.onDisk);
    if (latest)
      this.syncsToReport = this.syncsToReport.filter(({ number }) => number > this.onDisk);
    return latest;
  }

  /** Total number of records synced, including truncated ones. */
  get onDisk(): number {
    return this.base + this.synced;
  }

  /**
   * True if the journal should be synced now, because a message is waiting for the sync or a
   * periodic sync is due.
   */
  get wantsSync(): boolean {
    if (!this.unsynced) return false;
    return this.syncInterval === 0 || this.gate > this.onDisk || this.lazySyncDue;
  }

  /**
   * Schedules a lazy (periodic) disk sync and returns its time. Returns null if none is needed or
   * one is already scheduled.
   */
  planLazySync(now: Micros): Micros | null {
    if (!this.unsynced || this.lazySyncAt < Infinity) return null;
    this.lazySyncAt = now + this.syncInterval;
    return this.lazySyncAt;
  }

  /**
   * Called when the lazy (periodic) disk sync is due. Returns false if there is nothing to sync, or
   * if a crash cancelled the sync.
   */
  lazySync(now: Micros): boolean {
    if (this.lazySyncAt !== now) return false;
    this.lazySyncAt = Infinity;
    this.lazySyncDue = this.up;
    return this.wantsSync;
  }

  /** Removes and returns the outgoing messages whose journal records are now on disk. */
  release(): readonly TransitMessage[] {
    const waiting = this.held.findIndex(({ after }) => after > this.onDisk);
    return this.held.splice(0, waiting < 0 ? this.held.length : waiting);
  }

  /** Total number of records appended, including truncated ones. */
  get appended(): number {
    return this.base + this.records.length;
  }

  /** Marks the first `count` records ever appended as durable. Drops records that a durable snapshot replaces. */
  sync(count: number): void {
    kernelAssertions.active?.syncing(this, count);
    const before = this.synced;
    // Never decrease `synced`. If a mode switch replaced the journal during the sync, `count`
    // refers to the old journal and may be too low.
    this.synced = Math.max(before, count - this.base);
    // Once all records are synced, a lazy (periodic) sync that was due is no longer needed.
    this.lazySyncDue &&= this.unsynced;
    let last = this.synced - 1;
    while (last >= before && this.records.at(last)!.kind !== 'snapshot') last--;
    if (last < before || last === 0) return;
    this.records = new Journal(this.records.slice(last));
    this.base += last;
    this.synced -= last;
  }

  /** Discards all volatile state and returns the unsynced records that were lost. */
  crash(): readonly JournalRecord[] {
    const lost = this.records.slice(this.synced);
    this.records = new Journal(this.records.slice(0, this.synced));
    this.state = undefined;
    this.paused = false;
    this.clearPending();
    return lost;
  }

  private clearPending(): void {
    this.gate = this.onDisk;
    this.lazySyncAt = Infinity;
    this.lazySyncDue = false;
    this.open.clear();
    this.held = [];
    this.syncsToReport = [];
  }

  clone(): Replica {
    const copy = new Replica(
      this.slot,
      this.service,
      this.id,
      this.host,
      this.protocol,
      this.config,
      this.syncInterval,
    );
    copy.state = this.state && this.protocol.clone(this.state);
    copy.since = this.since;
    copy.missed = this.missed;
    copy.outdated = this.outdated;
    copy.records = this.records.clone();
    copy.synced = this.synced;
    copy.base = this.base;
    copy.timers = new Map(this.timers);
    copy.open = new Map(this.open);
    copy.held = this.held.map((transit) => transit.clone());
    copy.gate = this.gate;
    copy.syncsToReport = this.syncsToReport;
    copy.boots = this.boots;
    copy.paused = this.paused;
    copy.lazySyncAt = this.lazySyncAt;
    copy.lazySyncDue = this.lazySyncDue;
    copy.clockOffset = this.clockOffset;
    return copy;
  }
}

/** Creates the replicas of all services. A replica's index in the result is its `Slot`. */
export function createReplicas(spec: KernelSpec): readonly Replica[] {
  const replicas: Replica[] = [];
  spec.services.forEach(({ protocol, replicas: members }, service) =>
    members.forEach(({ host, config, syncInterval }, id) =>
      replicas.push(
        new Replica(replicas.length, service, id, host, protocol, config, syncInterval),
      ),
    ),
  );
  for (const replica of replicas) replica.clockOffset = spec.hosts[replica.host]!.clockOffset;
  return replicas;
}
