/**
 * The types of a space-time diagram as plain data, without text or pixel positions. Each client,
 * replica or service has a lane (its timeline). Messages are arrows between lanes, and marks are
 * labels on a lane.
 */
import type { OperationRecord } from '../history/history.ts';
import type { LossReason } from '../kernel/ports.ts';
import type { WindowFaultKind } from '../measure/outcomes/types.ts';
import type { Key, Micros, OperationId, Reply, VersionId } from '../model.ts';
import type { RaftNote } from '../protocol/raft/messages.ts';
import type { ShownValue } from './values.ts';

export interface DiagramQuery {
  /** The service that the UI is showing. */
  readonly service: string;
  /** The key that the UI is showing. */
  readonly key: Key;
  /**
   * If set, the diagram shows the requests that the user made from this time on. The range ends at
   * `until`, or at the current time if `until` is absent.
   */
  readonly from?: Micros;
  readonly until?: Micros;
  /**
   * What the diagram explains if `from` is not set: a list of requests, or the latest election. If
   * the verdict on a listed request depends on other requests, those are drawn too. The default is
   * the user's latest requests or the latest election, whichever came last.
   */
  readonly about?: readonly OperationId[] | 'election';
  /** The ids of messages that must always be drawn. */
  readonly keeps?: readonly number[];
  /**
   * The ids of the clients and hosts to draw, in lane order. By default, all participants are
   * drawn, with each side of a partition kept together.
   */
  readonly lanes?: readonly string[];
  /**
   * Optional details to draw, besides the requests, their messages, the values and the faults. The
   * list may name any detail that a lesson's `events` figure supports, and also these:
   * - `heartbeats` adds heartbeats, election timers and vote counts.
   * - `all` draws every message.
   * - `sides` draws a partition line next to clients too. This is useful when `lanes` sets the
   *   clients' positions.
   * - `appends` labels the Raft entries that hold no write, and shows why a follower refuses
   *   entries.
   */
  readonly shows?: readonly string[];
}

export type ReplicaRole = 'leader' | 'candidate' | 'follower' | 'replica' | 'down';

/** A replica's role and term, from time `at` until the lane's next state. */
export interface LaneRole {
  readonly at: Micros;
  readonly role: ReplicaRole;
  readonly term: number;
  readonly write: WriteNumber;
}

/**
 * Identifies the latest drawn write that a value is built on. The drawn writes are numbered from 1.
 * For example, 2 means that the value is the second write's result, or was derived from it. 0 means
 * that the value is built on none of the drawn writes.
 */
type WriteNumber = number;

/** A Raft replica's state in the latest election. */
export interface ElectionStatus {
  readonly votedFor: string | null;
  readonly votes: number;
  readonly majority: number;
  readonly timeoutAt: Micros | null;
}

export interface DiagramLane {
  /**
   * The id of a client, a host or a service. If a request involves several services, each service
   * has a single lane.
   */
  readonly id: string;
  readonly kind: 'client' | 'replica' | 'service';
  readonly states: readonly LaneRole[];
  readonly standing?: ElectionStatus;
}

export interface DiagramRequest {
  readonly record: OperationRecord;
  /** The index of the client's lane in `Diagram.lanes`. */
  readonly lane: number;
  /** The anomaly that the checker attributes to this request, or null if there is none. */
  readonly anomaly: 'staleRead' | 'lostWrite' | 'otherAnomaly' | null;
  /** True for a write that was rolled back, but that a live replica still holds. */
  readonly isAtRisk?: true;
  /**
   * False if the diagram does not explain the anomaly: the write that caused it is either not
   * drawn, or is itself marked as lost.
   */
  readonly isExplained: boolean;
  /**
   * True if the answer misses some writes, but all of them had already been lost. Such an answer
   * counts neither as correct nor as an anomaly.
   */
  readonly isAgreed: boolean;
  /**
   * The balance that the answer would have shown if it had included all confirmed payments. It is
   * null if the answer already includes them all, or if the request is a lost write.
   */
  readonly shouldBe: number | null;
  /** The value that a read returned, or that an update started from. */
  readonly seen: ShownValue | null;
  readonly write: WriteNumber;
  readonly stamp: Micros | null;
  /**
   * Set if this read went back in time. It is the id of an earlier read, which ended before this
   * read began and yet returned a newer value.
   */
  readonly after: OperationId | null;
}

