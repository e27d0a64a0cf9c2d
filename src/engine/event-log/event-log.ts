/**
 * The event log of a run. Repeats of an event are merged into one line with a count, by the rules
 * in happenings.ts. Only the newest lines are kept, so the cost does not grow with the run. The log
 * is cloned and replayed with the simulation, so seeking restores it exactly. Clones share their
 * entries, and copy an entry before they change it.
 */
import type { OperationRecord } from '../history/history.ts';
import type { History } from '../history/recorder.ts';
import type {
  Flight,
  CloneableObserver,
  ReplicaView,
  Slot,
  InterceptAction,
} from '../kernel/ports.ts';
import type { Micros, OperationId } from '../model.ts';
import { eventLogRulesOf } from './happenings.ts';
import type { EventLogLine, RunEvent, EventLogRules } from './happenings.ts';
import type { Measurer } from '../measure/measurer.ts';
import type { IndexedScenario } from '../measure/world.ts';
import { logEndsOf, logsWithUncommittedEntries } from './undecided-entries.ts';
import type { LogEnd } from './undecided-entries.ts';

export const MAX_EVENT_LOG_LINES = 600;
/** A repeat of an event joins the earlier event's log line only if the two are at most this far apart. */
const MERGE_WINDOW: Micros = 3_000_000;
/**
 * How many of the latest lines, per service, are searched for an earlier occurrence of an event.
 */
const MERGE_SEARCH_LINES = 16;

/**
 * An upper bound on the number of event kinds, used to pack a kind and a replica index into one
 * number.
 */
const KINDS = 256;
const NOWHERE = -1;
const NOTHING: readonly never[] = [];

/**
 * An event log line into which repeated events can still be merged. It is mutable for speed, so it
 * is never exposed.
 */
interface EventLogEntry {
  /** Identifies the event log that may mutate this entry. Any other log that shares it must copy it first. */
  readonly ownerToken: object;
  readonly sequenceNumber: number;
  readonly firstAt: Micros;
  readonly slot: Slot;
  lastAt: Micros;
  repeatCount: number;
  readonly policy: EventLogRules;
  /**
   * The ids of the operations that this entry mentions. An id is replaced by 0 if the operation is
   * background traffic, which the user did not issue. If all of them are, the list is empty.
   */
  readonly manualOperations: readonly OperationId[];
  /** The latest of the events that were merged into this entry. */
  event: RunEvent;
  /** The length of the operation history when `event` occurred. */
  historyLength: number;
  /** The operation's record, for `invoked` and `answered` events. */
  record: OperationRecord | undefined;
  listedIds: readonly number[];
  line: EventLogLine | null;
}

/**
 * Replaces the ids of background operations with 0. This is a separate function so that its caller
 * allocates no closure.
 */
const manualIdsAmong = (names: readonly OperationId[], history: History): readonly OperationId[] =>
  names.map((id) => (history.isManual(id) ? id : 0));

interface Attached {
  readonly history: History;
  readonly measurer: Measurer | undefined;
  readonly replicas: readonly ReplicaView[];
}

export class EventLog implements CloneableObserver {
  private readonly world: IndexedScenario;
  private attached: Attached | null = null;
  private entries: EventLogEntry[] = [];
  /**
   * Each entry's event kind and replica index, packed into one number so that repeats can be found
   * quickly.
   */
  private packedEntryKeys: number[] = [];
  private entriesCreated = 0;
  /**
   * The copy-on-write token. Only entries that hold this token may be edited in place. Cloning
   * replaces it.
   */
  private ownerToken = {};
  private loggedViolations = 0;
  private loggedLostWrites = 0;
  private reunitedAt: Micros | null = null;
  /**
   * The replica logs that still had uncommitted entries when the replicas seemed to converge. Such
   * entries may yet be overwritten, so the `reunited` event, which announces convergence, is
   * delayed until they are committed or removed. The field is null if no such event is waiting.
   */
  private undecidedLogs: readonly LogEnd[] | null = null;
  /**
   * The id of the message that the user last dropped. It is kept so that the message is not also
   * logged as a network loss.
   */
  private lastDroppedMessageId = -1;

  constructor(world: IndexedScenario) {
    this.world = world;
  }

  /** Connects the log to its simulation's history, metrics and replicas. Call at the start and on every clone. */
  attach(history: History, measurer: Measurer | undefined, replicas: readonly ReplicaView[]): void {
    this.attached = { history, measurer, replicas };
    history.listen((event, record) => this.onEvent(event.time, event.type === 'invoke', record));
  }

