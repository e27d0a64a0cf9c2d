/**
 * Detects acknowledged writes that are stored nowhere, or were overwritten by an unrelated version on all live
 * replicas. Raft runs are checked only after a mode switch.
 */
import { ByOperation } from '../history/by-operation.ts';
import type { OperationRecord } from '../history/history.ts';
import type { History } from '../history/recorder.ts';
import type { ReplicaView, Slot } from '../kernel/ports.ts';
import { CALLERS, INITIAL, appended, clientOf } from '../model.ts';
import type { AgreesBy, HeldVersion, Key, Micros, Request, VersionId } from '../model.ts';
import { Ancestry } from './ancestry.ts';
import type { Propagation } from './propagation.ts';
import type { ViolationCauseTracker } from './causes.ts';
import { baseInLog, learnLogs, learnStamps, versionsOnDisk } from './log-ancestry.ts';
import type { Logs } from './log-ancestry.ts';
import { causeOfLoss } from './loss-cause.ts';
import { LossList } from './loss-list.ts';
import type { LostWrite } from './measures.ts';
import { CrashedState } from './crashed-state.ts';
import { Stamps } from './stamps.ts';
import { versionsOn } from './world.ts';
import type { LiveRunState, World } from './world.ts';

const NONE: readonly VersionId[] = [];
const NO_SLOTS: readonly Slot[] = [];

interface ModeSwitchRecord {
  readonly at: Micros;
  readonly agreesBy: AgreesBy;
}

export class LostWrites {
  private readonly world: World;
  private replicasByService: ReadonlyMap<string, readonly Slot[]>;
  private switches: ReadonlyMap<string, ModeSwitchRecord> = new Map();
  private ancestry = new Ancestry();
  /** For each replica, by index, the latest version of each key that it is known to hold. */
  private versionsByReplica: Map<Key, VersionId>[];
  /** By replica index: true if the replica was running Raft when it handled its last input. */
  private wasRaftReplica: boolean[] = [];
  private crashedState = new CrashedState();
  /** Each version's timestamp when it first appeared on a Dynamo replica. */
  stamps = new Stamps();
  /** Possibly lost writes, by key: they were acknowledged, but no live replica has them or a version based on them. */
  private possiblyLost = new Map<Key, Set<VersionId>>();
  /** The possibly lost writes that need rechecking. Checking all would be slow: a partition can leave hundreds. */
  private toRecheck = new Set<VersionId>();
  losses = new LossList();
  /** Lost writes that a late hint put back on a replica, where they may be all that keeps their ancestors. */
  private restored = new ByOperation<true>();
  private afterLateHint = new ByOperation<true>();

  constructor(world: World) {
    this.world = world;
    this.versionsByReplica = world.slots.map(() => new Map());
    this.replicasByService = new Map(
      world.services.flatMap(({ name, agreesBy, slots }) =>
        agreesBy === 'versions' ? [[name, slots] as const] : [],
      ),
    );
  }

  clone(): LostWrites {
    const copy = new LostWrites(this.world);
    copy.replicasByService = this.replicasByService;
    copy.switches = this.switches;
    copy.ancestry = this.ancestry.clone();
    copy.versionsByReplica = this.versionsByReplica.map((held) => new Map(held));
    copy.wasRaftReplica = this.wasRaftReplica.slice();
    copy.crashedState = this.crashedState.clone();
    copy.stamps = this.stamps.clone();
    for (const [key, versions] of this.possiblyLost) copy.possiblyLost.set(key, new Set(versions));
    copy.toRecheck = new Set(this.toRecheck);
    copy.losses = this.losses.clone();
    copy.restored = this.restored.clone();
    copy.afterLateHint = this.afterLateHint.clone();
    return copy;
  }

  /** When a blind write is invoked, records that it descends from every version of the key that its client has seen. */
  onBlindWriteStart(record: OperationRecord): void {
    if (record.op.f !== 'write' || this.slotsOf(record).length === 0) return;
    this.ancestry.beginWrite(record.id, record.client, record.op.key);
  }

