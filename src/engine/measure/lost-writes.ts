/**
 * Lost writes: acknowledged, and every live responsible replica has replaced the write by a version that does
 * not descend from it, or nothing that still holds it is left. Found the moment it happens, and listed for
 * good. Raft keeps what it acknowledged, and the invariants that guard its log say so when it does not: a
 * service that runs it is looked at only once its mode has been switched.
 */
import { ByOperation } from '../history/by-operation.ts';
import { ChunkedList } from '../history/chunked-list.ts';
import type { Growing } from '../history/chunked-list.ts';
import type { OperationRecord } from '../history/history.ts';
import type { History } from '../history/recorder.ts';
import type { ReplicaView, Slot } from '../kernel/ports.ts';
import { CALLERS, appended, clientOf } from '../model.ts';
import type { AgreesBy, HeldVersion, Key, Micros, Request, VersionId } from '../model.ts';
import { Ancestry } from './ancestry.ts';
import type { Carriage } from './carriage.ts';
import type { Causes } from './causes.ts';
import { learnHeld, learnLog } from './log-ancestry.ts';
import type { LostWrite } from './measures.ts';
import { Memories } from './memories.ts';
import { Stamps } from './stamps.ts';
import { versionsOn } from './world.ts';
import type { Watched, World } from './world.ts';

const NONE: readonly VersionId[] = [];
const NO_SLOTS: readonly Slot[] = [];

/** The last switch of a service. */
interface Switched {
  readonly at: Micros;
  readonly agreesBy: AgreesBy;
}

export class LostWrites {
  private readonly world: World;
  /** By name of a service that is looked at, its replicas. */
  private slots: ReadonlyMap<string, readonly Slot[]>;
  private switches: ReadonlyMap<string, Switched> = new Map();
  private ancestry = new Ancestry();
  /** By slot: the version each key of its service had after the replica's last step. */
  private held: Map<Key, VersionId>[];
  /** By slot: whether the replica's last step was under a log. */
  private wasLogged: boolean[] = [];
  private memories = new Memories();
  /** The stamp a version had when it first was on a replica of a Dynamo service. */
  stamps = new Stamps();
  /** Acknowledged writes that no live replica holds, nor a descendant: lost, or about to come back. */
  private suspects = new Map<Key, Set<VersionId>>();
  /**
   * Those of them to decide about. One that may come back rests until something that bears on it has
   * changed: while the network is cut, hundreds wait for a hint.
   */
  private restless = new Set<VersionId>();
  private found = new ChunkedList<LostWrite>();
  private lost = new ByOperation<true>();

  constructor(world: World) {
    this.world = world;
    this.held = world.slots.map(() => new Map());
    this.slots = new Map(
      world.services.flatMap(({ name, agreesBy, slots }) =>
        agreesBy === 'versions' ? [[name, slots] as const] : [],
      ),
    );
  }

  get list(): Growing<LostWrite> {
    return this.found;
  }

  clone(): LostWrites {
    const copy = new LostWrites(this.world);
    copy.slots = this.slots;
    copy.switches = this.switches;
    copy.ancestry = this.ancestry.clone();
    copy.held = this.held.map((held) => new Map(held));
    copy.wasLogged = this.wasLogged.slice();
    copy.memories = this.memories.clone();
    copy.stamps = this.stamps.clone();
    for (const [key, versions] of this.suspects) copy.suspects.set(key, new Set(versions));
    copy.restless = new Set(this.restless);
    copy.found = this.found.clone();
    copy.lost = this.lost.clone();
    return copy;
  }

  /** A client invoked an operation. What it makes of a version that it sees holds what that one held. */
  began(record: OperationRecord): void {
    if (record.op.f !== 'write' || this.slotsOf(record).length === 0) return;
    this.ancestry.begin(record.id, record.client, record.op.key);
  }

  /** A coordinator is about to step a request; `there`: itself, or who keeps the key for it. */
  invoked({ id, op }: Request, there: readonly ReplicaView[]): void {
    // Through a second coordinator a version that is held already descends from more.
    const isAgain = this.ancestry.isBorn(id);
    if (op.f === 'write' || isAgain) {
      for (const view of there)
        this.ancestry.descends(id, view.protocol.held(view.state!, op.key).id);
    }
    if (isAgain) this.wake(op.key);
  }

