/**
 * Keeps the count of lost writes correct when a service switches between a replicated log (Raft)
 * and versioned values (Dynamo).
 *
 * To count lost writes, we need to know which version each write was built on. A log does not
 * record this, so this module derives it from the order of the log's entries. When a service stops
 * using a log, the replicas' logs are read in full. When a service starts using a log, each write
 * is processed as it is applied.
 */
import type { OperationRecord } from '../../history/history.ts';
import type { History } from '../../history/recorder.ts';
import type { ReplicaView } from '../../kernel/ports.ts';
import type { AgreementMethod, Key, Micros, OperationId, VersionId } from '../../model.ts';
import type { LostWrite } from '../measures.ts';
import type { VersionTimestamps } from '../stamps.ts';
import { versionLookupFor } from '../world.ts';
import type { LiveRunState, IndexedScenario } from '../world.ts';
import type { ReplicaHoldings } from './holdings.ts';
import { replicasInCurrentMode, findRolledBackWrites } from './rollbacks.ts';

type Service = IndexedScenario['services'][number];

/** The operations in each replica's log, in order. */
type Logs = readonly (readonly OperationId[])[];

/** A change of one key on one replica, from the version `before` to `version`. */
interface Change {
  readonly replica: ReplicaView;
  readonly key: Key;
  readonly before: VersionId | undefined;
  readonly version: VersionId;
  /** True if no replica held `version` earlier. */
  readonly isNew: boolean;
  /** True in the replica's first step after it switched away from its log. */
  readonly leftLog: boolean;
}

export class ModeSwitches {
  /**
   * The confirmed writes that were already missing from every replica's log at the time of a
   * switch.
   */
  rolledBackEarlier: readonly LostWrite[] = [];
  private latest: ReadonlyMap<string, { readonly at: Micros; readonly agreesBy: AgreementMethod }> =
    new Map();
  /**
   * The replicas' logs from just before a switch. Replicas discard their logs when they switch, so
   * `before()` saves them here for `after()` to read.
   */
  private logs: Logs = [];
  /** For each replica, true if it used a log at its last step. */
  private hadLog: boolean[] = [];

  clone(): ModeSwitches {
    const copy = new ModeSwitches();
    copy.rolledBackEarlier = this.rolledBackEarlier;
    copy.latest = this.latest;
    copy.hadLog = this.hadLog.slice();
    return copy;
  }

  get hasAny(): boolean {
    return this.latest.size > 0;
  }

  /** Returns the time at which the service last switched its mode, or 0 if it never has. */
  timeOf(service: string): Micros {
    return this.latest.get(service)?.at ?? 0;
  }

  /**
   * Returns true if the write's service switched to a log before the write began, and still uses
   * that log.
   */
  wentThroughLog({ service, invokedAt }: OperationRecord): boolean {
    const last = this.latest.get(service);
    return last?.agreesBy === 'log' && invokedAt >= last.at;
  }

  /**
   * Saves the replicas' logs, and records the writes that are already missing from all of them.
   * Call it before a switch, while the replicas still have their logs.
   */
  before(service: Service, watched: LiveRunState): void {
    const gone = findRolledBackWrites(service, watched, this.timeOf(service.name), (all) => all);
    this.rolledBackEarlier = [...this.rolledBackEarlier, ...gone];
    this.logs = logsOf(replicasInCurrentMode(service, watched));
  }

  /**
   * Adds the writes in the saved logs to the ancestry, and starts tracking the service if it was
   * not tracked yet. Call it after the replicas have converted their state.
   *
   * In the result, `lastWrites` lists each log's last write to each key. `wasFollowed` is true if
   * the service was already tracked.
   */
  after(
    at: Micros,
    { name, slots, agreesBy }: Service,
    { history, replicas: all }: LiveRunState,
    holdings: ReplicaHoldings,
    stamps: VersionTimestamps,
  ): { lastWrites: ReadonlySet<VersionId>; wasFollowed: boolean } {
    this.latest = new Map([...this.latest, [name, { at, agreesBy }]]);
    stamps.beginAnew();
    const { writes, lastWrites } = learnLogs(holdings, history, this.logs);
    this.logs = [];
    if (holdings.slotsOf({ service: name }).length > 0) return { lastWrites, wasFollowed: true };
    holdings.follow(name, slots);
    const replicas = slots.map((slot) => all[slot]!);
    for (const version of writes) holdings.ancestry.recordAppearance(version);
    learnStamps(stamps, replicas);
    for (const replica of replicas.filter(({ up }) => !up))
      holdings.crashed.crashed(replica.slot, versionsOnDisk(replica, history));
    return { lastWrites, wasFollowed: false };
  }

  /**
   * Returns true if this is the replica's first step since it switched away from its log. It must
   * be called at every step of the replica.
   */
  hasLeftLog({ slot, protocol }: ReplicaView): boolean {
    const hadLog = this.hadLog[slot] === true;
    this.hadLog[slot] = protocol.agreesBy === 'log';
    return hadLog && !this.hadLog[slot];
  }