  /**
   * Records the versions that a blind write or a retry is meant to overwrite, so that they do not count as lost. Call
   * before the coordinator handles the request. `there` lists the replicas that hold those versions.
   */
  recordIntendedOverwrites({ id, op }: Request, there: readonly ReplicaView[]): void {
    // If the request has already created a version, this is a retry at another coordinator. A retry, like a blind
    // write, may overwrite the versions in `there`.
    const isAgain = this.ancestry.hasAppeared(id);
    if (op.f === 'write' || isAgain) {
      for (const view of there)
        this.ancestry.addParent(id, view.protocol.held(view.state!, op.key).id);
    }
    if (isAgain) this.recheckKey(op.key);
  }

  /**
   * Called when an operation ends. Records the versions that its client has seen, and checks whether an acknowledged
   * write may already be lost.
   */
  onOperationEnd(record: OperationRecord): void {
    const { op, outcome, client } = record;
    if (this.slotsOf(record).length === 0) return;
    // A blind write supersedes every version that its client has seen, so record those versions.
    const { overwrites } = this.world;
    if (overwrites && record.seen) this.ancestry.recordSeen(record.seen.id, client, op.key);
    if (op.f === 'read' || (outcome !== 'ok' && outcome !== 'unknown')) return;
    if (overwrites) this.ancestry.recordSeen(record.id, client, op.key);
    if (outcome === 'ok' && !this.cannotBeLost(record) && !this.survives(record)) {
      this.suspect(record.id, op.key);
    }
  }

  /**
   * True if the write cannot be lost: its key is a CRDT, or the service switched to Raft before it and still runs Raft.
   */
  private cannotBeLost({ service, invokedAt, op }: OperationRecord): boolean {
    if (this.world.merges?.(service, op.key)) return true;
    const last = this.switches.get(service);
    return last?.agreesBy === 'log' && invokedAt >= last.at;
  }

  /** Called on a mode switch, after the replicas have converted their state. */
  onModeSwitch(
    now: Micros,
    service: number,
    agreesBy: AgreesBy,
    watched: LiveRunState,
    logs: Logs,
  ): void {
    const { name, slots } = this.world.services[service]!;
    this.switches = new Map([...this.switches, [name, { at: now, agreesBy }]]);
    this.stamps.beginAnew();
    const logged = learnLogs(this.ancestry, watched.history, logs);
    if (this.replicasByService.has(name)) return;
    this.replicasByService = new Map([...this.replicasByService, [name, slots]]);
    const replicas = slots.map((slot) => watched.replicas[slot]!);
    for (const version of logged) this.ancestry.recordAppearance(version);
    learnStamps(this.stamps, replicas);
    for (const replica of replicas.filter(({ up }) => !up))
      this.crashedState.crashed(replica.slot, versionsOnDisk(replica, watched.history));
    for (const slot of slots) this.afterReplicaStep(slot, watched, null);
  }

  /** Called on a crash. A replica that is down counts as holding nothing. */
  onCrash(slot: Slot, history: History): void {
    const before = this.versionsByReplica[slot]!;
    this.versionsByReplica[slot] = new Map();
    this.crashedState.crashed(slot, before);
    for (const [key, version] of before) {
      this.markPossiblyLost(version, history);
      this.recheckKey(key);
    }
  }

  /**
   * Called when a replica restarts. Rechecks every write that may be lost, now that it is known what survived on disk.
   */
  onRestart(slot: Slot, watched: LiveRunState): void {
    // A log's versions are learnt in order at the first switch. One recorded here would lack its ancestors.
    const { name } = this.world.services[watched.replicas[slot]!.service]!;
    if (!this.replicasByService.has(name)) return;
    this.afterReplicaStep(slot, watched, null);
    this.crashedState.recordLossesOnRestart(slot, this.versionsByReplica[slot]!, this.ancestry);
    for (const key of this.possiblyLost.keys()) this.recheckKey(key);
  }

