import type { Key, OperationId, ReplicaId, VersionId } from '../../model.ts';
import type { Ballot } from './paxos/ballot.ts';

/** Fields shared by the events of one Paxos attempt at a client operation. */
interface Attempt {
  readonly operation: OperationId;
  readonly key: Key;
  readonly ballot: Ballot;
}

/** An event that a Paxos proposer reports to explain what it did. */
export type PaxosNote =
  /** A proposer started a Paxos prepare round. `again` is true for every attempt but the first. */
  | (Attempt & { readonly kind: 'paxos-prepared'; readonly again: boolean })
  | (Attempt & { readonly kind: 'paxos-promised'; readonly by: readonly ReplicaId[] })
  /**
   * The proposer learned of an earlier proposal that was accepted but perhaps not committed. It now
   * proposes the earlier value again.
   */
  | (Attempt & { readonly kind: 'paxos-finishing'; readonly version: VersionId })
  /** The proposer found that an earlier Paxos attempt had already decided this operation. */
  | (Attempt & { readonly kind: 'paxos-recognised' })
  /** The proposer sent its proposal, which is based on the version `read`. */
  | (Attempt & {
      readonly kind: 'paxos-proposed';
      readonly read: VersionId;
      readonly empty: boolean;
    })
  | (Attempt & {
      readonly kind: 'paxos-chosen';
      readonly version: VersionId;
      readonly by: readonly ReplicaId[];
    })
  /** Acceptors have promised the `higher` ballot, so the proposer backs off. */
  | (Attempt & {
      readonly kind: 'paxos-lost';
      readonly round: 'prepare' | 'propose';
      readonly higher: Ballot;
      /**
       * Set if the proposer gives up because only a minority of the acceptors accepted its
       * proposal.
       */
      readonly isPartial?: true;
    });

/** An event that a Dynamo replica reports to explain what it did. */
export type DynamoNote =
  | PaxosNote
  /** A coordinator started the read or write phase of an operation. */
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
  /**
   * Last-write-wins discarded the version `dropped`, although the `winner` was written without
   * knowledge of it.
   */
  | {
      readonly kind: 'superseded';
      readonly key: Key;
      readonly winner: VersionId;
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
