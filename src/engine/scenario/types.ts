/**
 * A run as data: Run = Scenario + mode + settings + seed + interventions + engineRevision. Everything here is
 * plain JSON. The valibot schema in schema.ts validates it and must stay equal to these types.
 */
import type { Latency } from '../format/latency.ts';
import type { Level } from '../format/level.ts';
import type { InvariantName } from '../measure/invariants.ts';
import type { Change, Key, MessageClass, Micros, Replacement } from '../model.ts';
import type { ProtocolSettings } from '../protocol/index.ts';
import type { Mode } from '../protocol/modes.ts';
import type { KeySettings } from './key-schema.ts';

export type { KeySettings, Latency, Level, Mode };

/** Bumped whenever a golden trace changes or an older run would come out otherwise; revisions.ts says how. */
export const ENGINE_REVISION = 5;

/**
 * What a message is for. Where question and answer share a class, the answer is told apart:
 * `vote-reply` is the answer to a request for a vote. `copy-reply` acknowledges a copy; where it has no
 * latency of its own it takes that of `answer`.
 */
export type LatencyClass =
  MessageClass | 'vote-reply' | 'beat-reply' | 'repair-reply' | 'copy-reply';
export type ClassLatencies = Partial<Record<LatencyClass, Latency>>;

/**
 * How long a message takes from the site `from` to the site `to`, in place of the sum over the fibres
 * of its way. A longer way than the shortest takes longer in proportion.
 */
export interface PathLatency {
  from: string;
  to: string;
  latency: Latency;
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
  /** Site ids. */
  a: string;
  b: string;
  /** One way, from a to b and from b to a. Routes are chosen by it alone. */
  latency: Latency;
  /** From b to a, where that way takes another time. */
  reverse?: Latency;
  /** By class of message, both ways, in place of `latency` and `reverse`. */
  classes?: ClassLatencies;
  /** Probability 0..1 that a message entering is lost; see `transport`. */
  loss?: number;
  /**
   * Probability 0..1 that a message between two hosts, entering here first, arrives twice. Requests that
   * are passed on and their answers never do: "failed" must stay certain.
   */
  duplication?: number;
  /** Bytes a second, each way: larger messages take longer. Absent = size takes no time. */
  capacity?: number;
  /** Only changes how the map draws it. Absent: a cable. */
  medium?: 'satellite';
}

export interface Host {
  id: string;
  site: string;
  /** Journal sync: latency of one group commit; absent = 0, effects leave at once. */
  disk?: Latency;
  /** Clock offset in micros (coordinators stamp with it). */
  clockOffset?: Micros;
  /** Micros that its clock gains in a true second, its timers with it; negative: it runs slow. */
  clockDrift?: number;
  /** Work on one input of any service here, in place of the service's own; absent = the service's. */
  serviceMicros?: Micros;
  /** How many inputs may wait here; one more is refused (`overload`). Default 32. */
  queue?: number;
}

/** Each protocol's own settings stand under its name. */
export interface ServiceSettings extends ProtocolSettings {
  /** Which protocol runs, and how: protocol/modes.ts. */
  mode: Mode;
  /** Whether `--mode` and the rule switch apply to this service. */
  switchable?: boolean;
  hosts: string[];
  /** Work on one input at each of its hosts; absent = none, nothing ever waits. */
  serviceMicros?: Micros;
  /** Initial data per key. */
  initial: Record<Key, number>;
  /** What keys hold that are no wallets, by their names or the beginning that several share. */
  keys?: Record<Key, KeySettings>;
  /** How its people's phones ask what became of a payment that is Pending; absent = only their owners do. */
  checks?: Checks;
  /** Overrides of the mode's preset: */
  read?: Level | number;
  write?: Level | number;
  quorum?: 'strict' | 'sloppy';
  readRepair?: 'off' | 'async' | 'blocking';
}

/** No check waits for the reply to the one before. */
export interface Checks {
  /** From Pending to the first check, and from that to the second. */
  first: Micros;
  pause: Micros;
  /** Each further pause is so many times the one before. */
  growth: number;
  /** Checks for one payment. */
  most: number;
}

/** A client: a phone (named, acts by hand) or one of a crowd (has a workload). */
export interface ClientSettings {
  id: string;
  /** Where the person is; must be a site id or carry its own coordinates via `lon`/`lat`. */
  site: string;
  lon?: number;
  lat?: number;
  service: string;
  /** Host that coordinates for this client. */
  host: string;
  /** One-way time between the client and its host's site. */
  access: Latency;
  /** Deadline of one operation. */
  deadline: Micros;
  /** Its phone offers no change: who looks at a station's board announces nothing. */
  onlyReads?: boolean;
  /** How often to retry a failed operation before the deadline; 0 = never. */
  retries?: number;
  /**
   * How long without any answer until the same request is sent again, as often as `retries` says; whoever
   * has seen it must not do it twice. Absent = only what was refused is tried again.
   */
  retryAfter?: Micros;
  /** Wallet key of a named phone. */
  key?: Key;
  workload?: Workload;
  /** Reads what another client wrote; in place of a workload. */
  follows?: Follows;
}

