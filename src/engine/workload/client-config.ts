import type { Slot } from '../kernel/ports.ts';
import type { ClientId, Key, Micros, ReplicaId } from '../model.ts';
import type { RetryPolicy } from './retry.ts';
import type { OpenLoopWorkload } from './schedule.ts';

/** A client's settings, with ids resolved to indexes. */
export interface ClientConfig {
  /** The index of the client's home site. */
  readonly place: number;
  readonly service: string;
  /**
   * The replica that this client sends requests to. `slot` is its index in the whole run, and `replica` is its index
   * within the service.
   */
  readonly slot: Slot;
  readonly replica: ReplicaId;
  /**
   * Chooses the replica to contact, for a client that routes around cuts or crashes. `cuts` has the
   * position of the cut on each fibre, or -1 if the fibre is not cut. `isUp` reports whether a
   * replica is running.
   */
  readonly nearest?: (
    cuts: readonly number[],
    isUp: (slot: Slot) => boolean,
  ) => Pick<ClientConfig, 'slot' | 'replica'>;
  /** If true, `nearest` is called again after each crash and restart. */
  readonly failsOver?: true;
  readonly deadline: Micros;
  /** The maximum number of retries of a definite failure before the deadline. */
  readonly retries: number;
  /**
   * The timeout after which an unanswered request is resent. Each resend counts against `retries`.
   */
  readonly retryAfter?: Micros;
  readonly retry?: RetryPolicy;
  readonly workload?: OpenLoopWorkload;
  readonly linearizableReads?: true;
  /** Keys whose writes are sent as CRDT `add` operations, so that concurrent writes merge. */
  readonly mergedWrites?: ReadonlySet<Key>;
  /** If set, this client reads each key that `client` writes, `after` µs after the write is acknowledged. */
  readonly follows?: { readonly client: ClientId; readonly after: Micros };
}
