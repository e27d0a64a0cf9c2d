/**
 * What a mode switch adds to the count of lost writes. A log orders its writes without naming what each replaced, so
 * their ancestry is read from the logs: all at once at the switch, and step by step after a switch back to a log.
 */
import type { OperationRecord } from '../../history/history.ts';
import type { History } from '../../history/recorder.ts';
import type { ReplicaView } from '../../kernel/ports.ts';
import type { AgreesBy, Key, Micros, OperationId, VersionId } from '../../model.ts';
import type { LostWrite } from '../measures.ts';
import type { Stamps } from '../stamps.ts';
import { versionsOn } from '../world.ts';
import type { LiveRunState, World } from '../world.ts';
import type { Holdings } from './holdings.ts';
import { replicasOf, rolledBack } from './rollbacks.ts';

type Service = World['services'][number];

/** The operations in each replica's log, in order. */
type Logs = readonly (readonly OperationId[])[];

/** A replica's change of one key from the version `before` to `version`. */
interface Change {
  readonly replica: ReplicaView;
  readonly key: Key;
  readonly before: VersionId | undefined;
  readonly version: VersionId;
  /** True if no replica held `version` earlier. */
  readonly isNew: boolean;
  /** True in the replica's first step after it gave up its log. */
  readonly leftLog: boolean;
}

export class ModeSwitches {
  /** Confirmed writes that were already missing from every replica's log at a switch. */
  rolledBackEarlier: readonly LostWrite[] = [];
  private latest: ReadonlyMap<string, { readonly at: Micros; readonly agreesBy: AgreesBy }> =
    new Map();
  /** Passed from `before` to `after`, when the replicas have given up their logs. */
  private logs: Logs = [];
  /** By replica: true if it had a log at its last step. */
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

  /** When the service last switched its mode, or 0. */
  timeOf(service: string): Micros {
    return this.latest.get(service)?.at ?? 0;
  }

  /** True if the write's service switched to a log before the write, and still has it. */
  wentThroughLog({ service, invokedAt }: OperationRecord): boolean {
    const last = this.latest.get(service);
    return last?.agreesBy === 'log' && invokedAt >= last.at;
  }

  /** Call while the replicas still have their logs. */
  before(service: Service, watched: LiveRunState): void {
    const gone = rolledBack(service, watched, this.timeOf(service.name), (all) => all);
    this.rolledBackEarlier = [...this.rolledBackEarlier, ...gone];
    this.logs = logsOf(replicasOf(service, watched));
  }

  /** Call once the replicas have converted their state. `lastWrites` has each log's last write of each key. */
  after(
    at: Micros,
    { name, slots, agreesBy }: Service,
    { history, replicas: all }: LiveRunState,
    holdings: Holdings,
    stamps: Stamps,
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

  /** Call at each step of a replica. True for its first since it gave up its log. */
  hasLeftLog({ slot, protocol }: ReplicaView): boolean {
    const hadLog = this.hadLog[slot] === true;
    this.hadLog[slot] = protocol.agreesBy === 'log';
    return hadLog && !this.hadLog[slot];
  }

  /** Adds the parents of a stored version that only its replica knows. */
  learnParents(
    change: Change,
    service: string,
    { ancestry, attempts }: Holdings,
    history: History,
  ): void {
    const { replica, key, before, version } = change;
    // In a log, a write is built on the previous one, even if it did not read it.
    if (change.isNew && replica.protocol.agreesBy === 'log' && before !== undefined) {
      const held = attempts.operationOf(before);
      const base = baseInLog(replica, key, held, this.timeOf(service), history);
      // The merge's winner is known only by its operation. Of its attempts, the latest usually has the last timestamp.
      ancestry.addParent(version, base === held ? before : attempts.of(base).at(-1)!);
    }
    // The history lacks what an unanswered write had read.
    const read = versionsOn(replica)(key)?.seen;
    if (!read) return;
    const seen = attempts.find(read);
    ancestry.addParent(version, seen);
    // A replica applies the rest of its log as it gives it up, so `seen` may never have been held.
    if (change.leftLog && before !== undefined && !ancestry.hasAppeared(seen))
      ancestry.addParent(seen, before);
  }
}

/** A retried operation takes effect only where it first occurs. */
const operationsOf = (replica: ReplicaView): OperationId[] => [
  ...new Set(replica.protocol.branches?.operations(replica, 0)),
];

/**
 * A retry can put one operation at different places in two logs, and then the first log counts. Crashed replicas come
 * last, since a disk still has the entries that a later leader overwrote.
 */
const logsOf = (replicas: readonly ReplicaView[]): Logs =>
  [replicas.filter(({ up }) => up), replicas.filter(({ up }) => !up)].flatMap((group) =>
    group.map(operationsOf).toSorted((a, b) => b.length - a.length),
  );

/** Makes each write descend from the previous write of its key in the log. `writes` has the parents first. */
function learnLogs({ ancestry, attempts }: Holdings, history: History, logs: Logs) {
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

/** Skips a paused replica: it has yet to convert its timestamps, so they are not comparable with the others'. */
function learnStamps(stamps: Stamps, replicas: readonly ReplicaView[]): void {
  for (const { state, protocol, outdated } of replicas) {
    if (!state || outdated) continue;
    for (const { value, stamp } of protocol.versions(state)) stamps.set(value.id, stamp);
  }
}

/**
 * The version that a Raft replica's next one builds on. That is the one it held, unless that dates from before the
 * switch to Raft: then it is the winner of the merge.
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

/** The last acknowledged write of each key on a crashed Raft replica's disk. */
function versionsOnDisk(replica: ReplicaView, history: History): Map<Key, VersionId> {
  const versions = new Map<Key, VersionId>();
  for (const id of operationsOf(replica)) {
    const write = history.operation(id);
    if (write?.outcome === 'ok' && write.op.f !== 'read') versions.set(write.op.key, id);
  }
  return versions;
}