export interface DiagramMessage {
  /** The message's id in the simulation. It is negative for a write that was never sent. */
  readonly id: number;
  readonly from: number;
  readonly to: number;
  readonly kind:
    | 'write'
    | 'repair'
    | 'request'
    | 'reply'
    | 'heartbeat'
    | 'entries'
    | 'ask'
    | 'yes'
    | 'no';
  /** The id of the drawn request that the message serves, or 0 if it serves none. */
  readonly request: OperationId;
  readonly sentAt: Micros;
  /**
   * How the message ended. `unsent` means that it was never sent, because the sender considered the
   * receiver unreachable.
   */
  readonly end: 'arrived' | 'flying' | 'waiting' | 'unsent' | LossReason;
  /**
   * The time at which the arrow ends. For a message in flight, this is when it is due to arrive.
   * For a waiting message, it is the end of the diagram.
   */
  readonly endsAt: Micros;
}

type NoteWhy<Kind> = Extract<RaftNote, { kind: Kind; why: string }>['why'];

export interface ValueMark {
  readonly is: 'value';
  readonly slot: number;
  readonly service: string;
  readonly key: Key;
  readonly version: VersionId;
  readonly value: ShownValue;
  readonly write: WriteNumber;
  /** True if the value is unchanged, and is shown again because the replica answers with it. */
  readonly isRepeat: boolean;
}

export type MarkContent =
  | ValueMark
  /**
   * A write is in the replica's log, but no read would return it yet. `value` is null if no replica
   * has applied the write.
   */
  | { readonly is: 'stored'; readonly request: OperationId; readonly value: ValueMark | null }
  | { readonly is: 'log'; readonly terms: readonly number[]; readonly isCut: boolean }
  | { readonly is: 'stands'; readonly term: number; readonly isPreVote: boolean }
  /**
   * A count of failed candidacies that are not drawn. `term` is the highest term that they reached.
   */
  | { readonly is: 'attempts'; readonly count: number; readonly term: number }
  | {
      readonly is: 'leads';
      readonly term: number;
      readonly isPromoted: boolean;
      /**
       * How long after the latest fault or leadership transfer the replica became leader. It is
       * null if the diagram does not show this time.
       */
      readonly after: Micros | null;
    }
  | {
      readonly is: 'stepsDown';
      readonly term: number;
      readonly why: NoteWhy<'stepped-down'> | null;
    }
  | { readonly is: 'refuses'; readonly why: NoteWhy<'refused-vote'> }
  /**
   * A follower refuses log entries. `index` is Raft's `prevLogIndex`: the entry before the new
   * entries, at which both logs must match.
   */
  | {
      readonly is: 'refusesEntries';
      readonly why: NoteWhy<'refused-entries'>;
      readonly index: number;
    }
  | {
      readonly is: 'reaches';
      readonly gathered: NonNullable<Reply['gathered']>;
      readonly lacksLeader: boolean;
    }
  /**
   * A label for the messages that are sent at this point: a Paxos round, a repair, or a message
   * kind of a user-written protocol.
   */
  | { readonly is: 'sends'; readonly kind: string }
  /**
   * A call from another service arrives. `request` is the drawn request on whose behalf the call is
   * made.
   */
  | {
      readonly is: 'call';
      readonly request: OperationId;
      readonly call: OperationId;
      readonly isRetry: boolean;
    }
  | { readonly is: 'fault'; readonly fault: DiagramFault }
  | {
      readonly is:
        | 'hint'
        | 'declines'
        | 'ignores'
        | 'discards'
        | 'restarts'
        | 'transfers'
        | 'members';
    };

export type DiagramMark = MarkContent & { readonly lane: number; readonly at: Micros };

export interface DiagramFault {
  readonly kind: WindowFaultKind;
  readonly from: Micros;
  /** When the fault ended, or null if it is still active at the end of the diagram. */
  readonly until: Micros | null;
  /**
   * The index of the affected lane. A partition lies between this lane and the next. The index is
   * null for a fault that affects fibres (the connections between sites).
   */
  readonly lane: number | null;
  /** The size of the fault: a clock's offset or a disk's delay. */
  readonly amount?: Micros;
  /**
   * The hosts whose messages do not reach this lane. It is set only for `block` and `hold` faults.
   */
  readonly peers?: readonly string[];
}

export interface Diagram {
  readonly from: Micros;
  readonly until: Micros;
  readonly lanes: readonly DiagramLane[];
  /** The drawn requests. This list and the three lists below are sorted by time. */
  readonly requests: readonly DiagramRequest[];
  readonly messages: readonly DiagramMessage[];
  readonly marks: readonly DiagramMark[];
  readonly faults: readonly DiagramFault[];
  /**
   * The number of messages that are hidden, although they passed between these lanes during the
   * drawn time spans.
   */
  readonly folded: number;
  /**
   * Whether the history is linearizable. It is null unless the query asked for the verdict and a
   * request has succeeded.
   */
  readonly isLinearizable: boolean | null;
}

/** Identifies a message or request that the user can select in a diagram. */
export interface DiagramPart {
  readonly kind: 'message' | 'request';
  readonly id: number;
}
