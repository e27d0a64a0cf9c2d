/**
 * Defines `Mechanism`, the plain JSON that configures a view. A view is a picture that explains how
 * a system works. The configuration chooses the kind of view, and the requests and hosts to draw.
 * Each field is described in docs/system-fields.md.
 */
import type { Micros } from '../model.ts';
import type { OperationFilter } from '../reading/types.ts';

/**
 * Selects the requests that a view draws. If `service` is absent, it defaults to the service that
 * the UI is showing.
 */
export type MechanismFilter = Pick<
  OperationFilter,
  'service' | 'key' | 'site' | 'client' | 'payee' | 'operation' | 'manual' | 'from'
>;

interface Named {
  /**
   * The view's id. If it is set, the view's texts have the keys `mechanism.ID.*` instead of
   * `mechanism.*`.
   */
  readonly id?: string;
  /**
   * If true, the view is the main content. The map shrinks to make room, and is hidden on a phone
   * screen.
   */
  readonly large?: boolean;
}

/** Configures the view that counts requests by state, such as waiting or answered. */
export interface QueueMechanism extends Named, MechanismFilter {
  readonly view: 'queue';
  /** If true, the view also shows the payments that were debited twice because of a retry. */
  readonly repeatedDebits?: boolean;
  /**
   * The minimum number of requests that the view is scaled for, so that different runs can be
   * compared.
   */
  readonly total?: number;
}

/** Configures the view that shows which replicas hold which writes. */
export interface LogMechanism extends Named, MechanismFilter {
  readonly view: 'log';
  /**
   * How writes are shown. `count`, the default, summarises the whole run. `write` gives each recent
   * write a column, and ignores the request filter.
   */
  readonly by?: 'count' | 'write';
  /**
   * If true, then after a repair the view highlights the writes that a replica had missed during
   * the partition.
   */
  readonly catchUp?: boolean;
  /** The replicas that get a row. */
  readonly hosts?: readonly string[];
}

/** A filter that selects the requests for one row (lane) of a view. */
export interface LaneFilter extends MechanismFilter {
  readonly id: string;
}

/** Configures the view that draws requests in rows (lanes). */
export interface LanesMechanism extends Named, MechanismFilter {
  readonly view: 'lanes';
  /**
   * What each row (lane) represents. The default is `call` if clients make multi-step payments, and
   * `request` otherwise.
   */
  readonly by?: 'request' | 'median' | 'time' | 'replica' | 'call';
  /** The lanes to draw. Each lane represents the requests that match its filter. */
  readonly lanes?: readonly LaneFilter[];
  /** The minimum length of the time axis, so that different runs can be compared. */
  readonly span?: Micros;
}

/** Configures the view of the value that each replica holds. */
export interface ValuesMechanism extends Named {
  readonly view: 'values';
  readonly hosts?: readonly string[];
}

/** Configures the view that draws messages as a space-time diagram. */
export interface SequenceMechanism extends Named {
  readonly view: 'sequence';
  /**
   * Which messages are drawn: those of the user's requests (`request`, the default), or those of
   * Raft's elections (`vote`).
   */
  readonly by?: 'request' | 'vote';
  /** The start of the time axis. */
  readonly from: Micros;
  /** The length of the time axis. */
  readonly span: Micros;
  /**
   * The ids of the clients and hosts to draw, from top to bottom. A client and a host with the same
   * id share a row.
   */
  readonly rows: readonly string[];
  /** If set, a second diagram shows the same run without this client's requests. */
  readonly without?: string;
}

/** Configures the view that draws Raft's logs with the term of each entry. */
export interface TermsMechanism extends Named {
  readonly view: 'terms';
  readonly hosts?: readonly string[];
  /** Earlier points in time to show. Each gets its own panel once the run has passed it. */
  readonly moments?: readonly Micros[];
}

/** Configures the chart of the busiest machine's load over time. */
export interface LoadMechanism extends Named, MechanismFilter {
  readonly view: 'load';
  /**
   * The minimum height of the chart's vertical axis, in multiples of the machine's capacity, so
   * that different runs can be compared.
   */
  readonly ceiling?: number;
  /**
   * The rows of request results under the chart. A request is counted in the first row whose filter
   * it matches.
   */
  readonly lanes?: readonly LaneFilter[];
  readonly span?: Micros;
}

/**
 * Configures the view of waiting times. The `operation` filter applies only to the measured
 * latency. The request counts include every kind of operation.
 */
export interface WaitsMechanism extends Named, MechanismFilter {
  readonly view: 'waits';
  readonly span?: Micros;
}

/**
 * Configures the view of how a write spreads to the replicas. The view prefers to show the user's
 * recent write, or a write that a read missed. Otherwise it shows a write from `site`.
 */
export interface SpreadMechanism extends Named, Pick<MechanismFilter, 'site'> {
  readonly view: 'spread';
  readonly hosts?: readonly string[];
}

interface OrderMechanism extends Named {
  readonly view: 'order';
  readonly span?: Micros;
}

/** The configuration of a view that shows a system's internals, such as its log or its queue. */
export type Mechanism =
  | LoadMechanism
  | WaitsMechanism
  | SpreadMechanism
  | OrderMechanism
  | QueueMechanism
  | LogMechanism
  | LanesMechanism
  | ValuesMechanism
  | SequenceMechanism
  | TermsMechanism;

/** The maximum number of rows (replicas, lanes or partition sides) that fit on a phone screen. */
export const MAX_VIEW_ROWS = 5;
