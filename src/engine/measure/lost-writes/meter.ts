/**
 * Keeps the count of lost writes up to date as a run proceeds. A write is lost if it was confirmed
 * to its client, and no replica's value includes it any more; definition.ts has the details. The
 * meter works in four steps:
 * - After each step of a replica, `holdings` records which versions the replica stores.
 * - A confirmed write that no live replica includes is added to `suspects`, the writes that may be
 *   lost.
 * - `confirmLosses` checks the suspects, and moves those that are certainly lost to `losses`.
 * - A loss is retracted if a replica later stores an update that was built on the lost write.
 */
import { OperationMap } from '../../history/by-operation.ts';
import type { ReadonlyChunkedList } from '../../history/chunked-list.ts';
import type { OperationRecord } from '../../history/history.ts';
import type { History } from '../../history/recorder.ts';
import type { ReplicaView, Slot } from '../../kernel/ports.ts';
import { FIRST_SERVICE_CLIENT_ID, withItemAppended, clientOf } from '../../model.ts';
import type { AgreementMethod, HeldVersion, Key, Micros, Request, VersionId } from '../../model.ts';
import type { ViolationCauseTracker } from '../causes.ts';
import type { MissingWritesSummary, LostWrite } from '../measures.ts';
import type { PropagationTracker } from '../propagation.ts';
import { VersionTimestamps } from '../stamps.ts';
import { versionLookupFor } from '../world.ts';
import type { LiveRunState, IndexedScenario } from '../world.ts';
import { lostWriteAssertions } from './assertions.ts';
import { canBeLost, judgeWriteLoss } from './definition.ts';
import type { LossEvidence } from './definition.ts';
import { ReplicaHoldings } from './holdings.ts';
import { MissingWritesFinder } from './lacking.ts';
import type { CacheSnapshot } from './lacking.ts';
import { buildLostWrite } from './loss-cause.ts';
import { LostWriteList } from './loss-list.ts';
import { ModeSwitches } from './mode-switches.ts';
import { operationsOnLosingBranches, findRolledBackWrites } from './rollbacks.ts';
import { SuspectedLosses } from './suspects.ts';

const NONE: readonly VersionId[] = [];

export class LostWriteMeter {
  private readonly world: IndexedScenario;
  holdings: ReplicaHoldings;
  suspects = new SuspectedLosses();
  losses = new LostWriteList();
  /** Each version's timestamp when it first appeared on a Dynamo replica. */
  stamps = new VersionTimestamps();
  private switches = new ModeSwitches();
  /**
   * The lost writes that a late hint (hinted handoff) has put back on a replica. Such a write may
   * be the only stored version that includes its ancestors. So when it is overwritten a second
   * time, its ancestors must be checked for loss again.
   */
  private restored = new OperationMap<true>();
  /** For each write that has reached a coordinator, true if it has done so more than once. */
  private retried = new OperationMap<boolean>();
  /**
   * The finder that `lackedBy` uses, with its cache. It is created on first use. It is discarded
   * whenever reading a replicated log adds ancestors to old versions, because the cache is then out
   * of date.
   */
  private lacking: MissingWritesFinder | null = null;
  /**
   * If this meter is a clone, the cache entries that it inherited from the original. They prefill
   * the `lacking` finder.
   */
  private inheritedEntries: CacheSnapshot | null = null;

  constructor(world: IndexedScenario, holdings = new ReplicaHoldings(world)) {
    this.world = world;
    this.holdings = holdings;
  }

  clone(): LostWriteMeter {
    const copy = new LostWriteMeter(this.world, this.holdings.clone(this.world));
    copy.suspects = this.suspects.clone();
    copy.losses = this.losses.clone();
    copy.stamps = this.stamps.clone();
    copy.switches = this.switches.clone();
    copy.restored = this.restored.clone();
    copy.retried = this.retried.clone();
    copy.inheritedEntries = this.lacking?.snapshot() ?? this.inheritedEntries;
    return copy;
  }

