/**
 * A simulation observer that records what the replicas themselves forget about their writes: the
 * log entries that were replaced, the versions that were overwritten, and which replicas
 * acknowledged each write. It compares each replica's log or values before and after every step.
 * The UI uses this record to draw the replicas' logs.
 */
import { ChunkedList } from '../history/chunked-list.ts';
import type { CloneableObserver, ReplicaView, Slot } from '../kernel/ports.ts';
import { branchRankOf } from '../measure/branches.ts';
import { versionLookupFor } from '../measure/world.ts';
import type { IndexedScenario } from '../measure/world.ts';
import { FIRST_SERVICE_CLIENT_ID, INITIAL_VERSION_ID, clientOf } from '../model.ts';
import type {
  ReplicaInput,
  Key,
  LogEntry,
  Micros,
  ProtocolInfo,
  ProtocolTypes,
  ReplicaLog,
  VersionId,
} from '../model.ts';
import type { DynamoNote } from '../protocol/dynamo/notes.ts';
import type { RaftNote } from '../protocol/raft/messages.ts';
import { VersionTable } from './version-table.ts';

/**
 * Marks the point in a service's sequence of writes at which a fault began, a fault was repaired or
 * the protocol changed.
 */
export interface FaultMark {
  readonly kind: 'cut' | 'repair' | 'crash' | 'restart' | 'switch';
  readonly at: Micros;
  /**
   * The first log index that was uncommitted at that time. For a service without a log, it is the
   * position of the next version.
   */
  readonly position: number;
  /**
   * Each replica's log at the time of the mark. Only the latest `MAX_MARKS` marks keep their logs.
   * For older marks the list is empty.
   */
  readonly logs: readonly ReplicaLog[];
}

/** How many of the latest marks (faults, repairs and protocol changes) are drawn. */
const MAX_MARKS = 8;

/** Log entries that one replica removed in one step. */
interface Truncation {
  readonly at: Micros;
  readonly slot: Slot;
  readonly from: number;
  readonly entries: readonly LogEntry[];
}

/** The record of one service's writes since the service last changed its protocol. */
interface ServiceWrites {
  readonly marks: ChunkedList<FaultMark>;
  readonly truncations: ChunkedList<Truncation>;
  readonly versions: VersionTable;
}

interface ReplicaWrites {
  /** The replica's latest log. It is kept while the replica is down. */
  log: ReplicaLog;
  branch: number;
  /** The highest log index that the replica committed as a leader. */
  committed: number;
  readonly latest: Map<Key, VersionId>;
}

const NO_LOG: ReplicaLog = { entries: [], first: 0, length: 0 };

const isOfClient = (id: VersionId): boolean => clientOf(id) < FIRST_SERVICE_CLIENT_ID;

const newService = (): ServiceWrites => ({
  marks: new ChunkedList(),
  truncations: new ChunkedList(),
  versions: new VersionTable(),
});

const newReplica = (): ReplicaWrites => ({
  log: NO_LOG,
  branch: 0,
  committed: 0,
  latest: new Map(),
});

export class WriteRecorder implements CloneableObserver {
  private readonly world: IndexedScenario;
  private views: readonly ReplicaView[] = [];
  private readonly services: ServiceWrites[];
  private readonly replicas: ReplicaWrites[];

  constructor(world: IndexedScenario, from?: WriteRecorder) {
    this.world = world;
    this.services =
      from?.services.map(({ marks, truncations, versions }) => ({
        marks: marks.clone(),
        truncations: truncations.clone(),
        versions: versions.clone(),
      })) ?? world.services.map(newService);
    this.replicas =
      from?.replicas.map((replica) => ({
        ...replica,
        latest: new Map(replica.latest),
      })) ?? world.slots.map(newReplica);
  }

  clone(): WriteRecorder {
    return new WriteRecorder(this.world, this);
  }

  /**
   * Returns true if the service is fully recorded, and false if it has too many replicas for that.
   */
  covers(service: number): boolean {
    return this.world.services[service]!.slots.length <= VersionTable.MAX_REPLICAS;
  }

  /**
   * Connects the recorder to its simulation's replicas. Call this at the start and on every clone.
   */
  attach(views: readonly ReplicaView[]): void {
    this.views = views;
  }

  ofService(service: number): ServiceWrites {
    return this.services[service]!;
  }

  /** Returns the latest marks, oldest first. Only these marks still have their logs. */
  latestMarks(service: number): FaultMark[] {
    const { marks } = this.services[service]!;
    const length = Math.min(marks.length, MAX_MARKS);
    return Array.from({ length }, (_, offset) => marks.at(marks.length - length + offset)!);
  }

  ofReplica(slot: Slot): Readonly<ReplicaWrites> {
    return this.replicas[slot]!;
  }

  stepped(now: Micros, slot: Slot, input: ReplicaInput<ProtocolTypes>): void {
    const view = this.views[slot];
    if (!view?.state) return;
    const { protocol, state } = view;
    const log = protocol.log?.(state);
    if (log) this.compareLog(now, view, log);
    // Update `committed` for a user-written protocol, which reports no commit events, by reading
    // its commit index directly. Keep the highest index seen, because the protocol's index may fall
    // at a restart.
    if (log && protocol.agreesBy !== 'log') {
      const replica = this.replicas[slot]!;
      replica.committed = Math.max(replica.committed, protocol.facts(state).commitIndex);
    }
    if (log) return;
    if (protocol.agreesBy !== 'versions' || view.id >= VersionTable.MAX_REPLICAS) return;
    const changed = input.kind === 'started' ? undefined : protocol.changed?.(state);
    const keys = changed ?? this.world.services[view.service]!.keys;
    for (let i = 0; i < keys.length; i++) this.compareVersion(now, view, keys[i]!);
  }

