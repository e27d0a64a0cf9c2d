/**
 * A state machine wrapper that carries data over when a service switches to Raft. Requests are
 * refused until a majority of replicas have put their old data in the log. The other replicas' old
 * data may arrive later. It never overwrites a write made since the switch, so replies that were
 * already sent stay valid. For a CRDT, late data is merged in.
 */
import { recordBase, recordedBaseOf } from '../../causality/provenance.ts';
import { compareVersionsByStamp } from '../../causality/stamp.ts';
import { EMPTY_VERSION_VECTOR, joinVectors } from '../../causality/version-vector.ts';
import type { DataKindLookup } from '../../datatypes/record.ts';
import { walletKindForEveryKey } from '../../datatypes/wallet/record.ts';
import { INITIAL_VERSION_ID } from '../../model.ts';
import type {
  Content,
  HeldVersion,
  Key,
  Operation,
  ReplicaId,
  Reply,
  Request,
  Value,
  VersionId,
} from '../../model.ts';
import type { StateMachine } from '../state-machine/types.ts';
import { majoritySizeOf } from './state.ts';

/**
 * A log command used after a switch to Raft. `merge` is either one replica's data from before the
 * switch, or 'open', the signal to start serving clients. The `op` field of `Request` is unused.
 */
export interface MergeRequest extends Request {
  readonly merge: { readonly from: ReplicaId; readonly versions: readonly HeldVersion[] } | 'open';
}

export interface MergingMachineState {
  readonly inner: object;
  /** The replicas that have submitted the data they held before the switch to Raft. */
  submittedBy: readonly ReplicaId[];
  isOpen: boolean;
  /** Each key's newest version on any replica before the switch to Raft; for a CRDT, the merge of all its versions. */
  readonly merged: Map<Key, HeldVersion>;
}

interface Snapshot extends Omit<MergingMachineState, 'inner' | 'merged'> {
  readonly inner: unknown;
  readonly merged: readonly (readonly [Key, HeldVersion])[];
}

export const isMergeRequest = (request: Request): request is MergeRequest => 'merge' in request;

/**
 * Returns true if `a` wins over `b` under last-write-wins, the rule that the service used before it
 * switched to Raft.
 */
const newer = (a: HeldVersion, b: HeldVersion): boolean => compareVersionsByStamp(a, b) > 0;

/**
 * Wraps a state machine so that it inherits the replicas' data after a switch to Raft. It serves no operations until a
 * majority of `voters` have submitted their data.
 */
export function createMergingStateMachine<S extends object>(
  machine: StateMachine<S>,
  voters: readonly ReplicaId[],
  kindOf: DataKindLookup = walletKindForEveryKey,
): StateMachine<MergingMachineState> {
  const innerOf = ({ inner }: MergingMachineState): S => inner as S;
  const need = majoritySizeOf(voters);

  const valueOf = (state: MergingMachineState, key: Key): Value =>
    machine.read(innerOf(state), { f: 'read', key }).seen!;

  const take = (
    state: MergingMachineState,
    version: HeldVersion,
    request: Request,
    index: number,
    term: number,
  ): void => {
    const { key, value } = version;
    const current = valueOf(state, key);
    const merged = state.merged.get(key);
    const written = current.id !== INITIAL_VERSION_ID && current.id !== merged?.value.id;
    const put = (id: VersionId, content: Content): void => {
      const op: Operation = { f: 'write', key, ...content };
      machine.apply(innerOf(state), { id, client: request.client, op }, index, term);
    };
    const { join } = kindOf(key);
    if (join) {
      put(written ? current.id : value.id, join(current, value));
      const known = joinVectors(
        merged?.merged ?? EMPTY_VERSION_VECTOR,
        version.merged ?? EMPTY_VERSION_VECTOR,
      );
      state.merged.set(key, { ...version, merged: known });
      return;
    }
    if (written || (merged && !newer(version, merged))) return;
    const { id, ...content } = value;
    put(id, content);
    const base = recordedBaseOf(value);
    if (base) recordBase(valueOf(state, key), base);
    state.merged.set(key, version);
  };

  /**
   * Builds the refusal for a request that arrives too early: after a switch to Raft, but before the
   * voters' old data is merged. The refusal reports how many voters have sent their data.
   */
  const refusal = ({ submittedBy }: MergingMachineState): Reply => {
    const have = voters.filter((id) => submittedBy.includes(id)).length;
    const gathered = { have, of: voters.length, need };
    return { outcome: 'failed', why: 'no-leader', answeredBy: [], gathered };
  };

  return {
    initial: () => ({
      inner: machine.initial(),
      submittedBy: [],
      isOpen: false,
      merged: new Map(),
    }),
    apply(state, request, index, term) {
      if (!isMergeRequest(request)) {
        return state.isOpen ? machine.apply(innerOf(state), request, index, term) : refusal(state);
      }
      const { merge } = request;
      if (merge === 'open') state.isOpen = true;
      else {
        for (const version of merge.versions) take(state, version, request, index, term);
        state.submittedBy = [...state.submittedBy, merge.from];
      }
      return { outcome: 'ok', answeredBy: [] };
    },
    read: (state, op) => (state.isOpen ? machine.read(innerOf(state), op) : refusal(state)),
    clone: (state) => ({
      ...state,
      inner: machine.clone(innerOf(state)),
      merged: new Map(state.merged),
    }),
    snapshot: (state): Snapshot => ({
      ...state,
      inner: machine.snapshot(innerOf(state)),
      merged: [...state.merged],
    }),
    restore(snapshot) {
      const { inner, merged, ...rest } = snapshot as Snapshot;
      return { ...rest, inner: machine.restore(inner), merged: new Map(merged) };
    },
    versions: (state) => machine.versions(innerOf(state)),
  };
}
