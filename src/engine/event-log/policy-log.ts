/** Keeps every change that a policy made. The event log keeps only its newest lines. */
import type { Observer, Slot } from '../kernel/ports.ts';
import type { Micros } from '../model.ts';
import type { PolicyNote } from '../protocol/policy/notes.ts';

export interface PolicyChange extends Pick<PolicyNote, 'rule'> {
  readonly time: Micros;
  readonly slot: Slot;
  /** Null if the replica did not decide anything: it crashed, or the service switched protocol. */
  readonly seen: PolicyNote['seen'] | null;
}

export class PolicyLog implements Observer {
  changes: readonly PolicyChange[] = [];

  noted(time: Micros, slot: Slot, note: { readonly kind: string }): void {
    if (note.kind !== 'policy-changed') return;
    const { rule, seen } = note as PolicyNote;
    this.changes = [...this.changes, { time, slot, rule, seen }];
  }

  crashed(time: Micros, slot: Slot): void {
    if (this.changes.findLast((change) => change.slot === slot)?.rule)
      this.changes = [...this.changes, { time, slot, rule: null, seen: null }];
  }

  stepped(time: Micros, slot: Slot, { kind }: { readonly kind: string }): void {
    if (kind === 'started') this.crashed(time, slot);
  }

  clone(): PolicyLog {
    const copy = new PolicyLog();
    copy.changes = this.changes;
    return copy;
  }
}
