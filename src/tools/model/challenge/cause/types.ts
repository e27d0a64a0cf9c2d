import type { Micros, OperationId, ReplicaId } from '../../../../engine/model.ts';
import type { DeclaredRaftState } from '../../../../engine/protocol/custom/declaration.ts';

/** A message between two replicas of a user's protocol, as an explanation of a failure shows it. */
export interface CauseMessage {
  readonly from: ReplicaId;
  readonly to: ReplicaId;
  /**
   * The first short string in the message, such as the value of `type`. Like `json`, this text
   * comes from the user's code.
   */
  readonly kind: string;
  readonly json: string;
  readonly sentAt: Micros;
  /** The source line of the call that sent the message. */
  readonly line: number | undefined;
  /** The id of the step that sent the message. */
  readonly sentBy: number;
  /**
   * The id of the step that received the message, or null if the message was lost or is still in
   * flight.
   */
  receivedBy: number | null;
}

/** The event that caused a handler to run. */
export type StepTrigger =
  | { readonly kind: 'start' | 'restart' }
  | { readonly kind: 'timer'; readonly name: string }
  | { readonly kind: 'request'; readonly operation: OperationId }
  | { readonly kind: 'message'; readonly message: CauseMessage };

export interface StateChange {
  /**
   * The field's name as the user's code would write it: `disk.term`, `state.pending[7].acks`,
   * `list`, or the wallet's key.
   */
  readonly field: string;
  /**
   * The old value as JSON, or undefined if the field did not exist. A long value is abbreviated,
   * and the field `list` is given as its length. `after` is the new value in the same form.
   */
  readonly before: string | undefined;
  readonly after: string | undefined;
}

/** One call of an event handler on one replica. */
export interface CauseStep {
  /** The step's index among all steps of the run. */
  readonly id: number;
  readonly at: Micros;
  readonly replica: ReplicaId;
  readonly trigger: StepTrigger;
  /** The first source line of the handler. */
  readonly handlerLine: number | undefined;
  /**
   * The calls that sent, stored or answered something, each with the source line that led to it.
   */
  readonly calls: readonly { readonly method: string; readonly line: number }[];
  readonly changes: readonly StateChange[];
  readonly sent: CauseMessage[];
  /** The names of the replica's timers that are pending after the step. */
  readonly timers: readonly string[];
  readonly answered: OperationId[];
  /** Set if the handler stopped with an error. The run ends with this step. */
  readonly hasThrown?: true;
  /**
   * The Raft state that the replica declared after the step, through the code's `raftState`
   * function. Null if the code does not export that function.
   */
  readonly declared: Omit<DeclaredRaftState, 'missing' | 'texts'> | null;
}

/** The few steps that led to a failure. */
interface Cause {
  /**
   * The selected steps in chronological order. A message's sender or receiver may be a step that
   * was not selected.
   */
  readonly steps: readonly CauseStep[];
  /** The ids of the steps at which the failure appears. */
  readonly failing: readonly number[];
  /** How many steps the run has in all. */
  readonly stepCount: number;
}

/** The result of tracing a failure of a user's protocol back to its cause. */
export interface FailureExplanation {
  readonly cause: Cause;
  /** Every step of the run, indexed by its id. */
  readonly trace: readonly CauseStep[];
  /**
   * The kinds (see `CauseMessage`) of the messages that the run's interventions acted on. There is
   * one entry for each intervention that targets a single message, in order.
   */
  readonly touchedKinds: readonly (string | undefined)[];
}