/** Every acknowledged change of `client` is read back here, `after` micros after it was answered. */
export interface Follows {
  client: string;
  after: Micros;
}

/** Open loop: operation i has its instant, kind and key drawn from (client, i). */
export interface Workload {
  kind: 'open-loop';
  gapMin: Micros;
  gapMax: Micros;
  start: Micros;
  /** Absent = until the end. */
  end?: Micros;
  keys: Key[];
  /** Whole-number weight of each key; absent = all alike. */
  weights?: number[];
  /** Share of checks (reads), 0..1; the rest are payments. */
  readShare: number;
  /** Payments are uniform whole rupees in [payMin, payMax]. */
  payMin: number;
  payMax: number;
  /** Changes set the balance to such an amount, whatever it was, in place of paying from it. */
  blind?: boolean;
  /** Such a change writes the time at which it is sent, in whole milliseconds, in place of an amount. */
  writesTime?: boolean;
  /** Share of such changes that remove the balance, 0..1: it reads as nothing until somebody sets it. */
  removeShare?: number;
  /** What a change does with the amount; default `pay`. */
  change?: 'pay' | 'add';
  /** Changes pay one of them through a service between banks; each is an address, or the beginning of several. */
  payees?: Key[];
  /** From start to end everybody comes so many times as often. */
  rush?: { start: Micros; end: Micros; times: number };
}

/**
 * Customers with family wallets of their own, never the phones': they become clients `crowd-1`... and
 * keys `family-1`... when the scenario is resolved (crowd.ts). `--set crowd.size=200` lets them in.
 */
export interface Crowd {
  /** Customers; 0 = nobody. */
  size: number;
  /** Its customers are numbered before the scenario's clients, so that adding a client leaves their requests as they are. */
  first?: boolean;
  /** Default: the scenario's first. */
  service?: string;
  /** Where they stand and who coordinates for them, in turn; default: at each host of the service. */
  at?: { site: string; host: string }[];
  /** Wallets; default: one for every two customers. */
  keys?: number;
  /** Zipf exponent: how much more the first wallets are used than the last; default 0 = all alike. */
  skew?: number;
  /** Rupees in each wallet at the start. */
  balance: number;
  access: Latency;
  deadline: Micros;
  gapMin: Micros;
  gapMax: Micros;
  start: Micros;
  /** Absent = until the end. */
  end?: Micros;
  readShare: number;
  payMin: number;
  payMax: number;
}

/**
 * A named cut; `groups` gives sides their names (words key) and members (host ids). A side without one
 * is called by its places.
 */
export interface NamedCut {
  id: string;
  fibres: string[];
  /** By fibre: where along it (per mille from end a) the cut is drawn; default 500. */
  where?: number[];
  /** Its cables stay whole: what the hosts of its first group send dies at all other hosts. */
  oneWay?: boolean;
  groups: { name: string; hosts: string[] }[];
}

export interface Scenario {
  version: 1;
  name: string;
  duration: Micros;
  detectionDelay: Micros;
  /**
   * What becomes of a message that a fibre loses. tcp (the default): its sender sends it again, and what
   * follows on the same connection waits for it. datagram: it is gone.
   */
  transport?: 'tcp' | 'datagram';
  sites: Site[];
  fibres: Fibre[];
  /** One way each; pairs that are not named take what their fibres take. */
  paths?: PathLatency[];
  /** Added to every crossing of a fibre that joins two regions, in micros. */
  remoteExtra?: Micros;
  hosts: Host[];
  services: Record<string, ServiceSettings>;
  clients: ClientSettings[];
  crowd?: Crowd;
  cuts: NamedCut[];
  /** Scripted faults and acts; same union as the user's hands. */
  timeline: TimelineEntry[];
  /** What it promises, and under which modes or strategies. */
  invariants?: Invariant[];
  /** Sets of settings by name; a run's setting `strategy` chooses one. They come before its mode. */
  strategies?: Record<string, Setting[]>;
  /** What the page looks at: a service, and one of its keys; absent: the first phone's, else the first. */
  shown?: Looked;
  /**
   * The system that it belongs to: the name of a built-in one, or all of its record but the scenario. Only
   * `systemOf` reads it. A resolved scenario does not have it.
   */
  system?: string | Record<string, unknown>;
}

export interface Looked {
  service: string;
  key: Key;
}

/** A path into the scenario, as `--set` takes it, and what is put there. */
export interface Setting {
  path: string;
  value: string | number | boolean | (string | number)[];
}

/** A promise: measured in every run, owed under the modes and strategies of `promisedIn`. */
export interface Invariant {
  name: InvariantName;
  promisedIn: string[];
  note?: string;
}

/**
 * Everything that acts from outside, versioned by the link's version. `at` > 0. Same microsecond:
 * interventions come first, in list order (scenario timeline before the user's).
 */
