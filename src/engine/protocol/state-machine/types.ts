import type { HeldVersion, Key, Operation, Reply, Request } from '../../model.ts';

/** The state machine that Raft replicates. `apply` mutates `state` and must be deterministic and total. */
export interface StateMachine<S extends object = object> {
  initial(): S;
  /** True if the state machine deduplicates this request itself, so no client session is needed. */
  deduplicates?(request: Request): boolean;
  /** Applies the command logged at `index` in `term`. Raft fills in the reply's `answeredBy`. */
  apply(state: S, request: Request, index: number, term: number): Reply;
  read(state: S, op: Operation): Reply;
  clone(state: S): S;
  /** A plain, immutable value from which `restore` rebuilds the state. */
  snapshot(state: S): unknown;
  restore(snapshot: unknown): S;
  versions(state: S): readonly HeldVersion[];
  /** Optional fast lookup of one key's entry in `versions`. */
  versionOf?(state: S, key: Key): HeldVersion | undefined;
}
