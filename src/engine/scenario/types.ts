/**
 * Run = scenario + mode + settings + seed + interventions + engineRevision, all plain JSON. The valibot schema in
 * schema.ts validates these types and must match them.
 */
import type { LatencySpec } from '../validation/latency.ts';
import type { ConsistencyLevelName } from '../validation/level.ts';
import type { InvariantName } from '../measure/invariants.ts';
import type { Change, Key, MessageClass, Micros, Replacement } from '../model.ts';
import type { ProtocolSettings } from '../protocol/index.ts';
import type { Mode } from '../protocol/modes.ts';
import type { RetryPolicy } from '../workload/retry.ts';
import type { PolicySettings } from '../protocol/policy/settings.ts';
import type { KeySettings } from './key-schema.ts';

export type { KeySettings, LatencySpec, ConsistencyLevelName, Mode };

/** Bumped when a golden trace or the outcome of an older run changes. See revisions.ts. */
export const ENGINE_REVISION = 5;

/**
 * The kinds of message that can each have their own latency. `copy-reply` is the acknowledgement of a replicated write;
 * its latency defaults to that of `answer`.
 */
export type LatencyClass =
  | MessageClass
  | 'vote-reply'
  | 'beat-reply'
  | 'repair-reply'
  | 'copy-reply';
export type ClassLatencies = Partial<Record<LatencyClass, LatencySpec>>;

/**
 * Latency from site `from` to site `to`, overriding the sum over the route's links. Scaled up in proportion when
 * the route is longer than the shortest one.
 */
export interface PathLatency {
  from: string;
  to: string;
  latency: LatencySpec;
  classes?: ClassLatencies;
}

export interface Site {
  id: string;
  lon: number;
  lat: number;
  /** Datacentre for LOCAL levels; sites without one share the default. */
  region?: string;
}

export interface Fibre {
  id: string;
  /** The ids of the sites at the link's two ends, `a` and `b`. */
  a: string;
  b: string;
  /** One-way latency in both directions. Routing uses only this value. */
  latency: LatencySpec;
  /** Latency from b to a, if it differs from `latency`. */
  reverse?: LatencySpec;
  /** Latency per message class, in both directions. Overrides `latency` and `reverse`. */
  classes?: ClassLatencies;
  /** Probability (0..1) that a message entering the link is lost. See `Scenario.transport`. */
  loss?: number;
  /**
   * Probability (0..1) that a message between hosts, starting on this link, arrives twice. Forwarded requests and their
   * replies are exempt, so a request reported as failed never takes effect.
   */
  duplication?: number;
  /** Bandwidth in bytes per second in each direction. Undefined means unlimited. */
  capacity?: number;
  /** Affects only how the map draws the link. Absent means a cable. */
  medium?: 'satellite';
}

export interface Host {
  id: string;
  site: string;
  /** Latency of one journal sync (group commit). Undefined means 0: effects are released at once. */
  disk?: LatencySpec;
  /** Clock offset in microseconds. Affects the timestamps that coordinators assign. */
  clockOffset?: Micros;
  /** Microseconds that the host's clock and timers gain per true second. Negative means slow. */
  clockDrift?: number;
  /** Processing time per input on this host. Overrides each service's `serviceMicros`. */
  serviceMicros?: Micros;
  /** Maximum number of queued inputs; further ones are rejected with `overload`. Default 32. */
  queue?: number;
  /** With `requests`, `queue` counts and rejects only client requests, never replication. Default `inputs`. */
  queueCounts?: 'inputs' | 'requests';
}

/** Protocol-specific settings are nested under the protocol's name. */
export interface ServiceSettings extends ProtocolSettings {
  /** Selects the protocol and its preset. See protocol/modes.ts. */
  mode: Mode;
  /** Whether `--mode` and the UI's mode switch apply to this service. */
  switchable?: boolean;
  hosts: string[];
  /** Processing time per input at each host. Undefined means 0, so inputs never queue. */
  serviceMicros?: Micros;
  /** Initial data per key. */
  initial: Record<Key, number>;
  /** Data types of keys that are not wallets, by key name or key prefix. */
  keys?: Record<Key, KeySettings>;
  /** How clients poll the status of a pending payment. Undefined means that they check only when the user asks. */
  checks?: Checks;
  /** How the service's clients retry after a refusal or timeout. Each attempt has its own deadline. */
  retry?: RetryPolicy;
  /** `read`, `write`, `quorum` and `readRepair` override the mode's preset. */
  read?: ConsistencyLevelName | number;
  write?: ConsistencyLevelName | number;
  quorum?: 'strict' | 'sloppy';
  readRepair?: 'off' | 'async' | 'blocking';
  policy?: PolicySettings;
}

