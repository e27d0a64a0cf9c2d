/** Messages between the page and the worker that replays the run for the space-time diagram. */
import type {
  ChainOrigin,
  LogEvent,
  LossReason,
  DynamoMessage,
  Flight,
  MessageClass,
  Micros,
  OperationId,
  OperationRecord,
  RaftMessage,
  ReplyMessage,
  Request,
  Run,
  Scenario,
  CustomMessage,
  HealthCheck,
  NakamotoMessage,
  TendermintMessage,
} from '../../engine/internal.ts';
import type { TraceNames } from '../../formats/history/chrome-trace.ts';
import type { DiagramStretch } from './time.ts';

export type { TraceNames };

export type DiagramSelection =
  | { readonly kind: 'message'; readonly id: number }
  | { readonly kind: 'operation'; readonly id: OperationId }
  | { readonly kind: 'note'; readonly noteName: NoteName };

export interface NoteName {
  readonly time: Micros;
  readonly slot: number;
}

export interface DiagramFilter {
  /** The latest time in the diagram. */
  readonly until: Micros;
  /** Simulated time that fits in the diagram's width, after idle periods are collapsed. */
  readonly visibleDuration: Micros;
  /** The service and key being viewed. Undefined if the run has only one to view. */
  readonly focus?: NonNullable<Scenario['shown']>;
  /** Indices of the clients that get their own row in the diagram. */
  readonly clientIndices: readonly number[];
  readonly messageClasses: readonly MessageClass[];
  /** Shows only messages to or from this endpoint: a replica's index, or -(c + 1) for client c. Null shows all. */
  readonly onlyEndpoint: number | null;
  /** Shows only this operation's messages; 0 shows all. */
  readonly onlyOperation: OperationId;
  /** If true, the diagram hides repeated events and compresses the period in which they occur. */
  readonly hidesRepeats: boolean;
  readonly selectedItem: DiagramSelection | null;
}

/** Trace export formats: `json` for Perfetto, `log` for ShiViz. */
export type TraceFormat = 'json' | 'log';

export type ToDiagramWorker =
  /** Sets the current run. Sent again after each intervention. */
  | { readonly kind: 'run'; readonly run: Run }
  /** Requests a diagram, replacing any unanswered request. */
  | { readonly kind: 'build'; readonly filter: DiagramFilter }
  /** Requests a trace file for the interval between `from` and `until`. A Perfetto trace always starts at time 0. */
  | {
      readonly kind: 'write';
      readonly format: TraceFormat;
      readonly from: Micros;
      readonly until: Micros;
      /** Display names of clients and hosts, by id. */
      readonly names: TraceNames;
    };

/** A diagram item's relation to the selected one: part of it, in its causal past, or in its causal future. */
export type CausalHighlight = 'own' | 'past' | 'future' | null;

export interface DiagramMessage extends Pick<
  Flight,
  'id' | 'from' | 'to' | 'kind' | 'messageClass' | 'serves' | 'sentAt' | 'dueAt' | 'status'
> {
  /** Time of delivery or drop; Infinity while in flight. */
  readonly endedAt: Micros;
  readonly drop: { readonly why: LossReason; readonly fibre: number; readonly at: Micros } | null;
  readonly highlight: CausalHighlight;
}

/** The protocol events that one replica logged at one instant. */
export interface DiagramNote extends NoteName {
  readonly lines: readonly LogEvent[];
  readonly highlight: CausalHighlight;
}

/**
 * For one process (row) of the space-time diagram: `pastUntil` is its last event in the selection's causal past,
 * and `futureFrom` its first event in the causal future. Each is null if there is no such event.
 */
export interface CausalRange {
  readonly endpoint: number;
  readonly pastUntil: Micros | null;
  readonly futureFrom: Micros | null;
}

export type Payload =
  | RaftMessage
  | DynamoMessage
  | HealthCheck
  | NakamotoMessage
  | TendermintMessage
  | CustomMessage
  | Request
  | ReplyMessage;

export interface DiagramMessageDetails {
  readonly kind: 'message';
  readonly message: DiagramMessage;
  readonly payload: Payload;
  /** The request, timer or boot that began the chain of messages leading to this one. Null if unknown. */
  readonly origin: ChainOrigin | null;
  /** The messages that caused this one, oldest first. `omittedCauseCount` counts older causes that are left out. */
  readonly causes: readonly DiagramMessage[];
  readonly omittedCauseCount: number;
  /** The messages sent in response to this one's delivery. */
  readonly effects: readonly DiagramMessage[];
  readonly operations: readonly OperationRecord[];
}

export type MarkDetails =
  | DiagramMessageDetails
  | { readonly kind: 'operation'; readonly operation: OperationRecord }
  | { readonly kind: 'note'; readonly note: DiagramNote };

/** Counts of the messages in the diagram's time window that are not drawn, by reason. */
export interface OmittedMessageCounts {
  /** The number of messages left out because they are to or from a client that has no row in the space-time diagram. */
  readonly hiddenClients: number;
  /** The number of messages that are not drawn because their message class is filtered out. */
  readonly hiddenKinds: number;
  /** The number of messages hidden because they repeat an earlier one. */
  readonly repeats: number;
  /** Messages beyond the cap on how many are drawn. */
  readonly overLimit: number;
}

export interface Diagram {
  readonly filter: DiagramFilter;
  readonly stretches: readonly DiagramStretch[];
  readonly messages: readonly DiagramMessage[];
  readonly notes: readonly DiagramNote[];
  readonly operations: readonly OperationRecord[];
  readonly causalRanges: readonly CausalRange[];
  readonly details: MarkDetails | null;
  readonly leftOut: OmittedMessageCounts;
}

export type FromDiagramWorker =
  | { readonly kind: 'diagram'; readonly diagram: Diagram }
  /** Progress report: the simulation has reached `time`, but not yet the requested time. */
  | { readonly kind: 'reached'; readonly time: Micros }
  | { readonly kind: 'written'; readonly text: Blob }
  | { readonly kind: 'failed'; readonly detail: string };
