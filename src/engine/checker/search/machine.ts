/**
 * The search's view of a sequential object, with numbered states and actions. An action is an operation's
 * arguments and result, so identical operations share one action.
 */

/** Returned by `step` if the action is not possible in the state. */
export const IMPOSSIBLE = -1;

export interface Machine {
  readonly initial: number;
  /** Cost of the states created so far, in search steps. */
  readonly effort: number;
  /** The state after an action, or IMPOSSIBLE. */
  step(state: number, action: number): number;
  /** True if the action is read-only in every state. */
  looks(action: number): boolean;
  /**
   * Preconditions that other actions must supply (`gives`) before an impossible action can become possible. May be
   * incomplete; an empty list is always valid.
   */
  wants(state: number, action: number): readonly number[];
  gives(action: number, want: number): boolean;
}

/** An operation to be placed by the search. */
export interface SearchTask {
  readonly action: number;
  /** Event indices between which the operation took effect. `end` is Infinity if the outcome is unknown. */
  readonly call: number;
  readonly end: number;
  /** For an operation of unknown outcome: the event index after which its effect cannot be observed. */
  readonly expires?: number | undefined;
}

/** Assigns consecutive numbers to names, in order of first use. */
export class Numbering {
  private readonly numbers = new Map<string | number, number>();

  of(name: string | number): number {
    let number = this.numbers.get(name);
    if (number === undefined) this.numbers.set(name, (number = this.numbers.size));
    return number;
  }
}