  clone(): EventLog {
    const copy = new EventLog(this.world);
    this.ownerToken = {};
    // Copy only the newest entries; older ones are never shown.
    copy.entries = this.entries.slice(-MAX_EVENT_LOG_LINES);
    copy.packedEntryKeys = this.packedEntryKeys.slice(-MAX_EVENT_LOG_LINES);
    copy.entriesCreated = this.entriesCreated;
    copy.loggedViolations = this.loggedViolations;
    copy.loggedLostWrites = this.loggedLostWrites;
    copy.reunitedAt = this.reunitedAt;
    copy.undecidedLogs = this.undecidedLogs;
    return copy;
  }

  get lines(): readonly EventLogLine[] {
    return this.entries
      .slice(-MAX_EVENT_LOG_LINES)
      .map((entry) => (entry.line ??= this.lineOf(entry)));
  }

  noted(now: Micros, slot: Slot, note: { readonly kind: string }): void {
    // A `reunited` entry says that the replicas have converged, so it should come after the
    // protocol events that caused the convergence. But the kernel reports a replica's state change
    // before that change's events, so the entry may already be in the log. If so, remove it and add
    // it again after this event.
    const last = this.entries.at(-1);
    const isAfterConvergence = last?.lastAt === now && last.event.kind === 'reunited';
    if (isAfterConvergence) {
      this.entries.pop();
      this.packedEntryKeys.pop();
      this.entriesCreated--;
    }
    // The cast is safe: every note comes from a protocol, although the kernel's type for it is opaque.
    this.add(now, slot, note as RunEvent);
    if (isAfterConvergence) this.add(now, NOWHERE, last.event);
  }

  resent(packet: Flight): void {
    this.died(packet);
  }

  touched(now: Micros, action: InterceptAction, { id, messageClass, from, serves }: Flight): void {
    this.add(now, from < 0 ? NOWHERE : from, {
      kind: 'touched',
      action,
      messageClass,
      serves,
    });
    if (action === 'drop') this.lastDroppedMessageId = id;
  }

  died({ id, death, messageClass, from, to, serves }: Flight): void {
    if (!death || id === this.lastDroppedMessageId) return;
    const { why, fibre, at } = death;
    // A lost message that serves no request, such as a heartbeat, is attributed to no replica
    // (`NOWHERE`). That lets all such losses share one log line.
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
    this.add(
      now,
      this.slotAsked(record),
      { kind: begins ? 'invoked' : 'answered', id: record.id },
      record,
    );
    this.report(now);
  }

  /**
   * Returns the replica that a request was sent to. This need not be the client's original replica,
   * because a client can move.
   */
  private slotAsked({ service, replica }: OperationRecord): Slot {
    for (const { name, slots } of this.world.services)
      if (name === service) return slots[replica] ?? NOWHERE;
    return NOWHERE;
  }

  private report(now: Micros): void {
    const measurer = this.attached?.measurer;
    if (!measurer) return;
    const { foundViolations, foundLostWrites, reunitedAt } = measurer;
    const isUpToDate =
      this.loggedViolations === foundViolations.length &&
      this.loggedLostWrites === foundLostWrites.length;
    if (!isUpToDate || reunitedAt !== this.reunitedAt) this.catchUp(now, measurer);
    if (this.undecidedLogs) this.reportConvergence(now, this.undecidedLogs);
  }

  /**
   * Logs that the replicas have converged (a `reunited` event), once the entries in `logs` have all
   * been committed or removed. The wait is needed because the measurer compares only committed
   * data. It may report convergence while a replica still holds an entry that will be overwritten.
   */
  private reportConvergence(now: Micros, logs: readonly LogEnd[]): void {
    this.undecidedLogs = logsWithUncommittedEntries(logs, this.attached!.replicas);
    if (this.undecidedLogs.length > 0) return;
    this.undecidedLogs = null;
    this.add(now, NOWHERE, { kind: 'reunited' });
  }

  private catchUp(now: Micros, { foundViolations, foundLostWrites, reunitedAt }: Measurer): void {
    while (this.loggedViolations < foundViolations.length) {
      const violation = foundViolations.at(this.loggedViolations++)!;
      const blamed = this.attached?.history.operation(violation.blame);
      const slot = blamed ? this.slotAsked(blamed) : NOWHERE;
      this.add(now, slot, { kind: 'contradiction', violation });
    }
    while (this.loggedLostWrites < foundLostWrites.length) {
      this.add(now, NOWHERE, {
        kind: 'write-lost',
        write: foundLostWrites.at(this.loggedLostWrites++)!,
      });
    }
    if (reunitedAt !== this.reunitedAt) {
      this.undecidedLogs = reunitedAt === null ? null : logEndsOf(this.attached!.replicas);
      this.reunitedAt = reunitedAt;
    }
  }

