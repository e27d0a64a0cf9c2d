/**
 * Works out which message caused which, so that the UI can draw causal chains. A step is one
 * replica's handling of one input. Message A caused message B if the step that received A is the
 * step that sent B.
 */
import type { OperationId } from '../model.ts';
import { hashText, mixHash } from './random.ts';
import type { Endpoint, Flight, Slot } from './ports.ts';
import type { TransitMessage } from './transit.ts';

/** Builds the id of one step, which is one replica's handling of one input. The id is unique within the run. */
const stepId = (at: Endpoint, cause: number, depth: number, index: number): string =>
  `${at} ${cause} ${depth} ${index}`;

/** Returns the id of the step (a replica's handling of one input) that sent this message. */
export function sendingStepId(flight: Flight): string {
  // The cast is safe, because every `Flight` that the kernel creates is a `TransitMessage`.
  const { from, reason } = flight as TransitMessage;
  const { cause, depth, index } = reason;
  return stepId(from, cause, depth, index);
}

/**
 * Returns the id of the step (a replica's handling of one input) that this message triggers at its
 * receiver.
 */
export function receivingStepId(flight: Flight): string {
  const { from, to, cause, depth, index, classIndex, status } = flight as TransitMessage;
  const stepIndex = status === 'died' ? index : mixHash(mixHash(index, from), classIndex);
  return stepId(to, cause, depth + 1, stepIndex);
}

/** The start of a causal chain: an attempt of a client operation, a timer firing or a replica booting. */
export type ChainOrigin =
  | { readonly kind: 'attempt'; readonly id: OperationId; readonly attempt: number }
  | { readonly kind: 'timer'; readonly slot: Slot; readonly timer: string }
  | { readonly kind: 'boot'; readonly slot: Slot };

const BOOT = 'boot';

/**
 * Decodes a message's `cause` id into the origin of its causal chain: a client request, a timer or
 * a replica's boot.
 *
 * For a timer, the id holds only a hash of the timer's name and its replica. So the function tries
 * each name in `timers` with each of the `slots` replicas, and returns null if no hash matches.
 */
export function decodeChainOrigin(
  cause: number,
  timers: readonly string[],
  slots: number,
): ChainOrigin | null {
  if (cause >= 0) return { kind: 'attempt', id: Math.floor(cause / 128), attempt: cause % 128 };
  const timerAndSlotHash = Math.floor((-1 - cause) / 2 ** 20);
  for (const timer of [BOOT, ...timers]) {
    const hash = hashText(timer);
    for (let slot = 0; slot < slots; slot++) {
      if (mixHash(hash, slot) >>> 0 !== timerAndSlotHash) continue;
      return timer === BOOT ? { kind: 'boot', slot } : { kind: 'timer', slot, timer };
    }
  }
  return null;
}
