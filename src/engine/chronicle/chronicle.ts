/**
 * The chronicle: what happened, in order, as lines to be told. Repeats fold into one line with a
 * count, and only the newest lines are kept, so it costs the same however long a run is. A part of
 * the simulation like any other observer: it is cloned and replayed with it, so at any moment it is
 * what it was when that moment was first reached.
 */
import type { OperationRecord } from '../history/history.ts';
import type { History } from '../history/recorder.ts';
import type { Flight, Observer, Slot, TouchDeed } from '../kernel/ports.ts';
import type { Micros, OperationId } from '../model.ts';
import { tellingOf } from './happenings.ts';
import type { ChronicleLine, Happening, Telling } from './happenings.ts';
import type { Measurer } from '../measure/measurer.ts';
import type { World } from '../measure/world.ts';

/** Lines that are kept. */
export const CHRONICLE_LINES = 600;
/** A repeat joins its line if it comes so soon after the last one ... */
const FOLD_WITHIN: Micros = 3_000_000;
/** ... and no more lines than this have begun since, for each service. */
const FOLD_REACH = 16;

/** More than there are kinds of happenings. */
const KINDS = 256;
const NOWHERE = -1;
const NOTHING: readonly never[] = [];

/**
 * A line while it may still grow. Crowds make it grow at nearly every event, so it is written in place;
 * the line that is read is made when somebody reads.
 */
interface Entry {
  /** Who may write it; whoever else grows it takes a copy. */
  readonly pen: object;
  readonly serial: number;
  readonly first: Micros;
  readonly slot: Slot;
  last: Micros;
  count: number;
  readonly telling: Telling;
  /** By name, the operation if a hand made it, else 0; empty where all of it is a crowd's. */
  readonly hands: readonly OperationId[];
  /** As it was the last time, and how many events the history had then. */
  happening: Happening;
  events: number;
  /** Of an operation's own beginning or end. */
  record: OperationRecord | undefined;
  all: readonly number[];
  line: ChronicleLine | null;
}

/** By itself: a function within `handsIn` would cost every call its context. */
const handsAmong = (names: readonly OperationId[], history: History): readonly OperationId[] =>
  names.map((id) => (history.isByHand(id) ? id : 0));

interface Attached {
  readonly history: History;
  readonly measurer: Measurer | undefined;
}

export class Chronicle implements Observer {
  private readonly world: World;
  private attached: Attached | null = null;
  private entries: Entry[] = [];
  /** Of each entry, its kind and its slot in one number: the latest are searched for every note. */
  private topics: number[] = [];
  private begun = 0;
  /** Names what is written by this chronicle alone, since it was last cloned. */
  private pen = {};
  /** How many of each have been told. */
  private violations = 0;
  private lostWrites = 0;
  private reunitedAt: Micros | null = null;
  /** Told as what a hand did. */
  private dropped = -1;

  constructor(world: World) {
    this.world = world;
  }

  /** Hands over what changes and lives elsewhere: at the start, and to every clone. */
  attach(history: History, measurer: Measurer | undefined): void {
    this.attached = { history, measurer };
    history.listen((event, record) => this.onEvent(event.time, event.type === 'invoke', record));
  }

  clone(): Chronicle {
    const copy = new Chronicle(this.world);
    this.pen = {};
    // What is no longer told would only be held on to.
    copy.entries = this.entries.slice(-CHRONICLE_LINES);
    copy.topics = this.topics.slice(-CHRONICLE_LINES);
    copy.begun = this.begun;
    copy.violations = this.violations;
    copy.lostWrites = this.lostWrites;
    copy.reunitedAt = this.reunitedAt;
    return copy;
  }

  /** The newest lines, oldest first. */
  get lines(): readonly ChronicleLine[] {
    return this.entries.slice(-CHRONICLE_LINES).map((entry) => (entry.line ??= this.lineOf(entry)));
  }

  noted(now: Micros, slot: Slot, note: { readonly kind: string }): void {
    // The kernel passes notes on without knowing them; only protocols make any.
    this.add(now, slot, note as Happening);
  }

  resent(packet: Flight): void {
    this.died(packet);
  }

