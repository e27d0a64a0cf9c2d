/**
 * The search's view of a sequential object, with numbered states and actions. An action is an operation's
 * arguments and result, so identical operations share one action.
 */

/** Returned in place of the next state when an action cannot be applied. */
export const IMPOSSIBLE = -1;

export interface Machine {
  readonly initial: number;
  /** The memory used by the states created so far, converted to search steps and charged to the search budget. */
  readonly effort: number;
  step(state: number, action: number): number;
  looks(action: number): boolean;
  /** Values that must be written before `action` can apply in `state`. Used only for pruning, so it may omit some. */
  wants(state: number, action: number): readonly number[];
  gives(action: number, want: number): boolean;
}

export interface SearchTask {
  readonly action: number;
  /** Event indices between which the operation took effect. `end` is Infinity if the outcome is unknown. */
  readonly call: number;
  readonly end: number;
  /** For an operation of unknown outcome: the event index after which its effect cannot be observed. */
  readonly expires?: number | undefined;
}

export class Numbering {
  private readonly numbers = new Map<string | number, number>();

  of(name: string | number): number {
    let number = this.numbers.get(name);
    if (number === undefined) this.numbers.set(name, (number = this.numbers.size));
    return number;
  }
}