/** Polling schedule for a pending payment. A poll does not wait for the previous poll's reply. */
export interface Checks {
  /**
   * Delay from when a payment becomes pending to the first poll. `pause` is the delay from the first poll to the
   * second.
   */
  first: Micros;
  pause: Micros;
  /** Backoff factor applied to each further pause. */
  growth: number;
  /** Maximum number of polls per payment. */
  most: number;
}

/** A client: either a named person driven by the user or a script, or a background client with a workload. */
export interface ClientSettings {
  id: string;
  /** The client's site id. `lon` and `lat` optionally give the client its own coordinates. */
  site: string;
  lon?: number;
  lat?: number;
  service: string;
  /** Host that coordinates for this client. */
  host: string;
  /** One-way latency between the client and its host's site. */
  access: LatencySpec;
  /** Deadline of one operation. */
  deadline: Micros;
  /** True if the client's on-screen phone offers only reads, as for someone viewing a station's display board. */
  onlyReads?: boolean;
  /** If true, this client's reads go to the leader even if the service normally reads locally. */
  linearizableReads?: boolean;
  /** How often to retry a failed operation before the deadline; 0 = never. */
  retries?: number;
  /**
   * Timeout after which an unanswered request is resent, up to `retries` times; receivers must deduplicate it.
   * Undefined means only rejected requests are retried.
   */
  retryAfter?: Micros;
  /** The wallet key of a named, user-driven client. */
  key?: Key;
  workload?: Workload;
  /** Makes this client read back another client's writes. Replaces `workload`. */
  follows?: Follows;
}

/** Reads back each acknowledged write of `client`, `after` microseconds after its reply. */
export interface Follows {
  client: string;
  after: Micros;
}

/** Open-loop workload: the time, kind and key of operation i are drawn from (client, i). */
export interface Workload {
  kind: 'open-loop';
  gapMin: Micros;
  gapMax: Micros;
  start: Micros;
  /** When the workload stops. Undefined means at the end of the run. */
  end?: Micros;
  keys: Key[];
  /** Integer weight of each key. Undefined means uniform. */
  weights?: number[];
  /** Fraction of operations (0..1) that are reads; the rest are payments. */
  readShare: number;
  /** Payments are uniform whole rupees in [payMin, payMax]. */
  payMin: number;
  payMax: number;
  /** If true, writes overwrite the balance with the drawn amount instead of paying from it. */
  blind?: boolean;
  /** If true, a blind write stores its send time in whole milliseconds instead of an amount. */
  writesTime?: boolean;
  /** Fraction of blind writes (0..1) that delete the balance. It reads as empty until set again. */
  removeShare?: number;
  /** Whether a write subtracts (`pay`, the default) or adds the amount. */
  change?: 'pay' | 'add';
  /** Payee addresses or address prefixes. Each write pays one of them through an interbank service. */
  payees?: Key[];
  /** Multiplies the request rate by `times` between `start` and `end`. */
  rush?: { start: Micros; end: Micros; times: number };
}

/**
 * Background clients with their own wallets, separate from those of the named clients. crowd.ts expands them into
 * clients `crowd-1`... and keys `family-1`... Enable with `--set crowd.size=200`.
 */
export interface Crowd {
  /** Number of background clients; 0 means none. */
  size: number;
  /**
   * If true, background clients get the lowest client indexes. Random draws depend on the index, so adding another
   * client then leaves their requests unchanged.
   */
  first?: boolean;
  /** The service that the background clients use. Defaults to the scenario's first. */
  service?: string;
  /** Sites and coordinators, assigned round-robin. Defaults to the hosts of the service. */
  at?: { site: string; host: string }[];
  /** Number of wallets. Defaults to one for every two clients. */
  keys?: number;
  /** Zipf exponent of wallet popularity. The default, 0, is uniform. */
  skew?: number;
  /** Rupees in each wallet at the start. */
  balance: number;
  access: LatencySpec;
  deadline: Micros;
  gapMin: Micros;
  gapMax: Micros;
  start: Micros;
  /** When the background clients stop. Undefined means at the end of the run. */
  end?: Micros;
  readShare: number;
  payMin: number;
  payMax: number;
}