export type Intervention =
  /** `at` per fibre: where along it (per mille from end a) it was cut; default 500. */
  | { kind: 'cut'; at: Micros; fibres: string[]; where?: number[] }
  | { kind: 'heal'; at: Micros; fibres: string[] }
  | { kind: 'crash'; at: Micros; host: string }
  | { kind: 'restart'; at: Micros; host: string }
  | { kind: 'invoke'; at: Micros; client: string; act: Act }
  /**
   * Directed pairs of hosts, [from, to]; one way is one pair. block: what the first sends dies where
   * it arrives at the second. hold: it waits there until `release`, and is then delivered in the
   * order in which it arrived. Clients' own legs are not concerned.
   */
  | {
      kind: 'block' | 'unblock' | 'hold' | 'release';
      at: Micros;
      pairs: [from: string, to: string][];
    }
  /**
   * A paused host keeps its state, takes no input and fires no timer. What arrives waits (4,096
   * messages at most, the rest die of a full queue) and comes in, in order, on `resume`; so do
   * timers that ran out. Its disk goes on; what the disk has finished leaves on `resume`.
   */
  | { kind: 'pause' | 'resume'; at: Micros; host: string }
  /** From now on the host's clock shows the true time plus `offset` micros: what it stamps with. */
  | { kind: 'skew'; at: Micros; host: string; offset: Micros }
  /**
   * `fibres.ID.loss` (0..1), `fibres.ID.extra` (micros added one way), `hosts.ID.disk` (micros added
   * to a sync): for messages that enter the fibre, and syncs that begin, from now on.
   */
  | { kind: 'set'; at: Micros; path: string; value: number }
  /** Crossings of these fibres take 3 times as long, lose 5 % more, and the fibres flap: what enters is lost. */
  | { kind: 'storm'; at: Micros; fibres: string[]; duration: Micros }
  /**
   * From now on a client is where that host is (home, if it began with that one) and uses it; its
   * access and its session go with it.
   */
  | { kind: 'move'; at: Micros; client: string; host: string }
  /**
   * From now on an operator wants these hosts of a service, and no others, to decide. Every copy that is
   * up and not paused hears it; whoever leads brings it about (`raft.membership`). Dynamo ignores it.
   */
  | { kind: 'members'; at: Micros; service: string; hosts: string[] }
  /**
   * From now on the service has this mode. Every copy acts by itself, with what it has; one that is down
   * or paused does it when it is back. What is open at that moment fails (a check) or is unknown.
   */
  | { kind: 'switch'; at: Micros; service: string; mode: Mode }
  /** A person refuses the client's next request in its machine's place, or `tells` its next read a number. */
  | { kind: 'answer'; at: Micros; client: string; tells?: number }
  /**
   * What a hand does to one message. drop: it dies where it is, and nobody sends it again. double: it is
   * sent once more. hold: it goes as far as its receiver, and waits there for `release`, or for `duration`.
   * A message of an operation that is not on its way is met when it comes, while its client waits.
   */
  | {
      kind: 'message';
      at: Micros;
      deed: MessageDeed;
      message: MessageName;
      /** Of a hold; absent = until it is released. */
      duration?: Micros;
    };

/** By its `id` settings move it (`timeline.ID.at`) or leave it out (`timeline.ID.off`). `by`: who decided it. */
export type TimelineEntry = Intervention & { id?: string; by?: string; off?: boolean };

export type MessageDeed = 'drop' | 'double' | 'hold' | 'release';

/**
 * A message by what it is for, never by its number: under another rule other messages leave, and in another
 * order, while operation i of a client is the same under every rule, as its weather is. So a hand that drops
 * the answer to Asha's payment drops it under each of them, and one that drops what is passed on to a leader
 * does nothing where nobody leads. (The key of its weather would not do: behind the same answer each rule has
 * another chain of messages.)
 */
export interface MessageName {
  class: MessageClass;
  /** Hosts. Absent: between a client and the host it uses, a request there or an answer back. */
  between?: [from: string, to: string];
  /** A client's own request that one host passes on to another, or what came of it there. */
  relayed?: true;
  /** The operation it serves: whose, and which of theirs, counted from 0. Absent: none. */
  serves?: { client: string; operation: number };
  /** Which of several alike that are on their way, in the order in which they left; default 0. */
  nth?: number;
}

/** What a phone's owner asks for: check = read, pay = update. */
export type Act =
  { kind: 'check'; key: Key } | { kind: 'change'; key: Key; change: Change | Replacement };

export interface Run {
  /** A built-in scenario's name, or a whole scenario. */
  scenario: string | Scenario;
  /** Applied to every switchable service; absent = the scenario's own. */
  mode?: Mode;
  /**
   * `--set path=value`, applied in order after `mode`. `asShipped`, true or false, is no field of the
   * scenario: what nobody has set is then as etcd, Cassandra and Dynamo ship it. Neither is `strategy`.
   */
  settings: Setting[];
  seed: number;
  interventions: Intervention[];
  engineRevision: number;
}
