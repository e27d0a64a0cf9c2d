/** Records every change of a replica's active policy rule, since the event log keeps only recent lines. */
import { ChunkedList } from '../history/chunked-list.ts';
import type { CloneableObserver, Slot } from '../kernel/ports.ts';
import type { Micros } from '../model.ts';
import type { PolicyNote } from '../protocol/policy/notes.ts';

export interface PolicyChange extends Pick<PolicyNote, 'rule'> {
  readonly time: Micros;
  readonly slot: Slot;
  /** The measurements that triggered the rule change. Null if a crash or a protocol switch caused it. */
  readonly seen: PolicyNote['seen'] | null;
}

export class PolicyLog implements CloneableObserver {
  private recordedChanges = new ChunkedList<PolicyChange>();
  private replicasWithActiveRule = new Set<Slot>();

  get changes(): readonly PolicyChange[] {
    return this.recordedChanges.items;
  }

  noted(time: Micros, slot: Slot, note: { readonly kind: string }): void {
    if (note.kind !== 'policy-changed') return;
    const { rule, seen } = note as PolicyNote;
    this.recordedChanges.push({ time, slot, rule, seen });
    if (rule) this.replicasWithActiveRule.add(slot);
    else this.replicasWithActiveRule.delete(slot);
  }

  crashed(time: Micros, slot: Slot): void {
    if (this.replicasWithActiveRule.delete(slot))
      this.recordedChanges.push({ time, slot, rule: null, seen: null });
  }

  stepped(time: Micros, slot: Slot, { kind }: { readonly kind: string }): void {
    if (kind === 'started') this.crashed(time, slot);
  }

  clone(): PolicyLog {
    const copy = new PolicyLog();
    copy.recordedChanges = this.recordedChanges.clone();
    copy.replicasWithActiveRule = new Set(this.replicasWithActiveRule);
    return copy;
  }
}
