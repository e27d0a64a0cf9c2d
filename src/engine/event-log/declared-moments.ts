/** The moments of a user's protocol. It reports no events, so they are read from the state that it declares. */
import type { ReplicaView, Slot } from '../kernel/ports.ts';
import { RaftSafety } from '../measure/raft-safety.ts';
import type { Micros } from '../model.ts';
import { Moments } from './moments.ts';

/** A violation within a log's first entries is one of the whole log, and looking no further keeps a long run cheap. */
const ENTRIES_CHECKED = 200;

export class DeclaredMoments extends Moments {
  private views: readonly ReplicaView[] = [];
  /** By service. */
  private safeties: RaftSafety[] = [];
  /** By slot. A log is a new object whenever its replica's state has changed. */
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
    const safety = (this.safeties[service] ??= new RaftSafety(
      this.views.filter((one) => one.service === service).length,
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

  override clone(): Moments {
    const copy = new DeclaredMoments();
    copy.safeties = this.safeties.map((safety) => safety.clone());
    copy.logs = this.logs.slice();
    return super.clone(copy);
  }
}