  /**
   * Records the parents of a newly stored version that can be learned only from the replica's
   * state. One is the version that the write read. In a replicated log, another is the previous
   * write of the same key.
   */
  learnParents(
    change: Change,
    service: string,
    { ancestry, attempts }: ReplicaHoldings,
    history: History,
  ): void {
    const { replica, key, before, version } = change;
    // In a replicated log, a write is built on the previous write of its key, even if it did not
    // read that write. So record the previous write as a parent of `version`.
    if (change.isNew && replica.protocol.agreesBy === 'log' && before !== undefined) {
      const held = attempts.operationOf(before);
      const base = baseInLog(replica, key, held, this.timeOf(service), history);
      // `base` and `held` differ if another replica's write won when the replicas' data was merged
      // at the mode switch. If that write was retried, we do not know which of its attempts won.
      // Assume the last one, which usually has the latest timestamp.
      ancestry.addParent(version, base === held ? before : attempts.of(base).at(-1)!);
    }
    // Ask the replica which version the write had read. The clients' history is no substitute,
    // because it records that version only if the write got an answer.
    const read = versionLookupFor(replica)(key)?.seen;
    if (!read) return;
    const seen = attempts.find(read);
    ancestry.addParent(version, seen);
    // `seen`, the version that the write read, may be missing from the ancestry. A replica that
    // stops using a log applies all its remaining entries in one step, and a version that exists
    // only within a step is never recorded. In that case, give `seen` the parent `before`, the
    // version that the replica held earlier.
    if (change.leftLog && before !== undefined && !ancestry.hasAppeared(seen))
      ancestry.addParent(seen, before);
  }
}

/**
 * Returns the operations in a replica's log, in order. A retried operation is listed only at its
 * first position, because only there does it take effect.
 */
const operationsOf = (replica: ReplicaView): OperationId[] => [
  ...new Set(replica.protocol.branches?.operations(replica, 0)),
];

/**
 * Returns the replicas' logs in order of precedence. The order matters because a retry can put one
 * operation at different positions in two logs. The log that comes first in this list then decides
 * the position.
 *
 * Longer logs come first. The logs of crashed replicas come last, because their disks may still
 * have entries that a later leader overwrote.
 */
const logsOf = (replicas: readonly ReplicaView[]): Logs =>
  [replicas.filter(({ up }) => up), replicas.filter(({ up }) => !up)].flatMap((group) =>
    group.map(operationsOf).toSorted((a, b) => b.length - a.length),
  );

/**
 * Adds the writes in the logs to the ancestry. Each write descends from the version that it read.
 * If it read none, it descends from the log's previous write to the same key. In the returned
 * `writes`, parents come before their children.
 */
function learnLogs({ ancestry, attempts }: ReplicaHoldings, history: History, logs: Logs) {
  const writes = new Set<VersionId>();
  const lastWrites = new Set<VersionId>();
  for (const log of logs) {
    const latest = new Map<Key, VersionId>();
    for (const id of log) {
      const { op, outcome, seen } = history.operation(id) ?? {};
      if (!op || op.f === 'read' || outcome === 'declined' || outcome === 'failed') continue;
      const before = latest.get(op.key);
      latest.set(op.key, id);
      if (writes.has(id)) continue;
      writes.add(id);
      const parent = seen ? attempts.find(seen) : before;
      if (parent === undefined) continue;
      if (op.f === 'write') ancestry.addParent(id, parent);
      else ancestry.setBase(id, parent);
    }
    for (const id of latest.values()) lastWrites.add(id);
  }
  return { writes, lastWrites };
}

/**
 * Records the timestamps of the versions that the replicas hold. A replica that was paused during
 * the switch is skipped. It has not converted its timestamps yet, so they cannot be compared with
 * those of the other replicas.
 */
function learnStamps(stamps: VersionTimestamps, replicas: readonly ReplicaView[]): void {
  for (const { state, protocol, outdated } of replicas) {
    if (!state || outdated) continue;
    for (const { value, stamp } of protocol.versions(state)) stamps.set(value.id, stamp);
  }
}

/**
 * Returns the version on which a Raft replica's next version of `key` is built. That is normally
 * `held`, the version that the replica held.
 *
 * But `held` may date from before the switch to Raft. At the switch, the data of all replicas was
 * merged, and another replica's version may have beaten `held`. The log builds on the winner of
 * that merge, so the winner is returned.
 */
function baseInLog(
  { protocol, state }: ReplicaView,
  key: Key,
  held: VersionId,
  switchedAt: Micros,
  history: History,
): VersionId {
  if ((history.operation(held)?.invokedAt ?? 0) >= switchedAt) return held;
  return protocol.inherited?.(state!, key) ?? held;
}

/** Returns the last acknowledged write of each key on a crashed Raft replica's disk. */
function versionsOnDisk(replica: ReplicaView, history: History): Map<Key, VersionId> {
  const versions = new Map<Key, VersionId>();
  for (const id of operationsOf(replica)) {
    const write = history.operation(id);
    if (write?.outcome === 'ok' && write.op.f !== 'read') versions.set(write.op.key, id);
  }
  return versions;
}