  /**
   * Returns every write that is lost now: the writes in `losses`, and the writes that a forked log
   * has rolled back.
   */
  all(watched: LiveRunState): readonly LostWrite[] {
    const undone = this.world.services.flatMap((_, service) => this.rolledBack(service, watched));
    const { rolledBackEarlier } = this.switches;
    if (undone.length + rolledBackEarlier.length === 0) return this.losses.current;
    const all = [...this.losses.current, ...rolledBackEarlier, ...undone];
    return [...new Map(all.map((write) => [write.version, write])).values()];
  }

  /**
   * Returns the confirmed writes since the service's last mode switch that are missing from the
   * winning branch of its log.
   */
  rolledBack(index: number, watched: LiveRunState): readonly LostWrite[] {
    const service = this.world.services[index]!;
    return findRolledBackWrites(service, watched, this.switches.timeOf(service.name));
  }

  /**
   * Returns the writes that are at risk: confirmed writes that a live replica still holds, but that
   * would be erased if the replicas were reconciled. Pass the result of `all` as `lost`.
   */
  atRisk(watched: LiveRunState, lost: readonly LostWrite[]): VersionId[] {
    const undone = lost.filter(({ cause }) => cause === 'rollback').map(({ version }) => version);
    const forked = undone.length > 0 ? this.world.services : [];
    const held = new Set(forked.flatMap((service) => operationsOnLosingBranches(service, watched)));
    const outdated = this.world.services
      .flatMap(({ name, keys }) => keys.flatMap((key) => this.missingFromNewest(name, key)))
      .filter((version) => this.canBeLost(watched.history.operation(version)));
    return [...undone.filter((id) => held.has(id)), ...outdated];
  }

  /**
   * Returns a summary of the updates in `confirmed` that the value in `answer` does not include.
   * Returns null if there are none. It also returns null for a service that has always used a
   * replicated log, because the meter does not track such services.
   */
  lackedBy(
    answer: OperationRecord,
    confirmed: ReadonlyChunkedList<OperationRecord>,
    history: History,
  ): MissingWritesSummary | null {
    if (this.holdings.slotsOf(answer).length === 0) return null;
    this.lacking ??= new MissingWritesFinder(
      this.holdings,
      this.losses,
      this.switches,
      this.inheritedEntries,
    );
    return this.lacking.of(answer, confirmed, history);
  }

  private dropLackingCache(): void {
    this.lacking = null;
    this.inheritedEntries = null;
  }

  canBeLost(write: OperationRecord | undefined): boolean {
    return write !== undefined && canBeLost(write, this.world, this.switches);
  }

  /**
   * Handles the start of an operation. A blind write (a write that reads nothing) counts as built
   * on every version of its key that its client has seen.
   */
  onOperationStart(record: OperationRecord): void {
    this.losses.onInvoked(record);
    if (record.op.f !== 'write' || this.holdings.slotsOf(record).length === 0) return;
    this.holdings.ancestry.beginWrite(record.id, record.client, record.op.key);
  }

  /**
   * Records that a coordinator is about to handle a write. A blind write is meant to overwrite the
   * versions that `replicas` hold, so it counts as built on those versions.
   */
  onCoordinating({ id, op }: Request, replicas: readonly ReplicaView[]): void {
    const { ancestry, attempts } = this.holdings;
    this.losses.onCoordinated(id, op.key);
    if (op.f === 'write') {
      for (const view of replicas)
        ancestry.addParent(id, attempts.find(view.protocol.held(view.state!, op.key)));
    }
    const hasAppeared = ancestry.hasAppeared(id);
    this.retried.set(id, hasAppeared || this.retried.get(id) !== undefined);
    if (hasAppeared) this.suspects.recheckKey(op.key);
  }

  /**
   * Handles the end of an operation, and records what its client has now seen. A write may already
   * be lost by the time it is confirmed. So a confirmed write that no replica includes is added to
   * the suspects here.
   */
  onOperationEnd(record: OperationRecord): void {
    const { holdings } = this;
    this.losses.onEnded(record.id);
    if (holdings.slotsOf(record).length === 0) return;
    if (this.world.overwrites) holdings.ancestry.recordAnswer(record, holdings.attempts);
    if (this.canBeLost(record) && !holdings.include(record))
      this.suspects.add(record.id, record.op.key);
  }

  beforeModeSwitch(service: number, watched: LiveRunState): void {
    this.switches.before(this.world.services[service]!, watched);
  }

