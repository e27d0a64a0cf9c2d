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
import type { FoundViolation, LostWrite } from '../measure/measures.ts';
import type { Measurer } from '../measure/measurer.ts';
import type { World } from '../measure/world.ts';

/** Lines that are kept. */
export const CHRONICLE_LINES = 600;
/** A repeat joins its line if it comes so soon after the last one ... */
const FOLD_WITHIN: Micros = 3_000_000;
/** ... and no more lines than this have begun since, for each service. */
const FOLD_REACH = 16;

const NOWHERE = -1;
const NOTHING: readonly never[] = [];

/** Something that happened, as the line that tells it keeps it. */
interface Told {
  readonly telling: Telling;
  readonly happening: Happening;
  /** The operations it names, as they were then. */
  readonly operations: readonly OperationRecord[];
  /** By name, the operation if a hand made it, else 0; empty where all of it is a crowd's. */
  readonly hands: readonly OperationId[];
}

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
  /** The last time. */
  told: Told;
  all: readonly number[];
  line: ChronicleLine | null;
}

function lineOf(entry: Entry): ChronicleLine {
  const { serial, first, last, count, slot, all, told } = entry;
  const { happening, operations } = told;
  return (entry.line ??= { serial, first, last, count, slot, happening, all, operations });
}

interface Attached {
  readonly history: History;
  readonly measurer: Measurer | undefined;
}

export class Chronicle implements Observer {
  private readonly world: World;
  private attached: Attached | null = null;
  private entries: Entry[] = [];
  private begun = 0;
  /** Names what is written by this chronicle alone, since it was last cloned. */
  private pen = {};
  private violations: readonly FoundViolation[] = NOTHING;
  private lostWrites: readonly LostWrite[] = NOTHING;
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
    copy.begun = this.begun;
    copy.violations = this.violations;
    copy.lostWrites = this.lostWrites;
    copy.reunitedAt = this.reunitedAt;
    return copy;
  }

  /** The newest lines, oldest first. */
  get lines(): readonly ChronicleLine[] {
    return this.entries.slice(-CHRONICLE_LINES).map(lineOf);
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
    if (foundViolations !== this.violations) {
      for (const violation of foundViolations.slice(this.violations.length)) {
        const client = this.recordOf(violation.blame)?.client ?? -1;
        const slot = this.world.clientSlots[client] ?? NOWHERE;
        this.add(now, slot, { kind: 'contradiction', violation });
      }
      this.violations = foundViolations;
    }
    if (foundLostWrites !== this.lostWrites) {
      for (const write of foundLostWrites.slice(this.lostWrites.length)) {
        this.add(now, NOWHERE, { kind: 'write-lost', write });
      }
      this.lostWrites = foundLostWrites;
    }
    if (reunitedAt !== this.reunitedAt) {
      if (reunitedAt !== null) this.add(now, NOWHERE, { kind: 'reunited' });
      this.reunitedAt = reunitedAt;
    }
  }

  /** `record`: of the one operation it is about, for whoever has it at hand. */
  private add(now: Micros, actor: Slot, happening: Happening, record?: OperationRecord): void {
    const told = this.toldOf(happening, record);
    const { chorus, lists } = told.telling;
    const slot = chorus ? NOWHERE : actor;
    const listed = chorus ? [actor] : (lists?.(happening) ?? NOTHING);
    const entry = this.repeated(now, slot, told);
    if (entry) {
      entry.last = now;
      entry.count++;
      entry.told = told;
      entry.line = null;
      for (const one of listed) if (!entry.all.includes(one)) entry.all = [...entry.all, one];
      return;
    }
    const { pen } = this;
    const serial = this.begun++;
    this.entries.push({
      pen,
      serial,
      first: now,
      slot,
      last: now,
      count: 1,
      told,
      all: listed,
      line: null,
    });
    // Rarely, so that most additions move nothing.
    if (this.entries.length > 2 * CHRONICLE_LINES) {
      this.entries = this.entries.slice(-CHRONICLE_LINES);
    }
  }

  private toldOf(happening: Happening, record?: OperationRecord): Told {
    const telling = tellingOf(happening);
    const operations = record ? [record] : this.recordsOf(telling.names?.(happening) ?? NOTHING);
    const hands = operations.some(isByHand) ? this.handsIn(telling, happening) : NOTHING;
    return { telling, happening, operations, hands };
  }

  private handsIn(telling: Telling, happening: Happening): readonly OperationId[] {
    const names = telling.names?.(happening) ?? NOTHING;
    return names.map((id) => (this.recordOf(id)?.byHand === true ? id : 0));
  }

  /** The line that this repeats, to be written; or null. */
  private repeated(now: Micros, slot: Slot, told: Told): Entry | null {
    const { entries } = this;
    const reach = FOLD_REACH * this.world.services.length;
    for (let i = entries.length - 1; i >= 0 && i >= entries.length - reach; i--) {
      const entry = entries[i]!;
      if (entry.slot !== slot || !joins(entry, now, told)) continue;
      if (now - entry.last > FOLD_WITHIN || !this.goesOn(told.happening)) return null;
      return entry.pen === this.pen ? entry : (entries[i] = { ...entry, pen: this.pen });
    }
    return null;
  }

  /** What is equal by name and still two lines: a new round of asking, a commit without a crowd. */
  private goesOn(happening: Happening): boolean {
    if (happening.kind === 'gathering' && happening.have > 1) return true;
    return (happening.kind !== 'gathering' && happening.kind !== 'committed') || this.crowded;
  }

  /** Hands make few operations; where a crowd asks, entries are counted together. */
  private get crowded(): boolean {
    const history = this.attached?.history;
    return history?.at(history.length - 1)?.byHand === false;
  }

  private recordOf(id: OperationId): OperationRecord | undefined {
    return id === 0 ? undefined : this.attached?.history.operation(id);
  }

  private recordsOf(names: readonly OperationId[]): readonly OperationRecord[] {
    if (names.length === 0) return NOTHING;
    if (names.length === 1) {
      const record = this.recordOf(names[0]!);
      return record ? [record] : NOTHING;
    }
    return [...new Set(names)].flatMap((id) => this.recordOf(id) ?? []);
  }
}

const isByHand = ({ byHand }: OperationRecord): boolean => byHand;

/** Whether something that happens now at the place of a line is more of the same. */
function joins({ told: before, last }: Entry, now: Micros, told: Told): boolean {
  const { telling, happening, operations, hands } = told;
  if (before.telling !== telling || (telling.atOnce && last !== now)) return false;
  if (hands !== before.hands && String(hands) !== String(before.hands)) return false;
  return telling.joins?.(before.happening, happening, before.operations, operations) ?? true;
}
