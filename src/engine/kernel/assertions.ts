/**
 * Checks of the kernel's own invariants. run/assertions.ts switches them on, but only in tests and
 * random testing. The app's bundle therefore contains the calls to the checks, but not the checks
 * themselves.
 */
import type { FailAssertion, Micros } from '../model.ts';
import type { Flight, ReplicaView, Slot } from './ports.ts';
import type { KernelSpec } from './spec.ts';

/**
 * The checks that the kernel calls as it works. Each checks the invariants of one action, such as
 * advancing the clock or sending a message.
 */
export interface KernelAssertions {
  /**
   * Called before a kernel processes a batch of events. Returns a function that the kernel must
   * call after the batch, even if an event threw.
   */
  enter(spec: KernelSpec, clock: { readonly now: Micros }): () => void;
  advancing(now: Micros, to: Micros): void;
  scheduling(now: Micros, at: Micros): void;
  sent(flight: Flight): void;
  delivering(flight: Flight): void;
  stepping(replica: ReplicaView): void;
  syncing(replica: { readonly slot: Slot; readonly appended: number }, synced: number): void;
}

/** Holds the checks that every kernel runs. `active` is null while assertions are switched off. */
export const kernelAssertions: { active: KernelAssertions | null } = { active: null };

/**
 * Creates the kernel's invariant checks, which call `fail` when an invariant is broken.
 *
 * So that a failure can name the replica involved, the checks pass each event's replica index (its
 * `Slot`) to `setCurrentReplica`. They pass a negative number if the event concerns no replica.
 */
export const createKernelAssertions = (
  fail: FailAssertion,
  setCurrentReplica: (slot: Slot) => void,
): Omit<KernelAssertions, 'enter'> => ({
  // The next three checks are written as negations, such as `!(to >= now)`. These comparisons are
  // false for NaN, so a NaN time fails the check too.
  advancing(now, to) {
    setCurrentReplica(-1);
    if (!(to >= now)) fail('time-never-goes-back', { to });
  },
  scheduling(now, due) {
    if (!(due >= now)) fail('no-event-in-the-past', { due });
  },
  sent({ kind, sentAt, dueAt }) {
    if (!(dueAt > sentAt)) fail('a-message-takes-time', { kind, dueAt });
  },
  delivering({ id, kind, to, status }) {
    setCurrentReplica(to);
    if (status === 'delivered' || status === 'died')
      fail('a-message-ends-once', { id, kind, status });
  },
  stepping({ slot, up, paused }) {
    setCurrentReplica(slot);
    if (!up || paused) fail('only-a-running-replica-steps', { up, paused });
  },
  syncing({ slot, appended }, synced) {
    if (synced <= appended) return;
    setCurrentReplica(slot);
    fail('only-appended-records-are-synced', { synced, appended });
  },
});