  afterModeSwitch(
    now: Micros,
    index: number,
    agreesBy: AgreementMethod,
    watched: LiveRunState,
  ): void {
    this.dropLackingCache();
    const service = { ...this.world.services[index]!, agreesBy };
    const { holdings, stamps, switches } = this;
    const { lastWrites, wasFollowed } = switches.after(now, service, watched, holdings, stamps);
    if (!wasFollowed) {
      // The service is tracked only from now on, so catch up on what its clients have seen and what
      // its replicas hold.
      for (const record of this.world.overwrites ? watched.history.records : [])
        if (record.service === service.name)
          holdings.ancestry.recordAnswer(record, holdings.attempts);
      for (const slot of service.slots) this.afterReplicaStep(slot, watched, null);
    }
    // Check whether the last writes in the old log are now lost. With a replicated log, every
    // replica held every key, but from now on only a key's owners hold it. If the owners' logs
    // lacked a write, no replica has it any more.
    for (const version of lastWrites) this.suspectWithAncestors(version, watched.history);
  }

  onCrash(slot: Slot, history: History): void {
    for (const [key, version] of this.holdings.crash(slot)) {
      this.suspectWithAncestors(version, history);
      this.suspects.recheckKey(key);
    }
  }

  /**
   * Handles the restart of a replica. All suspects are checked again, because it is now known what
   * survived on the replica's disk.
   */
  onRestart(slot: Slot, watched: LiveRunState): void {
    const { holdings } = this;
    // A service that has only ever used a replicated log is not tracked, so skip it. Tracking
    // starts at its first switch of replication mode, which reads all versions from the log in
    // order. A version recorded before that would have no ancestors.
    const { name } = this.world.services[watched.replicas[slot]!.service]!;
    if (holdings.slotsOf({ service: name }).length === 0) return;
    this.afterReplicaStep(slot, watched, null);
    holdings.crashed.recordLossesOnRestart(slot, holdings.on(slot), holdings.ancestry);
    this.suspects.recheckAll();
  }

  /**
   * Schedules another loss check for each of `versions` that is suspected of being lost. Call it
   * when a message or a hint that carried these versions (a "carrier") no longer exists.
   */
  onCarrierGone(versions: readonly VersionId[], history: History): void {
    if (this.suspects.isEmpty) return;
    for (let i = 0; i < versions.length; i++) {
      const version = versions[i]!;
      const key = history.operation(version)?.op.key;
      if (key !== undefined && this.suspects.has(version, key)) this.suspects.recheck(version);
    }
  }

  /**
   * Records the versions that a replica stores after it has handled an input. It looks at the
   * `changed` keys, or at all keys if `changed` is null. Returns the versions that no replica held
   * before.
   */
  afterReplicaStep(
    slot: Slot,
    watched: LiveRunState,
    changed: readonly Key[] | null,
  ): readonly VersionId[] {
    const replica = watched.replicas[slot];
    if (!replica?.state) return NONE;
    const { protocol, state } = replica;
    const { name, keys, slots } = this.world.services[replica.service]!;
    const { ancestry } = this.holdings;
    const { history } = watched;
    const held = this.holdings.on(slot);
    const keysToCheck = changed ?? keys;
    const leftLog = this.switches.hasLeftLog(replica);
    if (leftLog) this.dropLackingCache();
    let newVersions = NONE;
    protocol.created?.(state).forEach((created) => {
      const version = this.attemptOf(created);
      if (ancestry.recordAppearance(version) && version === created.value.id)
        newVersions = withItemAppended(newVersions, version);
      this.recordNewVersion(created, version);
    });
    for (let i = 0; i < keysToCheck.length; i++) {
      const key = keysToCheck[i]!;
      const value = protocol.held(state, key);
      const { id } = value;
      const version = this.retried.get(id)
        ? this.attemptOf(versionLookupFor(replica)(key) ?? { value })
        : id;
      const before = held.get(key);
      // Drop a key that this replica does not own, if the replica has just stopped using a
      // replicated log (`leftLog`). With the log, every replica held every key, but now only the
      // owners do.
      if (leftLog && before !== undefined && !protocol.responsible(state, key)) {
        held.delete(key);
        this.suspectWithAncestors(before, history);
        this.suspects.recheckKey(key);
      }
      // Skip a key that is unchanged or that the replica does not own. Also skip a write by another
      // service, because it goes through Raft and so cannot be lost.
      if (
        version === before ||
        clientOf(version) >= FIRST_SERVICE_CLIENT_ID ||
        !protocol.responsible(state, key)
      )
        continue;
      const isNew = ancestry.recordAppearance(version);
      if (isNew) {
        if (version === id) newVersions = withItemAppended(newVersions, version);
        this.recordNewVersion(versionLookupFor(replica)(key), version);
      }
      if (this.switches.hasAny) {
        const change = { replica, key, before, version, isNew, leftLog };
        this.switches.learnParents(change, name, this.holdings, history);
      }
      // Call `retractLossesBehind` before `held.set`. It stops at the first ancestor that a replica
      // already includes, and after `held.set` that would be true of every ancestor of `version`.
      this.retractLossesBehind(version, history);
      held.set(key, version);
      if (before !== undefined && !ancestry.isAncestor(before, version))
        this.suspectWithAncestors(before, history);
      this.reviewSuspects(version, key, slots);
      lostWriteAssertions.active?.stored(this, history, version, before);
    }
    return newVersions;
  }