  private add(now: Micros, actor: Slot, event: RunEvent, record?: OperationRecord): void {
    const policy = eventLogRulesOf(event);
    const { chorus, lists } = policy;
    const slot = chorus ? NOWHERE : actor;
    const listed = chorus ? [actor] : (lists?.(event) ?? NOTHING);
    const manualIds = record?.byHand === false ? NOTHING : this.manualIdsIn(policy, event);
    const historyLength = this.attached?.history.events ?? 0;
    const topic = slot * KINDS + policy.number;
    const entry = this.findRepeatedEntry(now, topic, policy, event, manualIds, record);
    if (entry) {
      entry.lastAt = now;
      entry.repeatCount++;
      entry.event = event;
      entry.historyLength = historyLength;
      entry.record = record;
      entry.line = null;
      if (listed.length === 0) return;
      for (const listedId of listed)
        if (!entry.listedIds.includes(listedId)) entry.listedIds = [...entry.listedIds, listedId];
      return;
    }
    const { ownerToken } = this;
    const sequenceNumber = this.entriesCreated++;
    this.packedEntryKeys.push(topic);
    this.entries.push({
      ownerToken,
      sequenceNumber,
      firstAt: now,
      slot,
      lastAt: now,
      repeatCount: 1,
      policy,
      manualOperations: manualIds,
      event,
      historyLength,
      record,
      listedIds: listed,
      line: null,
    });
    // Let the list grow to twice its limit before trimming it, so that most additions copy nothing.
    if (this.entries.length > 2 * MAX_EVENT_LOG_LINES) {
      this.entries = this.entries.slice(-MAX_EVENT_LOG_LINES);
      this.packedEntryKeys = this.packedEntryKeys.slice(-MAX_EVENT_LOG_LINES);
    }
  }

  private manualIdsIn(policy: EventLogRules, event: RunEvent): readonly OperationId[] {
    const history = this.attached?.history;
    if (!history?.hasManualOperations || !policy.names) return NOTHING;
    const names = policy.names(event);
    for (let i = 0; i < names.length; i++)
      if (history.isManual(names[i]!)) return manualIdsAmong(names, history);
    return NOTHING;
  }

  /** Returns a recent log entry that `event` duplicates, or null. The caller may mutate that entry. */
  private findRepeatedEntry(
    now: Micros,
    topic: number,
    policy: EventLogRules,
    event: RunEvent,
    manualIds: readonly OperationId[],
    record: OperationRecord | undefined,
  ): EventLogEntry | null {
    const { entries, packedEntryKeys } = this;
    const oldest = Math.max(
      0,
      packedEntryKeys.length - MERGE_SEARCH_LINES * this.world.services.length,
    );
    for (let i = packedEntryKeys.length - 1; i >= oldest; i--) {
      if (packedEntryKeys[i] !== topic) continue;
      const entry = entries[i]!;
      if (policy.atOnce && entry.lastAt !== now) continue;
      if (
        manualIds !== entry.manualOperations &&
        String(manualIds) !== String(entry.manualOperations)
      )
        continue;
      if (policy.joins?.(entry.event, event, entry.record, record) === false) continue;
      if (now - entry.lastAt > MERGE_WINDOW || !this.canMerge(event)) return null;
      return entry.ownerToken === this.ownerToken
        ? entry
        : (entries[i] = { ...entry, ownerToken: this.ownerToken });
    }
    return null;
  }

  /**
   * Returns true if the event may be merged into an earlier log line. Commits and the starts of
   * quorum rounds normally get a line each. Under background traffic they are merged too, or they
   * would flood the log.
   */
  private canMerge(event: RunEvent): boolean {
    const { kind } = event;
    if (kind === 'gathering') return event.have > 1 || this.hasGeneratedTraffic;
    return kind !== 'committed' || this.hasGeneratedTraffic;
  }

  private get hasGeneratedTraffic(): boolean {
    const history = this.attached?.history;
    return history?.at(history.length - 1)?.byHand === false;
  }

  private lineOf(entry: EventLogEntry): EventLogLine {
    const {
      sequenceNumber,
      firstAt,
      lastAt,
      repeatCount,
      slot,
      listedIds,
      policy,
      event,
      historyLength,
    } = entry;
    const operations = [...new Set(policy.names?.(event))].flatMap(
      (id) => this.attached?.history.operationAt(id, historyLength) ?? [],
    );
    return {
      serial: sequenceNumber,
      first: firstAt,
      last: lastAt,
      count: repeatCount,
      slot,
      event,
      all: listedIds,
      operations,
    };
  }
}
