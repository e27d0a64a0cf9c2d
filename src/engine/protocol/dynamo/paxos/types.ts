import type {
  Key,
  Micros,
  OperationId,
  ReplicaId,
  Reply,
  Request,
  VersionId,
} from '../../../model.ts';
import type { QuorumRequirement } from '../levels.ts';
import type { DynamoVersion } from '../types.ts';
import type { Ballot } from './ballot.ts';

/** The result of a client's write, kept so that a retry gets the same reply and has no second effect. */
export interface DecidedWriteResult {
  readonly id: OperationId;
  readonly reply: Omit<Reply, 'answeredBy'>;
}

export interface Proposal {
  readonly ballot: Ballot;
  /** The key's next version. It is null in a no-op proposal, which leaves the key unchanged. */
  readonly version: DynamoVersion | null;
  /** The result of each client's latest write to this key, including the write now being proposed. */
  readonly results: readonly DecidedWriteResult[];
}

export interface ProposalWithVersion extends Proposal {
  readonly version: DynamoVersion;
}

/** The state that an acceptor must keep for one key across crashes. It is immutable. */
export interface Acceptor {
  /** The acceptor rejects any proposal below this ballot. */
  readonly promised: Ballot;
  /** The highest proposal that the acceptor has accepted. `committed` is true once it is known to be chosen. */
  readonly accepted: Proposal | null;
  readonly committed: boolean;
}

/** Fields of every Paxos message: the client operation it serves, and the ballot that identifies the attempt. */
interface Header {
  readonly operation: OperationId;
  readonly key: Key;
  readonly ballot: Ballot;
}

export type PaxosMessage = Header &
  (
    | { readonly kind: 'paxos-prepare' }
    | {
        readonly kind: 'paxos-promise';
        readonly accepted: Proposal | null;
        readonly committed: boolean;
      }
    /** Rejects a Prepare or Propose message, because the acceptor has already promised the higher ballot `promised`. */
    | { readonly kind: 'paxos-reject'; readonly promised: Ballot }
    /** `missed`, if not null, is a committed proposal that the acceptor may lack and must apply before reading. */
    | { readonly kind: 'paxos-read'; readonly missed: ProposalWithVersion | null }
    | { readonly kind: 'paxos-read-reply'; readonly version: DynamoVersion }
    | { readonly kind: 'paxos-propose'; readonly proposal: Proposal }
    | { readonly kind: 'paxos-accepted' }
    /**
     * Commits a chosen proposal. `acceptor` is false if the receiver is not one of the acceptors,
     * such as a replica in another region under LOCAL_SERIAL. Such a receiver only stores the
     * version.
     */
    | {
        readonly kind: 'paxos-commit';
        readonly proposal: ProposalWithVersion;
        readonly acceptor: boolean;
      }
    | { readonly kind: 'paxos-commit-ack'; readonly versionId: VersionId }
  );

export type PaxosMessageOfKind<Kind extends PaxosMessage['kind']> = Extract<
  PaxosMessage,
  { kind: Kind }
>;

/**
 * Returns true if `message` is a Paxos message. Only Paxos messages have a ballot. The `in` test is
 * slow because messages have many shapes, so hot paths should switch on `kind` instead.
 */
export const isPaxosMessage = (message: object): message is PaxosMessage => 'ballot' in message;

export type PaxosJournalRecord =
  | { readonly kind: 'paxos-acceptor'; readonly key: Key; readonly acceptor: Acceptor }
  | { readonly kind: 'paxos-ballot'; readonly key: Key; readonly ballot: Ballot };

export type PaxosTimer =
  | `paxos/${'deadline' | 'back-off'}/${OperationId}`
  | `paxos/commit/${VersionId}`;

/** A proposer's current Paxos round, with the data collected from that round's replies. */
export type PaxosRound =
  | { readonly name: 'prepare'; readonly promises: readonly PaxosMessageOfKind<'paxos-promise'>[] }
  | {
      readonly name: 'read';
      readonly results: readonly DecidedWriteResult[];
      readonly versions: readonly DynamoVersion[];
    }
  | {
      readonly name: 'propose';
      readonly proposal: Proposal;
      /**
       * For a read, the reply to send once this proposal is chosen. A write's reply is stored in
       * the proposal's `results` instead.
       */
      readonly reply: DecidedWriteResult['reply'] | null;
      /** The acceptors that were sent the proposal and have not rejected it. */
      readonly possibleAcceptors: readonly ReplicaId[];
      readonly finishesEarlierBallot: boolean;
    }
  | { readonly name: 'commit'; readonly proposal: ProposalWithVersion }
  | { readonly name: 'back-off' };

/**
 * The Paxos state of a client operation that this replica coordinates. It is immutable, so clones
 * of the replica share it.
 */
export interface Proposer {
  readonly request: Request;
  /** The key's acceptors. `quorum` is how many of them each round needs: a majority. */
  readonly acceptors: readonly ReplicaId[];
  readonly quorum: QuorumRequirement;
  readonly ballot: Ballot;
  readonly ballotsLost: number;
  /** When the request arrived, on the monotonic clock. */
  readonly startedAt: Micros;
  readonly round: PaxosRound;
  readonly acceptedBy: readonly ReplicaId[];
}

/** A committed version, and the replicas that have yet to acknowledge it. */
interface Delivery {
  readonly version: DynamoVersion;
  readonly awaitedReplicas: readonly ReplicaId[];
}

export interface PaxosState {
  readonly acceptors: Map<Key, Acceptor>;
  /**
   * For each key, the highest ballot that this replica has proposed or seen in a rejection. Only
   * the ballots that it proposed are persisted.
   */
  readonly highestBallots: Map<Key, Ballot>;
  readonly proposers: Map<OperationId, Proposer>;
  readonly pendingCommits: Map<VersionId, Delivery>;
}