  /** An operation closed: its session knows more, and an acknowledged write may be lost already. */
  finished(record: OperationRecord): void {
    const { op, outcome, client } = record;
    if (this.slotsOf(record).length === 0) return;
    // Only what overwrites descends from all that its session knows.
    const { overwrites } = this.world;
    if (overwrites && record.seen) this.ancestry.learn(record.seen.id, client, op.key);
    if (op.f === 'read' || (outcome !== 'ok' && outcome !== 'unknown')) return;
    if (overwrites) this.ancestry.learn(record.id, client, op.key);
    if (outcome === 'ok' && !this.isKept(record) && !this.survives(record)) {
      this.suspect(record.id, op.key);
    }
  }

  /** A majority has it since the last switch, or it merges with whatever takes its place. */
  private isKept({ service, invokedAt, op }: OperationRecord): boolean {
    if (this.world.merges?.(service, op.key)) return true;
    const last = this.switches.get(service);
    return last?.agreesBy === 'log' && invokedAt >= last.at;
  }

  /** Another protocol answers for a service; its replicas have what they made of their states. */
  switched(now: Micros, service: number, agreesBy: AgreesBy, watched: Watched): void {
    const { name, slots } = this.world.services[service]!;
    this.switches = new Map([...this.switches, [name, { at: now, agreesBy }]]);
    this.stamps.beginAnew();
    if (this.slots.has(name)) return;
    this.slots = new Map([...this.slots, [name, slots]]);
    this.adopt(slots, watched);
    for (const slot of slots) this.stepped(slot, watched, null);
  }

  /** Starts to watch a service that has run a log so far. */
  private adopt(slots: readonly Slot[], { replicas, history }: Watched): void {
    learnLog(this.ancestry, history, (write) => this.slotsOf(write) === slots);
    const held = slots.flatMap((slot) => {
      const { state, protocol } = replicas[slot]!;
      return state ? protocol.versions(state) : [];
    });
    learnHeld(this.ancestry, this.stamps, held);
  }

  /** A replica holds nothing while it is down. */
  crashed(slot: Slot, history: History): void {
    const before = this.held[slot]!;
    this.held[slot] = new Map();
    this.memories.crashed(slot, before);
    for (const [key, version] of before) {
      this.suspectFrom(version, history);
      this.wake(key);
    }
  }

  /** A replica is back with what its disk kept: what waited for it may have waited in vain. */
  restarted(slot: Slot, watched: Watched): void {
    this.stepped(slot, watched, null);
    this.memories.restarted(slot, this.held[slot]!, this.ancestry);
    for (const key of this.suspects.keys()) this.wake(key);
  }

  /** Messages that carried these versions have arrived or died, or hints of them are gone. */
  ended(versions: readonly VersionId[], history: History): void {
    if (this.suspects.size === 0) return;
    for (let i = 0; i < versions.length; i++) {
      const version = versions[i]!;
      const key = history.operation(version)?.op.key;
      if (key !== undefined && this.suspects.get(key)?.has(version)) this.restless.add(version);
    }
  }

