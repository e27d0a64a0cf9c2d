/** The inspector's view of a Dynamo replica, as plain data of bounded size. */
import { merkleTree, rootOf } from '../../causality/merkle.ts';
import type { Stamp } from '../../causality/stamp.ts';
import type { Key, Micros, ReplicaId, VersionId } from '../../model.ts';
import type { ReplicaInspection } from '../record.ts';
import { isOwner } from './store.ts';
import type { DynamoState } from './types.ts';

/** Maximum number of keys, and of hints, that the inspector shows. */
export const ROWS_SHOWN = 48;

export interface InspectedVersion {
  readonly key: Key;
  readonly id: VersionId;
  readonly data: number | null;
  readonly stamp: Stamp;
}

export interface DynamoInspection extends ReplicaInspection {
  readonly protocol: 'dynamo';
  readonly versions: readonly InspectedVersion[];
  readonly keys: number;
  readonly hints: readonly (InspectedVersion & {
    readonly owner: ReplicaId;
    readonly storedAt: Micros;
  })[];
  readonly hintCount: number;
  /** The replicas that this one suspects are down. */
  readonly suspected: readonly ReplicaId[];
  /** For each peer, the Merkle root over the keys that both replicas own. */
  readonly roots: readonly { readonly peer: ReplicaId; readonly root: number }[];
}

export function inspectDynamo(state: DynamoState): DynamoInspection {
  const { peers, store, hints, suspected } = state;
  const versions = [...store.values()].map(({ key, value, stamp }) => ({
    key,
    id: value.id,
    data: value.data,
    stamp,
  }));
  const shown = versions.slice(0, ROWS_SHOWN);
  const hinted = hints.list
    .slice(0, ROWS_SHOWN)
    .map(({ owner, storedAt, version: { key, value, stamp } }) => ({
      owner,
      storedAt,
      key,
      id: value.id,
      data: value.data,
      stamp,
    }));
  return {
    protocol: 'dynamo',
    operations: [...shown, ...hinted].map(({ id }) => id),
    versions: shown,
    keys: versions.length,
    hints: hinted,
    hintCount: hints.list.length,
    suspected: [...suspected].sort((a, b) => a - b),
    roots: peers.map((peer) => ({ peer, root: rootWith(state, versions, peer) })),
  };
}

/** The Merkle root over the keys shared with `peer`, as anti-entropy computes it. */
function rootWith(
  state: DynamoState,
  versions: readonly InspectedVersion[],
  peer: ReplicaId,
): number {
  return rootOf(merkleTree(versions.filter(({ key }) => isOwner(state, key, peer))))[0]!.hash;
}
