/**
 * The engine's facade: one Run, simulated. What the worker, the command line and the tests use.
 * (Interfaces here; `createSimulation` lives in compose.ts.)
 */
import type { SessionStatus } from '../checker/verdict.ts';
import type { ChronicleLine } from '../chronicle/happenings.ts';
import type { Moments } from '../chronicle/moments.ts';
import type { Shown } from '../data/record.ts';
import type { OperationRecord } from '../history/history.ts';
import type { History } from '../history/recorder.ts';
import type { Flight, ReplicaView } from '../kernel/ports.ts';
import type { Measures } from '../measure/measures.ts';
import type { Part } from '../measure/part.ts';
import type { Content, ClientId, Key, Micros, OperationId, ReplicaFacts, Value } from '../model.ts';
import type { Inside, Powers } from '../protocol/record.ts';
import type { Flows } from './flows.ts';
import type { Look } from './look.ts';
import type { Intervention, MessageName, Mode, Run, Scenario } from './types.ts';

export type * from '../measure/measures.ts';
export type { Look } from './look.ts';

/** Why an intervention was refused instead of recorded (one that changes nothing). */
export type Refusal =
  { kind: 'changes-nothing' } | { kind: 'in-the-past' } | { kind: 'unknown-entity'; what: string };

/** An event worth a sentence: a protocol note or a kernel fact, with its moment. */
export interface NoteRecord {
  readonly time: Micros;
  /** Replica slot, or -1. */
  readonly slot: number;
  readonly note: { readonly kind: string; readonly [parameter: string]: unknown };
}

/** Faults in force, by the scenario's ids; what is as the scenario has it is left out. */
export interface Faults {
  /** Directed pairs of hosts: what the first sends dies, or waits, where it reaches the second. */
  readonly blocked: readonly (readonly [from: string, to: string])[];
  readonly held: readonly (readonly [from: string, to: string])[];
  readonly fibres: Readonly<Record<string, FibreFault>>;
  readonly hosts: Readonly<Record<string, HostFault>>;
  /** Clients who were moved, and the host they use now. */
  readonly moved: Readonly<Record<string, string>>;
  /** Absent while no hand has touched a single message. */
  readonly messages?: MessageFaults;
}

export interface MessageFaults {
  /** By the numbers of their flights, those that a hand holds. */
  readonly held: Readonly<Record<number, MessageName>>;
  /** When hands acted on a message that does not exist in this run. */
  readonly inVain: readonly Micros[];
}

/** A fibre that somebody has changed, or that is in a storm. */
export interface FibreFault {
  /** Probability that a message entering it is lost, a storm's share not counted. */
  readonly loss: number;
  /** Micros added to every crossing. */
  readonly extra: Micros;
  /** When the storm over it ends; null = none. */
  readonly stormUntil: Micros | null;
}

export interface HostFault {
  readonly paused: boolean;
  /** Messages that wait for it to resume. */
  readonly waiting: number;
  /** What its clock shows beyond the true time, in micros. */
  readonly clockOffset: Micros;
  /** Micros added to every sync of its disk. */
  readonly diskExtra: Micros;
}

export interface Simulation {
  readonly run: Run;
  readonly scenario: Scenario;
  /** Time of the last event processed, or the last `runUntil` target. */
  readonly now: Micros;
  /** Events processed so far. */
  readonly events: number;
  /** Messages handed to the network so far, client legs included, and their fates. */
  readonly messages: { readonly sent: number; readonly delivered: number; readonly lost: number };
  /** Processes every event with time <= t. */
  runUntil(t: Micros): void;
  /** Time of the next event or scripted act, or Infinity. */
  nextAt(): Micros;
  /** Adds an intervention at `at` > now. Refuses, with a reason, one that would change nothing. */
  intervene(intervention: Intervention): Refusal | null;
  /**
   * Feeds one that a Run has recorded, as if it had been in the Run from the start: unjudged, since
   * under another rule the same hand may change nothing. Throws when `at` is past or a name unknown.
   */
  replay(intervention: Intervention): void;
  clone(): Simulation;
  /** 16 hex digits over every event so far. */
  traceHash(): string;
  /** First 32 bits of it, unsigned: what a link carries. */
  prefixHash(): number;

  readonly history: readonly OperationRecord[];
  /** The same for who looks at a few: no array is made of them. */
  readonly operations: Pick<History, 'length' | 'at' | 'ofClient'>;
  /** Operations made by hand, in the order of invocation. */
  readonly hands: readonly OperationRecord[];
  operation(id: OperationId): OperationRecord | undefined;
  /** What replicas noted; nothing unless the simulation was told to keep it. */
  readonly notes: readonly NoteRecord[];
  /** When they noted anything, and when others led than before; nothing where no chronicle is kept. */
  readonly moments: Pick<Moments, 'times' | 'led'>;
  /** What happened, as lines to be told: the newest, oldest first. Bounded. */
  readonly chronicle: readonly ChronicleLine[];
  /** `part`: of some keys of one service alone; messages, samples and convergence are always everybody's. */
  measures(part?: Part): Measures;
  /** How a client stands with the four session guarantees. */
  session(client: ClientId): SessionStatus;

  /** Replicas by slot; facts and the value of a key, for signs. */
  readonly replicas: readonly ReplicaView[];
  facts(slot: number): ReplicaFacts | undefined;
  held(slot: number, key: Key): Value | undefined;
  /** What a key holds before any operation. */
  begins(service: string, key: Key): Content;
  /** What is shown of this key where it is more than rupees; else null. */
  show(service: string, key: Key, content: Content): Shown | null;
  /** Whether who knows `content` would see something else if they knew `other`, too: where the key merges. */
  lacks(service: string, key: Key, content: Content, other: Content): boolean;
  /** By slot, what somebody is told who looks there now; null: nothing. Of other services' slots, too. */
  looks(service: string, key: Key): readonly (Look | null)[];
  /** The newest that it keeps for another replica in whose place it stands. */
  hinted(slot: number, key: Key): Value | undefined;
  /** Composed of the whole engine: its services may be given another mode. */
  readonly whole: boolean;
  /** The mode that a service has now: somebody may have switched it. */
  mode(service: string): Mode;
  /** Hosts that keep a copy of a service's key. */
  keepers(service: string, key: Key): readonly string[];
  /**
   * Hosts that decide about a key by more than half of each group, as far as those `among` know: each
   * side of a cut may have heard another word. Under Dynamo, those that keep it.
   */
  deciders(service: string, key: Key, among: readonly string[]): readonly (readonly string[])[];
  /**
   * What each of a service's hosts among `joined` could do for a client if it heard none but them; null
   * under Raft, where deciders tell.
   */
  powers(service: string, key: Key, joined: readonly string[]): readonly Powers[] | null;
  /** All that the inspector shows of a replica; undefined while it is down. */
  inside(slot: number): Inside | undefined;
  /** In flight now, and those that died within the last `recentDeaths` (2 s at most). */
  flights(recentDeaths: Micros): readonly Flight[];
  /** By host: inputs that wait or are being worked on; 0 where nothing takes time. */
  readonly queues: readonly number[];
  /** Cut fibres now: per mille position, or -1 when whole. Indexed like scenario.fibres. */
  readonly cuts: readonly number[];
  /** What else is wrong now, beyond cuts and crashes. */
  readonly faults: Faults;
  /** Null: no service calls another. */
  readonly flows: Flows | null;
}
