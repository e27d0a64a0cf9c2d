/**
 * The event log. Repeats of an event are merged into one line with a count. Only the newest lines are kept, so the cost
 * does not grow with the run. The log is cloned and replayed with the simulation, so seeking restores it exactly.
 */
import type { OperationRecord } from '../history/history.ts';
import type { History } from '../history/recorder.ts';
import type { Flight, Observer, Slot, InterceptAction } from '../kernel/ports.ts';
import type { Micros, OperationId } from '../model.ts';
import { logPolicyOf } from './happenings.ts';
import type { LogEvent, Happening, LogPolicy } from './happenings.ts';
import type { Measurer } from '../measure/measurer.ts';
import type { World } from '../measure/world.ts';

export const EVENT_LOG_LINES = 600;
/** A repeat of an event joins the earlier event's log line only if the two are at most this far apart. */
const FOLD_WITHIN: Micros = 3_000_000;
const FOLD_REACH = 16;

/** Upper bound on the number of event kinds, for packing a kind and a replica index into one number. */
const KINDS = 256;
const NOWHERE = -1;
const NOTHING: readonly never[] = [];

/** An event log line into which repeated events can still be merged. Mutable for speed, so never exposed. */
interface Entry {
  /** Identifies the event log that may mutate this entry. Any other log that shares it must copy it first. */
  readonly pen: object;
  readonly serial: number;
  readonly first: Micros;
  readonly slot: Slot;
  last: Micros;
  count: number;
  readonly telling: LogPolicy;
  /** The ids of this entry's operations, with 0 for each background one. Empty if the user issued none of them. */
  readonly hands: readonly OperationId[];
  /** `happening` is this entry's latest event; `events` is the operation history's length when it occurred. */
  happening: Happening;
  events: number;
  /** The operation's record, for `invoked` and `answered` events. */
  record: OperationRecord | undefined;
  all: readonly number[];
  line: LogEvent | null;
}

/** Replaces background operations' ids with 0. A separate function, so that its caller allocates no closure. */
const manualIdsAmong = (names: readonly OperationId[], history: History): readonly OperationId[] =>
  names.map((id) => (history.isManual(id) ? id : 0));

interface Attached {
  readonly history: History;
  readonly measurer: Measurer | undefined;
}

export class EventLog implements Observer {
  private readonly world: World;
  private attached: Attached | null = null;
  private entries: Entry[] = [];
  /** Each entry's event kind and replica index packed into one number, to find repeats quickly. */
  private topics: number[] = [];
  private begun = 0;
  /** Copy-on-write token: only entries that hold it may be edited in place. Cloning replaces it. */
  private pen = {};
  /** How many violations and lost writes have already been logged. */
  private violations = 0;
  private lostWrites = 0;
  private reunitedAt: Micros | null = null;
  /** Id of the message that the user last dropped, so that it is not also logged as a network loss. */
  private dropped = -1;

  constructor(world: World) {
    this.world = world;
  }

  /** Connects the log to its simulation's history and metrics. Call at the start and on every clone. */
  attach(history: History, measurer: Measurer | undefined): void {
    this.attached = { history, measurer };
    history.listen((event, record) => this.onEvent(event.time, event.type === 'invoke', record));
  }

  clone(): EventLog {
    const copy = new EventLog(this.world);
    this.pen = {};
    // Copy only the newest entries; older ones are never shown.
    copy.entries = this.entries.slice(-EVENT_LOG_LINES);
    copy.topics = this.topics.slice(-EVENT_LOG_LINES);
    copy.begun = this.begun;
    copy.violations = this.violations;
    copy.lostWrites = this.lostWrites;
    copy.reunitedAt = this.reunitedAt;
    return copy;
  }

  get lines(): readonly LogEvent[] {
    return this.entries.slice(-EVENT_LOG_LINES).map((entry) => (entry.line ??= this.lineOf(entry)));
  }

  noted(now: Micros, slot: Slot, note: { readonly kind: string }): void {
    // The cast is safe: every note comes from a protocol, although the kernel's type for it is opaque.
    this.add(now, slot, note as Happening);
  }

  resent(packet: Flight): void {
    this.died(packet);
  }

  touched(now: Micros, action: InterceptAction, { id, messageClass, from, serves }: Flight): void {
    this.add(now, from < 0 ? NOWHERE : from, {
      kind: 'touched',
      deed: action,
      messageClass,
      serves,
    });
    if (action === 'drop') this.dropped = id;
  }

  died({ id, death, messageClass, from, to, serves }: Flight): void {
    if (!death || id === this.dropped) return;
    const { why, fibre, at } = death;
    // Attribute lost background messages, such as heartbeats, to no replica, so they share one log line.
    const slot = serves === 0 ? NOWHERE : from >= 0 ? from : to;
    this.add(at, slot, { kind: 'died', why, fibre, messageClass, from, to, serves });
    this.report(at);
  }

  crashed(now: Micros, slot: Slot, lost: readonly unknown[]): void {
    this.add(now, slot, { kind: 'crashed', lost: lost.length });
    this.report(now);
  }

  restarted(now: Micros, slot: Slot): void {
    this.add(now, slot, { kind: 'restarted' });
    this.report(now);
  }

  cutChanged(now: Micros, fibre: number, cut: boolean): void {
    this.add(now, NOWHERE, { kind: cut ? 'cut' : 'healed', fibre });
    this.report(now);
  }

  switched(now: Micros, service: number, _protocol: unknown, mode: string): void {
    this.add(now, NOWHERE, { kind: 'switched', service, mode });
    this.report(now);
  }

