/**
 * Records the times of leadership changes and safety violations for a user-written Raft. Such a
 * protocol reports no events, so they are derived from the state that it declares.
 */
import type { ReplicaView, Slot } from '../kernel/ports.ts';
import { RaftSafetyChecker } from '../measure/raft-safety.ts';
import type { Micros } from '../model.ts';
import { ProtocolEventTimes } from './moments.ts';

/**
 * How many entries at the start of a log are checked for safety violations. The limit keeps a long
 * run cheap. It causes no false alarms, because a violation in these entries is also a violation in
 * the whole log.
 */
const ENTRIES_CHECKED = 200;

export class CustomProtocolEventTimes extends ProtocolEventTimes {
  private views: readonly ReplicaView[] = [];
  /** The checker of Raft's safety properties for each service, indexed by service. */
  private safeties: RaftSafetyChecker[] = [];
  /**
   * The log that each replica last declared, indexed by replica slot. Whenever a replica's state
   * changes, its log is a new object, so changes can be detected by identity.
   */
  private logs: unknown[] = [];

  attach(views: readonly ReplicaView[]): void {
    this.views = views;
  }

  stepped(now: Micros, slot: Slot): void {
    const view = this.views[slot];
    if (!view?.state || view.protocol.agreesBy === 'log') return;
    const { protocol, state, service, id } = view;
    const declared = protocol.log?.(state);
    if (!declared || declared === this.logs[slot]) return;
    this.logs[slot] = declared;
    const safety = (this.safeties[service] ??= new RaftSafetyChecker(
      this.views.filter((other) => other.service === service).length,
    ));
    const { role, term, commitIndex } = protocol.facts(state);
    const leads = role === 'leader';
    const hasLed = safety.latest[id]?.role === 'leader';
    this.noted(now, slot, {
      kind: leads === hasLed ? 'changed' : leads ? 'became-leader' : 'stepped-down',
    });
    const log = declared.entries
      .slice(1, ENTRIES_CHECKED + 1)
      .map((entry) => ({ term: entry.term, request: entry.request?.id ?? 0 }));
    const known = safety.violations.length;
    safety.observe(id, now, { role, term, log, commitIndex: Math.min(commitIndex, log.length) });
    if (safety.violations.length > known) this.unsafe = [...this.unsafe, now];
  }

  override clone(): ProtocolEventTimes {
    const copy = new CustomProtocolEventTimes();
    copy.safeties = this.safeties.map((safety) => safety.clone());
    copy.logs = this.logs.slice();
    return super.clone(copy);
  }
}