  /**
   * After a replica's step: notices every key whose version changed; returns the newborn versions.
   * `changed`: no other key's has; null = any may have.
   */
  stepped(slot: Slot, watched: Watched, changed: readonly Key[] | null): readonly VersionId[] {
    const view = watched.replicas[slot];
    if (!view?.state) return NONE;
    const { keys, slots } = this.world.services[view.service]!;
    let newborn = NONE;
    const known = this.held[slot]!;
    const looked = changed ?? keys;
    const logged = view.protocol.agreesBy === 'log';
    const leftLog = !logged && this.wasLogged[slot];
    this.wasLogged[slot] = logged;
    for (let i = 0; i < looked.length; i++) {
      const key = looked[i]!;
      const version = view.protocol.held(view.state, key).id;
      const before = known.get(key);
      // What a service wrote for somebody's wish is kept by its log. A replica that is not responsible for a
      // key neither keeps its writes nor loses them.
      if (
        version === before ||
        clientOf(version) >= CALLERS ||
        !view.protocol.responsible(view.state, key)
      )
        continue;
      known.set(key, version);
      if (this.ancestry.born(version)) {
        newborn = appended(newborn, version);
        this.describeBirth(versionsOn(view)(key), version);
        // In a log each comes after the one before, whoever has seen that.
        if (logged && before !== undefined) this.ancestry.descends(version, before);
      }
      const seen = this.switches.size > 0 ? versionsOn(view)(key)?.seen?.id : undefined;
      // The history does not say what an unanswered write in a log was made from; the replica does.
      if (seen !== undefined) this.ancestry.descends(version, seen);
      // Leaving a log applies its tail in one step, so no replica ever holds the versions in between.
      if (leftLog && seen !== undefined && before !== undefined && !this.ancestry.isBorn(seen))
        this.ancestry.descends(seen, before);
      if (before !== undefined && !this.ancestry.isAncestor(before, version)) {
        this.suspectFrom(before, watched.history);
      }
      this.replacedBy(version, key, slots);
    }
    return newborn;
  }

  /** A stand-in has stored a hint. True when that is the first anybody holds of the version. */
  hinted(slot: Slot, version: VersionId, { replicas }: Watched): boolean {
    const { state, protocol } = replicas[slot]!;
    if (!state || !this.ancestry.born(version)) return false;
    const hint = protocol.hintsFor(state).findLast((each) => each.version.value.id === version);
    this.describeBirth(hint?.version, version);
    return true;
  }

  /** What the conflict rule and the ancestry know of a version, from a holder of it. */
  private describeBirth(born: HeldVersion | undefined, version: VersionId): void {
    if (born?.value.id !== version) return;
    this.stamps.set(version, born.stamp);
    if (born.seen) this.ancestry.descends(version, born.seen.id);
  }

  /** Decides about the restless suspects. Call after everything that may change a fate. */
  settle(now: Micros, watched: Watched, carriage: Carriage, causes: Causes): void {
    if (this.restless.size > 0) this.decide(now, watched, carriage, causes);
  }

  private decide(now: Micros, watched: Watched, carriage: Carriage, causes: Causes): void {
    const restless = [...this.restless];
    this.restless.clear();
    for (const version of restless) {
      const write = watched.history.operation(version)!;
      if (this.survives(write)) {
        this.clear(version, write.op.key);
        continue;
      }
      const holders = this.holders(this.slotsOf(write), write.op.key);
      if (holders.length === 0) continue;
      const replaced = holders.filter((held) => this.stamps.beats(held, version));
      // Once it is back somebody may pay on from there, before it hears of what has replaced it.
      if (this.isAsleep(write)) continue;
      if (replaced.length < holders.length && this.mayComeBack(write, watched, carriage)) continue;
      this.clear(version, write.op.key);
      this.found.push(this.describe(write, now, replaced, holders, watched, causes));
      this.lost.set(version, true);
    }
  }

  /** `version` was replaced somewhere: it and its ancestors, as far as nobody else holds them. */
  private suspectFrom(version: VersionId, history: History): void {
    const seen = new Set<VersionId>();
    const ahead = [version];
    for (let v = ahead.pop(); v !== undefined; v = ahead.pop()) {
      const write = history.operation(v);
      // What a lost one descends from was suspected with it.
      if (seen.has(v) || !write || this.lost.get(v) || this.survives(write)) continue;
      seen.add(v);
      if (write.outcome === 'ok' && !this.isKept(write)) this.suspect(v, write.op.key);
      ahead.push(...this.ancestry.parentsOf(v));
    }
  }

  private suspect(version: VersionId, key: Key): void {
    const known = this.suspects.get(key);
    if (known) known.add(version);
    else this.suspects.set(key, new Set([version]));
    this.restless.add(version);
  }

  private clear(version: VersionId, key: Key): void {
    const known = this.suspects.get(key);
    known?.delete(version);
    this.restless.delete(version);
    if (known?.size === 0) this.suspects.delete(key);
  }

