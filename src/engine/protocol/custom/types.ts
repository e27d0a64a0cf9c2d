import type { DataKindLookup } from '../../datatypes/record.ts';
import type {
  HeldVersion,
  Key,
  MessageClass,
  OperationId,
  ProtocolTypes,
  ReplicaId,
  VersionId,
} from '../../model.ts';
import type { DeclaredRaftState } from './declaration.ts';
import type { HandlerResultCache } from './event-cache.ts';
import type { ProtocolWarning } from './problem.ts';

export interface CustomConfig {
  readonly source: string;
  readonly hosts: readonly string[];
  readonly initial: Readonly<Record<Key, number>>;
  readonly kindOf: DataKindLookup;
  readonly seed: number;
}

export interface CustomMessage {
  readonly kind: 'custom';
  readonly json: string;
  /**
   * A hash of `json`. The run's fingerprint (the trace hash) covers only the numeric fields of a
   * message, so it would otherwise miss the content.
   */
  readonly hash: number;
  readonly messageClass: MessageClass;
  readonly serves: OperationId;
  readonly carries: readonly VersionId[];
}

/**
 * A journal record with all the durable changes of one event, so that a crash keeps either all or
 * none of them. A snapshot record holds the replica's whole durable state instead.
 */
export interface CustomJournalRecord {
  readonly kind: 'event' | 'snapshot';
  readonly versions: readonly HeldVersion[];
  readonly disk: string;
  /**
   * The index at which `entries` go into `node.list`. They replace the list's contents from that
   * index on.
   */
  readonly listFrom: number;
  readonly entries: readonly string[];
}

/** A line that the user's code printed with `node.log`. */
export interface PrintedLine {
  /** The time on the replica's clock when the line was printed, in milliseconds. */
  readonly now: number;
  readonly text: string;
}

/**
 * The whole state of a replica that runs a user's protocol. None of it is kept in the sandbox, so
 * cloning a replica is a plain copy.
 */
export interface CustomState {
  readonly self: ReplicaId;
  readonly replicas: readonly ReplicaId[];
  /**
   * `memory` is the JSON of what the user's code calls `node.state`. `disk` is the JSON of
   * `node.disk`, and `list` has the JSON of each entry of `node.list`.
   */
  memory: string;
  disk: string;
  readonly list: string[];
  listSize: number;
  readonly store: Map<Key, HeldVersion>;
  /** Maps the user's name for each pending timer to the name under which the kernel knows it. */
  readonly timers: Map<string, string>;
  printed: readonly PrintedLine[];
  warnings: readonly ProtocolWarning[];
  /** The ids of the latest requests that this replica answered. */
  answered: readonly OperationId[];
  /**
   * The latest result of the user's `raftState` function, or null if the code does not export one.
   */
  declared: DeclaredRaftState | null;
  recordsSinceSnapshot: number;
  randomDraws: number;
  /**
   * What the replica has used in the current simulated second, for enforcing `PROTOCOL_LIMITS`.
   * `effects` counts its messages and timers, and `sent` is the total size of its messages.
   */
  usage: { readonly second: number; effects: number; sent: number };
  /**
   * The number of loop iterations and function calls that the user's code has run in the current
   * `PROTOCOL_LIMITS.stepWindow`.
   */
  work: { readonly windowIndex: number; readonly steps: number };
  /**
   * `changed` lists the keys that the last event changed, and `created` lists the versions that the
   * event created.
   */
  changed: readonly Key[];
  created: readonly HeldVersion[];
}

export interface CustomTypes extends ProtocolTypes {
  State: CustomState;
  Config: CustomConfig;
  Record: CustomJournalRecord;
  Message: CustomMessage;
}

export const HANDLER_NAMES = ['onStart', 'onRequest', 'onMessage', 'onTimer'] as const;
export type HandlerName = (typeof HANDLER_NAMES)[number];

/**
 * The name of the function that a user's protocol can export to report its role, term and log, as a
 * Raft replica would.
 */
export const RAFT_STATE_FUNCTION_NAME = 'raftState';

/**
 * What the sandbox needs to run one of the user's handlers once: its name and arguments, the
 * replica's state, and callbacks into the engine.
 */
export interface SandboxEvent {
  readonly handler: HandlerName;
  /**
   * A JSON array of the replica's id, the number of replicas, the length of `node.list`, and then
   * the handler's arguments.
   */
  readonly header: string;
  readonly memory: string;
  readonly disk: string;
  /** Performs a method of the `node` API. The arguments and the result are JSON. */
  call(method: string, json: string): string | undefined;
  /**
   * Reports how many steps (loop iterations and calls) the handler ran. Throws if the replica has
   * exceeded its limit.
   */
  countSteps(steps: number): void;
}

/**
 * The result of running a handler: the new `node.state` (`memory`) and `node.disk` as JSON, and the
 * number of steps that it ran.
 */
export interface HandlerOutcome {
  readonly memory: string;
  readonly disk: string;
  /**
   * The JSON that `raftState` returned. It is empty if the code has no such function, or if the
   * event changed nothing that the function reads.
   */
  readonly declaration: string;
  readonly steps: number;
}

/**
 * A call to the `node` API. `lines` holds the source lines that were on the stack, innermost first.
 */
export interface TracedCall {
  readonly method: string;
  readonly json: string;
  readonly lines: readonly number[];
}

export interface SandboxOptions {
  readonly cache?: HandlerResultCache;
  /**
   * A callback for each call to the `node` API. Setting it makes handlers slow, and bypasses the
   * cache.
   */
  readonly onCall?: (call: TracedCall) => void;
}

/** Runs the handlers of users' protocols in an isolated JavaScript interpreter. */
export interface Sandbox {
  hasParserFor(source: string): boolean;
  /**
   * Loads the TypeScript parser if `source` needs it. Await this before running a source that may
   * have type annotations.
   */
  loadParserFor(source: string): Promise<void>;
  /** Runs one handler. Throws a `ProtocolError` if the user's code fails. */
  run(source: string, event: SandboxEvent): HandlerOutcome;
  /**
   * Calls `body`, with `options` in effect for every handler that runs during the call. The options
   * never change a handler's result.
   */
  using<Result>(options: SandboxOptions, body: () => Result): Result;
  /**
   * Returns the line of each top-level declaration, whether `raftState` is exported, and any
   * warnings. Throws a `ProtocolError` if the source is invalid.
   */
  outline(source: string): {
    readonly lines: ReadonlyMap<string, number>;
    readonly declares: boolean;
    readonly warnings: readonly ProtocolWarning[];
  };
}