  touched(now: Micros, deed: TouchDeed, { id, messageClass, from, serves }: Flight): void {
    this.add(now, from < 0 ? NOWHERE : from, { kind: 'touched', deed, messageClass, serves });
    if (deed === 'drop') this.dropped = id;
  }

  died({ id, death, messageClass, from, to, serves }: Flight): void {
    if (!death || id === this.dropped) return;
    const { why, fibre, at } = death;
    // Heartbeats have no story of their own: those of all copies are told together.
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

  /** Tells what the checker and the measures have found since the last look. */
  private report(now: Micros): void {
    const measurer = this.attached?.measurer;
    if (!measurer) return;
    const { foundViolations, foundLostWrites, reunitedAt } = measurer;
    const isTold =
      this.violations === foundViolations.length && this.lostWrites === foundLostWrites.length;
    if (!isTold || reunitedAt !== this.reunitedAt) this.catchUp(now, measurer);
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

  /** `record`: of the one operation it is about, for whoever has it at hand. */
  private add(now: Micros, actor: Slot, happening: Happening, record?: OperationRecord): void {
    const telling = tellingOf(happening);
    const { chorus, lists } = telling;
    const slot = chorus ? NOWHERE : actor;
    const listed = chorus ? [actor] : (lists?.(happening) ?? NOTHING);
    const hands = record?.byHand === false ? NOTHING : this.handsIn(telling, happening);
    const events = this.attached?.history.events ?? 0;
    const topic = slot * KINDS + telling.number;
    const entry = this.repeated(now, topic, telling, happening, hands, record);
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
      telling,
      hands,
      happening,
      events,
      record,
      all: listed,
      line: null,
    });
    // Rarely, so that most additions move nothing.
    if (this.entries.length > 2 * CHRONICLE_LINES) {
      this.entries = this.entries.slice(-CHRONICLE_LINES);
      this.topics = this.topics.slice(-CHRONICLE_LINES);
    }
  }

  private handsIn(telling: Telling, happening: Happening): readonly OperationId[] {
    const history = this.attached?.history;
    if (!history?.hasHands || !telling.names) return NOTHING;
    const names = telling.names(happening);
    for (let i = 0; i < names.length; i++)
      if (history.isByHand(names[i]!)) return handsAmong(names, history);
    return NOTHING;
  }

  /** The line that this repeats, to be written; or null. */
  private repeated(
    now: Micros,
    topic: number,
    telling: Telling,
    happening: Happening,
    hands: readonly OperationId[],
    record: OperationRecord | undefined,
  ): Entry | null {
    const { entries, topics } = this;
    const oldest = Math.max(0, topics.length - FOLD_REACH * this.world.services.length);
    for (let i = topics.length - 1; i >= oldest; i--) {
      if (topics[i] !== topic) continue;
      const entry = entries[i]!;
      if (telling.atOnce && entry.last !== now) continue;
      if (hands !== entry.hands && String(hands) !== String(entry.hands)) continue;
      if (telling.joins?.(entry.happening, happening, entry.record, record) === false) continue;
      if (now - entry.last > FOLD_WITHIN || !this.goesOn(happening)) return null;
      return entry.pen === this.pen ? entry : (entries[i] = { ...entry, pen: this.pen });
    }
    return null;
  }

  /** What is equal by name and still two lines: a new round of asking, a commit without a crowd. */
  private goesOn(happening: Happening): boolean {
    const { kind } = happening;
    if (kind === 'gathering') return happening.have > 1 || this.crowded;
    return kind !== 'committed' || this.crowded;
  }

  /** Hands make few operations; where a crowd asks, entries are counted together. */
  private get crowded(): boolean {
    const history = this.attached?.history;
    return history?.at(history.length - 1)?.byHand === false;
  }

  private lineOf(entry: Entry): ChronicleLine {
    const { serial, first, last, count, slot, all, telling, happening, events } = entry;
    const operations = [...new Set(telling.names?.(happening))].flatMap(
      (id) => this.attached?.history.operationAt(id, events) ?? [],
    );
    return { serial, first, last, count, slot, happening, all, operations };
  }
}
