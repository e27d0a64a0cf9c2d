/**
 * A sequential object as a state machine for the linearizability search, with numbered states and actions. Operations
 * with the same arguments and result are the same action.
 */

/** Returned in place of the next state when an action cannot be applied. */
export const IMPOSSIBLE = -1;

export interface Machine {
  readonly initial: number;
  /** The memory cost of the states created so far, in search steps. It counts against the search budget. */
  readonly effort: number;
  step(state: number, action: number): number;
  looks(action: number): boolean;
  /** Values that must be written before `action` can apply in `state`. Only for pruning, so may be incomplete. */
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