  /** Call when a message or hint carrying `versions` ceases to exist, to recheck whether they are now lost. */
  onCarrierGone(versions: readonly VersionId[], history: History): void {
    if (this.possiblyLost.size === 0) return;
    for (let i = 0; i < versions.length; i++) {
      const version = versions[i]!;
      const key = history.operation(version)?.op.key;
      if (key !== undefined && this.possiblyLost.get(key)?.has(version))
        this.toRecheck.add(version);
    }
  }

  /**
   * Call after a replica handles an input. Returns the versions that it now holds and no replica held before. Checks
   * only the `changed` keys, or all keys if that is null.
   */
  afterReplicaStep(
    slot: Slot,
    watched: LiveRunState,
    changed: readonly Key[] | null,
  ): readonly VersionId[] {
    const view = watched.replicas[slot];
    if (!view?.state) return NONE;
    const { name, keys, slots } = this.world.services[view.service]!;
    let newborn = NONE;
    const known = this.versionsByReplica[slot]!;
    const keysToCheck = changed ?? keys;
    const logged = view.protocol.agreesBy === 'log';
    const leftLog = !logged && this.wasRaftReplica[slot];
    this.wasRaftReplica[slot] = logged;
    view.protocol.created?.(view.state).forEach((version) => {
      if (this.ancestry.recordAppearance(version.value.id))
        newborn = appended(newborn, version.value.id);
      this.recordNewVersion(version, version.value.id);
    });
    for (let i = 0; i < keysToCheck.length; i++) {
      const key = keysToCheck[i]!;
      const version = view.protocol.held(view.state, key).id;
      const before = known.get(key);
      // Skip unchanged versions and keys that this replica does not own. Also skip writes made by another service: they
      // go through Raft, so they cannot be lost.
      if (
        version === before ||
        clientOf(version) >= CALLERS ||
        !view.protocol.responsible(view.state, key)
      )
        continue;
      if (this.ancestry.recordAppearance(version)) {
        newborn = appended(newborn, version);
        this.recordNewVersion(versionsOn(view)(key), version);
        // Under Raft (`logged`), the log orders all writes. So a new version counts as descending from the previous
        // one, even if its write did not read that version.
        if (logged && before !== undefined) {
          const since = this.switches.get(name)?.at ?? 0;
          this.ancestry.addParent(version, baseInLog(view, key, before, since, watched.history));
        }
      }
      const seen = this.switches.size > 0 ? versionsOn(view)(key)?.seen?.id : undefined;
      // Record that `version` descends from `seen`, the version that its write read. `seen` comes from the replica,
      // because the history lacks it for unacknowledged writes.
      if (seen !== undefined) this.ancestry.addParent(version, seen);
      // When a replica switches away from Raft, it applies several log entries in one step. The intermediate version
      // `seen` may then be unrecorded, so link it to the replica's previous version.
      if (leftLog && seen !== undefined && before !== undefined && !this.ancestry.hasAppeared(seen))
        this.ancestry.addParent(seen, before);
      this.beforeStoring(version, watched.history);
      known.set(key, version);
      if (before !== undefined && !this.ancestry.isAncestor(before, version)) {
        this.markPossiblyLost(before, watched.history);
      }
      this.onVersionStored(version, key, slots);
    }
    return newborn;
  }

  /** Notes that a fallback replica stored `version` as a hint. Returns true if no replica held it before. */
  recordHint(slot: Slot, version: VersionId, { replicas }: LiveRunState): boolean {
    const { state, protocol } = replicas[slot]!;
    if (!state || !this.ancestry.recordAppearance(version)) return false;
    const hint = protocol.hintsFor(state).findLast((each) => each.version.value.id === version);
    this.recordNewVersion(hint?.version, version);
    return true;
  }

  private recordNewVersion(born: HeldVersion | undefined, version: VersionId): void {
    if (born?.value.id !== version) return;
    this.stamps.set(version, born.stamp);
    if (!born.seen) return;
    this.ancestry.setBase(version, born.seen.id);
    this.losses.onWritten(version);
  }

