/** The kernel's own invariants. run/assertions.ts switches them on, so the page's bundle has only the calls. */
import type { FailAssertion, Micros } from '../model.ts';
import type { Flight, ReplicaView, Slot } from './ports.ts';
import type { KernelSpec } from './spec.ts';

export interface KernelAssertions {
  /** Called before a kernel takes steps. Returns the function to call afterwards, even if a step threw. */
  enter(spec: KernelSpec, clock: { readonly now: Micros }): () => void;
  advancing(now: Micros, to: Micros): void;
  scheduling(now: Micros, at: Micros): void;
  sent(flight: Flight): void;
  delivering(flight: Flight): void;
  stepping(replica: ReplicaView): void;
  syncing(replica: { readonly slot: Slot; readonly appended: number }, synced: number): void;
}

export const kernelAssertions: { active: KernelAssertions | null } = { active: null };

/** `at` is told which replica the current event concerns, or a negative number if none does. */
export const createKernelAssertions = (
  fail: FailAssertion,
  at: (slot: Slot) => void,
): Omit<KernelAssertions, 'enter'> => ({
  // The comparisons of times are negated, so that NaN fails them too.
  advancing(now, to) {
    at(-1);
    if (!(to >= now)) fail('time-never-goes-back', { to });
  },
  scheduling(now, due) {
    if (!(due >= now)) fail('no-event-in-the-past', { due });
  },
  sent({ kind, sentAt, dueAt }) {
    if (!(dueAt > sentAt)) fail('a-message-takes-time', { kind, dueAt });
  },
  delivering({ id, kind, to, status }) {
    at(to);
    if (status === 'delivered' || status === 'died')
      fail('a-message-ends-once', { id, kind, status });
  },
  stepping({ slot, up, paused }) {
    at(slot);
    if (!up || paused) fail('only-a-running-replica-steps', { up, paused });
  },
  syncing({ slot, appended }, synced) {
    if (synced <= appended) return;
    at(slot);
    fail('only-appended-records-are-synced', { synced, appended });
  },
});