  /**
   * Records that a fallback replica has stored the version `id` as a hint. Returns true if no
   * replica held that version before.
   */
  recordHint(slot: Slot, id: VersionId, { replicas }: LiveRunState): boolean {
    const { state, protocol } = replicas[slot]!;
    const { ancestry } = this.holdings;
    if (!state || (ancestry.hasAppeared(id) && !this.retried.get(id))) return false;
    const hinted = protocol
      .hintsFor(state)
      .findLast((hint) => hint.version.value.id === id)?.version;
    const version = hinted ? this.attemptOf(hinted) : id;
    if (!ancestry.recordAppearance(version)) return false;
    this.recordNewVersion(hinted, version);
    return version === id;
  }

  /**
   * Checks the suspects that are marked for a check, and records those that are lost. Call it after
   * any event that could change whether a write is lost.
   */
  confirmLosses(
    now: Micros,
    watched: LiveRunState,
    propagation: PropagationTracker,
    causes: ViolationCauseTracker,
  ): void {
    if (this.suspects.isAnyDue) {
      const evidence = { holdings: this.holdings, stamps: this.stamps, propagation, watched };
      for (const version of this.suspects.takeDue())
        this.settle(watched.history.operation(version)!, now, evidence, causes);
    }
    this.losses.report();
  }

  private settle(
    write: OperationRecord,
    now: Micros,
    evidence: LossEvidence,
    causes: ViolationCauseTracker,
  ): void {
    const verdict = judgeWriteLoss(write, evidence);
    if (verdict === 'undecided') return;
    this.suspects.remove(write.id, write.op.key);
    if (verdict === 'kept') return;
    lostWriteAssertions.active?.losing(this, evidence.watched, write);
    const loss = buildLostWrite(write, now, evidence, this.switches.timeOf(write.service), causes);
    this.losses.add(loss);
  }

  /**
   * Returns the id under which the ancestry graph knows a stored value. A retry that read a
   * different version than the earlier attempts gets a new id.
   */
  private attemptOf({
    value,
    seen,
    merged,
  }: Pick<HeldVersion, 'value' | 'seen' | 'merged'>): VersionId {
    const { ancestry, attempts } = this.holdings;
    const { id } = value;
    if (!seen || merged || !this.retried.get(id) || ancestry.baseOf(id) === undefined)
      return attempts.find(value);
    const base = attempts.find(seen);
    return attempts.of(id).find((attempt) => ancestry.baseOf(attempt) === base) ?? attempts.add(id);
  }

  private recordNewVersion(stored: HeldVersion | undefined, version: VersionId): void {
    const { ancestry, attempts } = this.holdings;
    if (!stored || !attempts.of(stored.value.id).includes(version)) return;
    this.stamps.set(version, stored.stamp);
    if (!stored.seen) return;
    attempts.recordValue(version, stored.value);
    ancestry.setBase(version, attempts.find(stored.seen));
    this.losses.onWritten(stored.value.id);
  }