/**
 * A predefined partition. `groups` gives each side a name (an i18n key) and its host ids. An unnamed side is
 * labelled with its sites.
 */
export interface NamedCut {
  id: string;
  fibres: string[];
  /** Where the cut is drawn on each link, in per mille from end a. Default 500. */
  where?: number[];
  /** If true, links stay intact and messages from the first group's hosts to all others are dropped. */
  oneWay?: boolean;
  groups: { name: string; hosts: string[] }[];
}

export interface Scenario {
  version: 1;
  name: string;
  duration: Micros;
  detectionDelay: Micros;
  /**
   * How link loss is handled. `tcp` (default): the message is retransmitted and blocks later ones on its
   * connection. `datagram`: the message is gone.
   */
  transport?: 'tcp' | 'datagram';
  sites: Site[];
  fibres: Fibre[];
  /** Directional latency overrides. Unlisted site pairs use the latencies of their links. */
  paths?: PathLatency[];
  /** Extra latency of every link between two regions, in microseconds. */
  remoteExtra?: Micros;
  hosts: Host[];
  services: Record<string, ServiceSettings>;
  clients: ClientSettings[];
  crowd?: Crowd;
  /** An admission queue for all clients, admitting `rate` requests per second. 0 or absent means no limit. */
  waitingRoom?: { rate: number };
  cuts: NamedCut[];
  /** Scripted faults and requests, of the same kinds as the user's interventions. */
  timeline: TimelineEntry[];
  /** Invariants to check, each with the modes or strategies that guarantee it. */
  invariants?: ScenarioInvariant[];
  /** Named sets of settings, selected by a run's `strategy` setting and applied before its mode. */
  strategies?: Record<string, Setting[]>;
  /**
   * The service and key that the UI displays. Defaults to those of the first user-driven client, else to the first
   * key.
   */
  shown?: ScenarioFocus;
  /**
   * The case study (demos, metrics and text) for this scenario: a built-in one's name, an inline definition, or `{
   * variantOf }` to use another scenario's. Removed on resolving.
   */
  system?: string | Record<string, unknown>;
}

export interface ScenarioFocus {
  service: string;
  key: Key;
}

/** An override of one scenario field, with a path as in `--set`. */
export interface Setting {
  path: string;
  value: string | number | boolean | (string | number)[];
}

/** An invariant measured in every run but guaranteed only in the modes and strategies of `promisedIn`. */
export interface ScenarioInvariant {
  name: InvariantName;
  promisedIn: string[];
  note?: string;
}

/**
 * An external action on a run, versioned with the share link format. `at` must be > 0. Within a microsecond,
 * interventions run before other events, in list order, scenario timeline first.
 */