  /**
   * Decides which suspect writes (`toRecheck`) are really lost. Call it after any event that could change the answer.
   */
  confirmLosses(
    now: Micros,
    watched: LiveRunState,
    propagation: Propagation,
    causes: ViolationCauseTracker,
  ): void {
    if (this.toRecheck.size > 0) this.recheckSuspects(now, watched, propagation, causes);
    this.losses.report();
  }

  private recheckSuspects(
    now: Micros,
    watched: LiveRunState,
    propagation: Propagation,
    causes: ViolationCauseTracker,
  ): void {
    const toRecheck = [...this.toRecheck];
    this.toRecheck.clear();
    for (const version of toRecheck) {
      const write = watched.history.operation(version)!;
      if (this.survives(write)) {
        this.clearSuspicion(version, write.op.key);
        continue;
      }
      const holders = this.heldVersions(this.slotsOf(write), write.op.key);
      if (holders.length === 0) continue;
      const replaced = holders.filter((held) => this.stamps.beats(held, version));
      // A write on a crashed replica is not lost yet: the replica may restart, and a later update may build on the
      // write.
      if (this.isOnCrashedReplica(write)) continue;
      if (replaced.length < holders.length && this.mayComeBack(write, watched, propagation))
        continue;
      this.clearSuspicion(version, write.op.key);
      this.losses.add(this.describe(write, now, replaced, holders, watched, causes));
    }
  }

  /**
   * Marks the overwritten `version` and its ancestors as possibly lost, except those that survive on another replica.
   */
  private markPossiblyLost(version: VersionId, history: History): void {
    const seen = new Set<VersionId>();
    const ahead = [version];
    let wasRestored = false;
    for (let v = ahead.pop(); v !== undefined; v = ahead.pop()) {
      const write = history.operation(v);
      const isLost = this.losses.has(v);
      if (this.restored.get(v)) wasRestored = true;
      // The ancestors of a lost write were visited earlier, which suffices unless it was restored since.
      if (seen.has(v) || !write || (isLost && !wasRestored) || this.survives(write)) continue;
      seen.add(v);
      if (wasRestored && !this.possiblyLost.get(write.op.key)?.has(v))
        this.afterLateHint.set(v, true);
      if (!isLost && write.outcome === 'ok' && !this.cannotBeLost(write))
        this.suspect(v, write.op.key);
      ahead.push(...this.ancestry.parentsOf(v));
    }
  }

  /**
   * Retracts the losses of the writes that `version` was built on, back to the first write that survives anyway. Call
   * before `version` counts as held, since they would all survive then.
   */
  private beforeStoring(version: VersionId, history: History): void {
    if (this.losses.has(version)) return this.restored.set(version, true);
    const { ancestry, losses } = this;
    if (!losses.hasEverHadLoss) return;
    // A retry keeps its id, so the chain of versions can have a cycle.
    let seen: Set<VersionId> | undefined;
    for (let v = ancestry.baseOf(version); v && !seen?.has(v); v = ancestry.baseOf(v)) {
      const write = history.operation(v);
      if (losses.has(v)) losses.retract(v);
      else if (!write || this.survives(write)) return;
      (seen ??= new Set()).add(v);
    }
  }

  private suspect(version: VersionId, key: Key): void {
    const known = this.possiblyLost.get(key);
    if (known) known.add(version);
    else this.possiblyLost.set(key, new Set([version]));
    this.toRecheck.add(version);
  }

  private clearSuspicion(version: VersionId, key: Key): void {
    const known = this.possiblyLost.get(key);
    known?.delete(version);
    this.toRecheck.delete(version);
    if (known?.size === 0) this.possiblyLost.delete(key);
  }

  /**
   * Updates the possibly lost writes after a replica stores `version`. Ancestors of `version` are safe, so they are
   * removed. Any other is queued for a recheck if every replica now holds a later timestamp.
   */
  private onVersionStored(version: VersionId, key: Key, slots: readonly Slot[]): void {
    const suspects = this.possiblyLost.get(key);
    if (!suspects) return;
    const holders = this.heldVersions(slots, key);
    if (holders.indexOf(version) === holders.lastIndexOf(version)) {
      for (const safe of this.ancestry.ancestorsAmong(suspects, version))
        this.clearSuspicion(safe, key);
    }
    const oldest = holders.reduce((a, b) => (this.stamps.beats(a, b) ? b : a));
    for (const suspect of suspects)
      if (this.stamps.beats(oldest, suspect)) this.toRecheck.add(suspect);
  }