  stepped(now: Micros): void {
    this.report(now);
  }

  private onEvent(now: Micros, begins: boolean, record: OperationRecord): void {
    const { id, client } = record;
    const slot = this.world.clientSlots[client] ?? NOWHERE;
    this.add(now, slot, { kind: begins ? 'invoked' : 'answered', id }, record);
    this.report(now);
  }

  private report(now: Micros): void {
    const measurer = this.attached?.measurer;
    if (!measurer) return;
    const { foundViolations, foundLostWrites, reunitedAt } = measurer;
    const isUpToDate =
      this.violations === foundViolations.length && this.lostWrites === foundLostWrites.length;
    if (!isUpToDate || reunitedAt !== this.reunitedAt) this.catchUp(now, measurer);
  }

  private catchUp(now: Micros, { foundViolations, foundLostWrites, reunitedAt }: Measurer): void {
    while (this.violations < foundViolations.length) {
      const violation = foundViolations.at(this.violations++)!;
      const client = this.attached?.history.operation(violation.blame)?.client ?? -1;
      const slot = this.world.clientSlots[client] ?? NOWHERE;
      this.add(now, slot, { kind: 'contradiction', violation });
    }
    while (this.lostWrites < foundLostWrites.length) {
      this.add(now, NOWHERE, { kind: 'write-lost', write: foundLostWrites.at(this.lostWrites++)! });
    }
    if (reunitedAt !== this.reunitedAt) {
      if (reunitedAt !== null) this.add(now, NOWHERE, { kind: 'reunited' });
      this.reunitedAt = reunitedAt;
    }
  }

  private add(now: Micros, actor: Slot, happening: Happening, record?: OperationRecord): void {
    const policy = logPolicyOf(happening);
    const { chorus, lists } = policy;
    const slot = chorus ? NOWHERE : actor;
    const listed = chorus ? [actor] : (lists?.(happening) ?? NOTHING);
    const manualIds = record?.byHand === false ? NOTHING : this.manualIdsIn(policy, happening);
    const events = this.attached?.history.events ?? 0;
    const topic = slot * KINDS + policy.number;
    const entry = this.repeated(now, topic, policy, happening, manualIds, record);
    if (entry) {
      entry.last = now;
      entry.count++;
      entry.happening = happening;
      entry.events = events;
      entry.record = record;
      entry.line = null;
      if (listed.length === 0) return;
      for (const one of listed) if (!entry.all.includes(one)) entry.all = [...entry.all, one];
      return;
    }
    const { pen } = this;
    const serial = this.begun++;
    this.topics.push(topic);
    this.entries.push({
      pen,
      serial,
      first: now,
      slot,
      last: now,
      count: 1,
      telling: policy,
      hands: manualIds,
      happening,
      events,
      record,
      all: listed,
      line: null,
    });
    // Trim in batches, so that most additions copy nothing.
    if (this.entries.length > 2 * EVENT_LOG_LINES) {
      this.entries = this.entries.slice(-EVENT_LOG_LINES);
      this.topics = this.topics.slice(-EVENT_LOG_LINES);
    }
  }

  private manualIdsIn(policy: LogPolicy, happening: Happening): readonly OperationId[] {
    const history = this.attached?.history;
    if (!history?.hasManualOperations || !policy.names) return NOTHING;
    const names = policy.names(happening);
    for (let i = 0; i < names.length; i++)
      if (history.isManual(names[i]!)) return manualIdsAmong(names, history);
    return NOTHING;
  }

  /** Returns a recent log entry that `happening` duplicates, or null. The caller may mutate that entry. */
  private repeated(
    now: Micros,
    topic: number,
    policy: LogPolicy,
    happening: Happening,
    manualIds: readonly OperationId[],
    record: OperationRecord | undefined,
  ): Entry | null {
    const { entries, topics } = this;
    const oldest = Math.max(0, topics.length - FOLD_REACH * this.world.services.length);
    for (let i = topics.length - 1; i >= oldest; i--) {
      if (topics[i] !== topic) continue;
      const entry = entries[i]!;
      if (policy.atOnce && entry.last !== now) continue;
      if (manualIds !== entry.hands && String(manualIds) !== String(entry.hands)) continue;
      if (policy.joins?.(entry.happening, happening, entry.record, record) === false) continue;
      if (now - entry.last > FOLD_WITHIN || !this.mayFold(happening)) return null;
      return entry.pen === this.pen ? entry : (entries[i] = { ...entry, pen: this.pen });
    }
    return null;
  }

  /**
   * True if the event may be merged into an earlier log line. Commits and the starts of quorum rounds normally get a
   * line each. Under background traffic they are merged too, or they would flood the log.
   */
  private mayFold(happening: Happening): boolean {
    const { kind } = happening;
    if (kind === 'gathering') return happening.have > 1 || this.hasGeneratedTraffic;
    return kind !== 'committed' || this.hasGeneratedTraffic;
  }

  private get hasGeneratedTraffic(): boolean {
    const history = this.attached?.history;
    return history?.at(history.length - 1)?.byHand === false;
  }

  private lineOf(entry: Entry): LogEvent {
    const { serial, first, last, count, slot, all, telling: policy, happening, events } = entry;
    const operations = [...new Set(policy.names?.(happening))].flatMap(
      (id) => this.attached?.history.operationAt(id, events) ?? [],
    );
    return { serial, first, last, count, slot, happening, all, operations };
  }
}