export type Intervention =
  /** `where` is the position of the cut on each link, in per mille from end a. Default 500. */
  | { kind: 'cut'; at: Micros; fibres: string[]; where?: number[] }
  | { kind: 'heal'; at: Micros; fibres: string[] }
  | { kind: 'crash'; at: Micros; host: string }
  | { kind: 'restart'; at: Micros; host: string }
  | { kind: 'invoke'; at: Micros; client: string; act: ClientRequest }
  /**
   * Acts on directed host pairs [from, to]. `block` drops messages on arrival. `hold` queues them there until
   * `release`, which delivers them in arrival order. Client traffic is unaffected.
   */
  | {
      kind: 'block' | 'unblock' | 'hold' | 'release';
      at: Micros;
      pairs: [from: string, to: string][];
    }
  /**
   * A paused host keeps its state but handles no input or timers. Up to 4,096 messages queue (the rest are
   * dropped); they and expired timers are handled in order on `resume`. Disk syncs continue, but their effects
   * wait for `resume`.
   */
  | { kind: 'pause' | 'resume'; at: Micros; host: string }
  /** Sets the host's clock, used for timestamps, to true time plus `offset` microseconds. */
  | { kind: 'skew'; at: Micros; host: string; offset: Micros }
  /**
   * Sets `fibres.ID.loss` (0..1), `fibres.ID.extra` (µs added one way) or `hosts.ID.disk` (µs added per sync). Affects
   * only messages and syncs that start later. `waitingRoom.rate` limits admitted requests per second; 0 removes the
   * limit.
   */
  | { kind: 'set'; at: Micros; path: string; value: number }
  /** The links get 3 times the latency and 5% more loss. They also flap, losing messages while down. */
  | { kind: 'storm'; at: Micros; fibres: string[]; duration: Micros }
  /**
   * Moves a client to the host's site (or back home, for its original host) and makes that host its coordinator.
   * The client keeps its access latency and session.
   */
  | { kind: 'move'; at: Micros; client: string; host: string }
  /**
   * Requests a Raft membership change to exactly these voters. Every replica that is up and not paused gets the
   * request, and the leader carries it out (`raft.membership`). Dynamo ignores it.
   */
  | { kind: 'members'; at: Micros; service: string; hosts: string[] }
  /**
   * Forced failover: after `delay`, `host` becomes leader of `hosts` (default: only itself) with its current log.
   * Writes that it lacks are rolled back. Dynamo ignores it.
   */
  | {
      kind: 'takeover';
      at: Micros;
      service: string;
      host: string;
      hosts?: string[];
      delay?: Micros;
    }
  /**
   * Asks the leader to transfer leadership to `host`, with `hosts` as the new voters. No write is lost. Dynamo ignores
   * it.
   */
  | { kind: 'transfer'; at: Micros; service: string; host: string; hosts?: string[] }
  /**
   * Switches the service's mode. Each replica converts its own state independently, on recovery if it is down or
   * paused. Pending reads fail; other pending operations get an unknown outcome.
   */
  | { kind: 'switch'; at: Micros; service: string; mode: Mode }
  /**
   * Lets the user play the host: the client's next request is rejected or, if `tells` is set, its next read returns
   * that value.
   */
  | { kind: 'answer'; at: Micros; client: string; tells?: number }
  /**
   * Acts on one message. `drop` loses it with no retransmission. `double` sends it again. `hold` keeps it at its
   * receiver until `release` or for `duration`. If an operation's message is not in flight yet, the action applies
   * once it is sent, provided the client is still waiting.
   */
  | {
      kind: 'message';
      at: Micros;
      deed: MessageAction;
      message: MessageName;
      /** How long a `hold` lasts. Undefined means until released. */
      duration?: Micros;
    };

/**
 * `id` lets settings move the entry (`timeline.ID.at`) or disable it (`timeline.ID.off`). `by` names the person or
 * party that decided on it.
 */
export type TimelineEntry = Intervention & { id?: string; by?: string; off?: boolean };

export type MessageAction = 'drop' | 'double' | 'hold' | 'release';

/**
 * Identifies a message by its purpose, such as "the reply to this client's third operation". Unlike a message id, this
 * still finds the message when the run is replayed in another mode.
 */
export interface MessageName {
  class: MessageClass;
  /** Sending and receiving host. Undefined means a request or reply between a client and its host. */
  between?: [from: string, to: string];
  /** True for a client request forwarded between hosts, or the reply to it. */
  relayed?: true;
  /** The operation that the message belongs to, if any: the client and its 0-based operation index. */
  serves?: { client: string; operation: number };
  /** Index among matching in-flight messages, in send order. Default 0. */
  nth?: number;
}

/** A request made by the user or a script: `check` is a read, `change` is a write. */
export type ClientRequest =
  | { kind: 'check'; key: Key }
  | { kind: 'change'; key: Key; change: Change | Replacement };

export interface Run {
  /** A built-in scenario's name, or a whole scenario. */
  scenario: string | Scenario;
  /** Applied to every switchable service. Undefined keeps the scenario's own modes. */
  mode?: Mode;
  /**
   * `--set path=value` overrides, applied in order after `mode`. Two paths are not scenario fields: `strategy`,
   * and the boolean `asShipped`, which gives unset options the defaults of etcd, Cassandra and Dynamo.
   */
  settings: Setting[];
  seed: number;
  interventions: Intervention[];
  engineRevision: number;
}