  noted(now: Micros, slot: Slot, any: { readonly kind: string }): void {
    const note = any as RaftNote | DynamoNote;
    const { versions } = this.services[this.world.slots[slot]!.service]!;
    if (note.kind === 'committed') this.replicas[slot]!.committed = note.index;
    else if (note.kind === 'acknowledged' || note.kind === 'paxos-chosen')
      versions.acknowledge(note.operation, note.by);
    // Add a version to the table as soon as its coordinator starts the write. Waiting until a
    // replica stores it could miss it, because a replica that holds a newer version acknowledges
    // the write without storing it.
    else if (note.kind === 'coordinated' && note.phase === 'write' && isOfClient(note.operation))
      versions.add(note.operation, now);
  }

  cutChanged(now: Micros, _fibre: number, isCut: boolean): void {
    for (const service of this.services.keys()) this.mark(now, service, isCut ? 'cut' : 'repair');
  }

  pairChanged(now: Micros, _fault: unknown, _pair: unknown, isOn: boolean): void {
    this.cutChanged(now, -1, isOn);
  }

  crashed(now: Micros, slot: Slot): void {
    this.mark(now, this.world.slots[slot]!.service, 'crash');
  }

  restarted(now: Micros, slot: Slot): void {
    this.mark(now, this.world.slots[slot]!.service, 'restart');
  }

  switching(service: number): void {
    this.services[service] = newService();
    for (const slot of this.world.services[service]!.slots) this.replicas[slot] = newReplica();
  }

  switched(now: Micros, service: number, protocol: ProtocolInfo | null): void {
    if (!protocol) return;
    this.services[service]!.marks.push({ kind: 'switch', at: now, position: 0, logs: [] });
  }

  private mark(at: Micros, service: number, kind: FaultMark['kind']): void {
    const { marks, versions } = this.services[service]!;
    const own = this.world.services[service]!.slots.map((slot) => this.replicas[slot]!);
    const logs = own.map(({ log }) => log);
    const position = logs.some((log) => log !== NO_LOG)
      ? 1 + Math.max(...own.map(({ committed }) => committed))
      : versions.mark();
    const last = marks.at(marks.length - 1);
    const isRepeat = last?.kind === kind && last.position === position;
    if (isRepeat && logs.every((log, replica) => log === last.logs[replica])) return;
    marks.push({ kind, at, position, logs });
    const old = marks.length - 1 - MAX_MARKS;
    if (old >= 0) marks.set(old, { ...marks.at(old)!, logs: [] });
  }

  private compareLog(at: Micros, view: ReplicaView, log: ReplicaLog): void {
    const replica = this.replicas[view.slot]!;
    const old = replica.log;
    if (old.length === log.length && old.entries === log.entries) return;
    const { entries, first, length } = log;
    replica.log = { entries, first, length };
    if (old.entries === entries && old.length < length) return;
    // Prepare for `isGone` below, which decides whether the replica has dropped an entry of its old
    // log. Normally it compares the terms at that index in the old and new logs. But a forced
    // failover starts a new log history (a "branch") and replaces the log with a snapshot, which
    // lists only operation ids. So after a change of branch, `isGone` instead looks for the entry's
    // operation in `retained`, the operations that the replica still has.
    const branch = branchRankOf(view);
    const retained =
      branch !== replica.branch && new Set(view.protocol.branches!.operations(view, 0));
    replica.branch = branch;
    const isGone = (index: number): boolean => {
      const { term, request } = old.entries[index - old.first]!;
      if (retained) return request ? !retained.has(request.id) : index >= first;
      return index >= length || (index >= first && entries[index - first]!.term !== term);
    };
    let from = old.length;
    while (from > old.first && isGone(from - 1)) from--;
    if (from === old.length) return;
    replica.committed = Math.min(replica.committed, from - 1);
    this.services[view.service]!.truncations.push({
      at,
      slot: view.slot,
      from,
      entries: old.entries.slice(from - old.first, old.length - old.first),
    });
  }

  private compareVersion(now: Micros, view: ReplicaView, key: Key): void {
    const { latest } = this.replicas[view.slot]!;
    const { versions } = this.services[view.service]!;
    const held = versionLookupFor(view)(key);
    const before = latest.get(key) ?? INITIAL_VERSION_ID;
    const id = held?.value.id ?? INITIAL_VERSION_ID;
    if (id === before || !isOfClient(id)) return;
    latest.set(key, id);
    // Find the version that this write is derived from (`base`), which is the version that the
    // write read. If it read nothing, use the version that it replaced on the first replica to
    // store it.
    const base = held?.seen?.id ?? before;
    // Make sure that the base version is in the table. It can be missing after a change of
    // protocol, because a replica may then start from a version whose base has never been reported.
    if (isOfClient(base)) versions.add(base, now);
    versions.store(view.id, versions.add(id, now), base, before);
  }
}