  /**
   * Adds `version` and its ancestors to the suspects, unless a replica still includes them. Call it
   * when a replica no longer holds `version`.
   */
  private suspectWithAncestors(version: VersionId, history: History): void {
    const { holdings, suspects } = this;
    const seen = new Set<VersionId>();
    const ahead = [version];
    let wasRestored = false;
    for (let v = ahead.pop(); v !== undefined; v = ahead.pop()) {
      const id = holdings.attempts.operationOf(v);
      const write = history.operation(id);
      const isLost = this.losses.has(id);
      if (this.restored.get(id)) wasRestored = true;
      // Do not search past a write that is already lost, because its ancestors were checked when it
      // was lost. The exception is a lost write that a late hint has since put back on a replica
      // (`restored`).
      if (seen.has(v) || !write || (isLost && !wasRestored) || holdings.includeAttempt(write, v))
        continue;
      seen.add(v);
      if (!isLost && this.canBeLost(write)) suspects.add(id, write.op.key);
      ahead.push(...holdings.ancestry.parentsOf(v));
    }
  }

  /**
   * Retracts the loss of each write that `version` was built on. The search goes back along the
   * chain of versions, and stops at a write that some replica already includes.
   */
  private retractLossesBehind(version: VersionId, history: History): void {
    const { holdings, losses } = this;
    const { ancestry, attempts } = holdings;
    // If `version` is itself a lost write, a late hint has put it back on a replica. Add it to
    // `restored`, but keep it listed as lost, because the write with the later timestamp will
    // overwrite it again. A retried update is the exception: `version` may be a different attempt,
    // with a timestamp of its own that may win.
    if (
      losses.has(version) &&
      !(this.retried.get(version) && ancestry.baseOf(version) !== undefined)
    )
      return this.restored.set(version, true);
    if (!losses.hasEverHadLoss) return;
    // Remember the visited versions. An update that is retried after the service switches
    // replication mode can create a cycle in the ancestry.
    const seen = new Set<VersionId>();
    for (let v: VersionId | undefined = version; v && !seen.has(v); v = ancestry.baseOf(v)) {
      const id = attempts.operationOf(v);
      const write = history.operation(id);
      if (losses.has(id)) losses.retract(id);
      else if (v !== version && (!write || holdings.includeAttempt(write, v))) return;
      seen.add(v);
    }
  }

  /**
   * Updates the suspects after a replica has stored `version`. The ancestors of `version` are no
   * longer suspects, because the replica now includes them. A suspect may now be lost if every
   * replica holds a version with a later timestamp. Such a suspect is marked for another check.
   */
  private reviewSuspects(version: VersionId, key: Key, slots: readonly Slot[]): void {
    const suspects = this.suspects.of(key);
    if (!suspects) return;
    const held = this.holdings.heldVersions(slots, key);
    const isFirstCopy = held.indexOf(version) === held.lastIndexOf(version);
    if (isFirstCopy) {
      for (const ancestor of this.holdings.ancestry.ancestorsAmong(suspects, version))
        this.suspects.remove(ancestor, key);
    }
    const oldest = held.reduce((a, b) => (this.stamps.beats(a, b) ? b : a));
    for (const suspect of suspects)
      if (this.stamps.beats(oldest, suspect)) this.suspects.recheck(suspect);
  }

  /**
   * Returns the writes that some live replica includes, but that are missing from the version with
   * the latest timestamp.
   */
  private missingFromNewest(service: string, key: Key): readonly VersionId[] {
    const { holdings } = this;
    const held = holdings.heldVersions(holdings.slotsOf({ service }), key);
    if (held.every((version) => version === held[0]) || this.world.merges?.(service, key))
      return NONE;
    const newest = this.stamps.newestOf(held);
    const { ancestry, attempts } = holdings;
    const missing = new Set(
      ancestry.missingFrom(newest, held).map((version) => attempts.operationOf(version)),
    );
    const isKept = (all: readonly VersionId[]) =>
      all.length > 1 && all.some((attempt) => ancestry.isAncestor(attempt, newest));
    return [...missing].filter((id) => !isKept(attempts.of(id)));
  }
}