  /**
   * What a replica holds of a key has changed to `version`. If nobody else holds that, suspects that
   * it descends from are safe; those that every copy's stamp now beats are to be decided about.
   */
  private replacedBy(version: VersionId, key: Key, slots: readonly Slot[]): void {
    const suspects = this.suspects.get(key);
    if (!suspects) return;
    const holders = this.holders(slots, key);
    if (holders.indexOf(version) === holders.lastIndexOf(version)) {
      for (const safe of this.ancestry.among(suspects, version)) this.clear(safe, key);
    }
    const oldest = holders.reduce((a, b) => (this.stamps.beats(a, b) ? b : a));
    for (const suspect of suspects)
      if (this.stamps.beats(oldest, suspect)) this.restless.add(suspect);
  }

  /** Anything may have become of a key's suspects. */
  private wake(key: Key): void {
    for (const version of this.suspects.get(key) ?? []) this.restless.add(version);
  }

  private slotsOf(write: OperationRecord): readonly Slot[] {
    return this.slots.get(write.service) ?? NO_SLOTS;
  }

  /** What the live responsible replicas hold of a key. */
  private holders(slots: readonly Slot[], key: Key): VersionId[] {
    return slots.map((slot) => this.held[slot]!.get(key)).filter((held) => held !== undefined);
  }

  private survives(write: OperationRecord): boolean {
    let searched: VersionId | undefined;
    for (const slot of this.slotsOf(write)) {
      const held = this.held[slot]!.get(write.op.key);
      // Nearly always all replicas hold the same.
      if (held === undefined || held === searched) continue;
      if (this.ancestry.isAncestor(write.id, held)) return true;
      searched = held;
    }
    return false;
  }

  /** A replica that is down had it, or what descends from it. */
  private isAsleep({ id, op }: OperationRecord): boolean {
    const had = this.memories.asleepOf(op.key);
    return had.some((version) => this.ancestry.isAncestor(id, version));
  }

  /** A hint, a message or a crashed replica's disk may still bring the write back. */
  private mayComeBack(write: OperationRecord, watched: Watched, carriage: Carriage): boolean {
    if (carriage.of(write.id).some(({ fate }) => fate === 'flying')) return true;
    return this.slotsOf(write).some((slot) => {
      const { state, protocol } = watched.replicas[slot]!;
      // Hints of writes that are in doubt are among the latest.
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
    watched: Watched,
    causes: Causes,
  ): LostWrite {
    // Where nothing beats its stamp, what stands there is older or never met it; and what beat one that
    // nobody ever held is the newest of them.
    const newest = holders.reduce((a, b) => (this.stamps.beats(b, a) ? b : a));
    const replacedBy = replaced[0] ?? newest;
    return {
      version: write.id,
      key: write.op.key,
      data: write.data ?? null,
      replacedBy,
      at: now,
      cause: this.causeOf(write, replacedBy, replaced.length > 0, watched.history, causes),
    };
  }

  private causeOf(
    write: OperationRecord,
    replacedBy: VersionId,
    byStamp: boolean,
    history: History,
    causes: Causes,
  ): LostWrite['cause'] {
    if (write.invokedAt < (this.switches.get(write.service)?.at ?? 0)) return 'mode-switch';
    if (!byStamp) {
      const crashed = this.slotsOf(write).some((slot) =>
        causes.crashedSince(slot, write.invokedAt),
      );
      if (crashed) return 'crash';
    }
    // An older write that wins did so by its stamp alone.
    const winner = history.operation(replacedBy);
    const older = winner?.outcome === 'ok' && winner.finishedIndex < write.invokedIndex;
    // It was made of what a replica had left that once knew better.
    const madeOf = winner?.reply?.answeredBy.map((replica) => this.slotsOf(write)[replica]!) ?? [];
    if (madeOf.some((slot) => this.memories.hasForgotten(slot, write.id))) return 'crash';
    // One that nobody ever held was beaten where it was made.
    const beaten = byStamp || this.stamps.get(write.id) === undefined;
    return beaten && older ? 'skew' : 'concurrent-lww';
  }
}