  private recheckKey(key: Key): void {
    for (const version of this.possiblyLost.get(key) ?? []) this.toRecheck.add(version);
  }

  /** The acknowledged writes that a live replica holds, and that the newest version of their key lacks. */
  atRisk(history: History): VersionId[] {
    const missing = this.world.services.flatMap(({ name, keys }) => {
      const slots = this.replicasByService.get(name);
      return (slots ? keys : []).flatMap((key) => {
        const held = this.heldVersions(slots!, key);
        if (held.every((one) => one === held[0]) || this.world.merges?.(name, key)) return [];
        // The initial version has no timestamp.
        const newest = held.reduce((a, b) => (a === INITIAL || this.stamps.beats(b, a) ? b : a));
        return this.ancestry.missingFrom(newest, held);
      });
    });
    return missing.filter((version) => {
      const write = history.operation(version);
      return write?.outcome === 'ok' && !this.cannotBeLost(write);
    });
  }

  private slotsOf(write: OperationRecord): readonly Slot[] {
    return this.replicasByService.get(write.service) ?? NO_SLOTS;
  }

  private heldVersions(slots: readonly Slot[], key: Key): VersionId[] {
    return slots
      .map((slot) => this.versionsByReplica[slot]!.get(key))
      .filter((held) => held !== undefined);
  }

  private survives(write: OperationRecord): boolean {
    let searched: VersionId | undefined;
    for (const slot of this.slotsOf(write)) {
      const held = this.versionsByReplica[slot]!.get(write.op.key);
      // Replicas usually hold the same version, so avoid repeating the search.
      if (held === undefined || held === searched) continue;
      if (this.ancestry.isAncestor(write.id, held)) return true;
      searched = held;
    }
    return false;
  }

  private isOnCrashedReplica({ id, op }: OperationRecord): boolean {
    const had = this.crashedState.versionsOnCrashed(op.key);
    return had.some((version) => this.ancestry.isAncestor(id, version));
  }

  /** True if a hint, a message in flight or a crashed replica's disk may still restore the write. */
  private mayComeBack(
    write: OperationRecord,
    watched: LiveRunState,
    propagation: Propagation,
  ): boolean {
    if (propagation.carriersOf(write.id).some(({ status }) => status === 'flying')) return true;
    return this.slotsOf(write).some((slot) => {
      const { state, protocol } = watched.replicas[slot]!;
      // Search from the end: the hint for a possibly lost write is usually among the newest.
      return (
        !state || protocol.hintsFor(state).findLast((hint) => hint.version.value.id === write.id)
      );
    });
  }

  private describe(
    write: OperationRecord,
    now: Micros,
    replaced: readonly VersionId[],
    holders: readonly VersionId[],
    watched: LiveRunState,
    causes: ViolationCauseTracker,
  ): LostWrite {
    // Name the version that replaced the lost write: one with a later timestamp, or else the newest one stored.
    const newest = holders.reduce((a, b) => (this.stamps.beats(b, a) ? b : a));
    const replacedBy = replaced[0] ?? newest;
    return {
      version: write.id,
      key: write.op.key,
      data: write.data ?? null,
      replacedBy,
      at: now,
      cause: causeOfLoss(write, {
        winner: watched.history.operation(replacedBy),
        byStamp: replaced.length > 0,
        hasStamp: this.stamps.get(write.id) !== undefined,
        switchedAt: this.switches.get(write.service)?.at ?? 0,
        slots: this.slotsOf(write),
        crashedState: this.crashedState,
        causes,
      }),
      ...(this.afterLateHint.get(write.id) && { afterLateHint: true }),
    };
  }
}
