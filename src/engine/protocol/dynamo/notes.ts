/** The recorded reasons for a Dynamo replica's steps: kinds and parameters, never display text. */
import type { Key, OperationId, ReplicaId, VersionId } from '../../model.ts';

export type DynamoNote =
  /** A coordinator starts an operation's read or write phase on the replicas `asked`. */
  | {
      readonly kind: 'coordinated';
      readonly operation: OperationId;
      readonly key: Key;
      readonly phase: 'read' | 'write';
      readonly asked: readonly ReplicaId[];
    }
  /** The request was refused before sending, because too few replicas are believed alive. */
  | {
      readonly kind: 'unavailable';
      readonly operation: OperationId;
      readonly key: Key;
      readonly phase: 'read' | 'write';
      readonly have: number;
      readonly of: number;
      readonly need: number;
    }
  | {
      readonly kind: 'acknowledged';
      readonly operation: OperationId;
      readonly key: Key;
      readonly by: readonly ReplicaId[];
    }
  /** Too few replicas responded in time. A write may still take effect. */
  | {
      readonly kind: 'timed-out';
      readonly operation: OperationId;
      readonly key: Key;
      readonly phase: 'read' | 'write';
      readonly answered: readonly ReplicaId[];
    }
  | {
      readonly kind: 'hint-stored';
      readonly owner: ReplicaId;
      readonly key: Key;
      readonly version: VersionId;
    }
  | {
      readonly kind: 'hint-handed-off';
      readonly owner: ReplicaId;
      readonly versions: readonly VersionId[];
    }
  /** No hint was stored, because the owner has been down longer than the hint window. */
  | {
      readonly kind: 'no-hint';
      readonly owner: ReplicaId;
      readonly key: Key;
      readonly version: VersionId;
    }
  | {
      readonly kind: 'read-repaired';
      readonly key: Key;
      readonly version: VersionId;
      readonly replicas: readonly ReplicaId[];
    }
  /** Last-write-wins dropped a version that the winner does not descend from. */
  | {
      readonly kind: 'superseded';
      readonly key: Key;
      readonly kept: VersionId;
      readonly dropped: VersionId;
    }
  | { readonly kind: 'anti-entropy-round'; readonly peer: ReplicaId }
  | {
      readonly kind: 'anti-entropy-found-difference';
      readonly peer: ReplicaId;
      readonly keys: readonly Key[];
    }
  | { readonly kind: 'suspected'; readonly replica: ReplicaId }
  | { readonly kind: 'alive-again'; readonly replica: ReplicaId };

/** All note kinds. Each must occur in a golden trace. */
export const DYNAMO_NOTES = [
  'coordinated',
  'unavailable',
  'acknowledged',
  'timed-out',
  'hint-stored',
  'hint-handed-off',
  'no-hint',
  'read-repaired',
  'superseded',
  'anti-entropy-round',
  'anti-entropy-found-difference',
  'suspected',
  'alive-again',
] as const satisfies readonly DynamoNote['kind'][];
