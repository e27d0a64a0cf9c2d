import type { HeldVersion, Key, Operation, Reply, Request } from '../../model.ts';

/**
 * The state machine that Raft replicates. `apply` mutates `state`, must be deterministic, and must
 * return a reply for every request.
 */
export interface StateMachine<S extends object = object> {
  initial(): S;
  /**
   * Returns true if the state machine deduplicates this request itself, so that no client session
   * is needed.
   */
  deduplicates?(request: Request): boolean;
  /** Applies the command logged at `index` in `term`. Raft fills in the reply's `answeredBy`. */
  apply(state: S, request: Request, index: number, term: number): Reply;
  read(state: S, op: Operation): Reply;
  clone(state: S): S;
  /** Returns a plain, immutable value from which `restore` can rebuild the state. */
  snapshot(state: S): unknown;
  restore(snapshot: unknown): S;
  versions(state: S): readonly HeldVersion[];
  /** Returns the entry that `versions` has for one key, without building the whole list. */
  versionOf?(state: S, key: Key): HeldVersion | undefined;
}
