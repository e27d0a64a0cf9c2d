/**
 * A sequential object as a state machine for the linearizability search, with numbered states and actions. Operations
 * with the same arguments and result are the same action.
 */

/** Returned in place of the next state when an action cannot be applied. */
export const IMPOSSIBLE = -1;

export interface Machine {
  readonly initialState: number;
  /** The memory cost of the states created so far, in search steps. It counts against the search budget. */
  readonly memoryCost: number;
  step(state: number, action: number): number;
  isReadOnly(action: number): boolean;
  /** Values that must be written before `action` can apply in `state`. Only for pruning, so may be incomplete. */
  requiredValues(state: number, action: number): readonly number[];
  writesValue(action: number, want: number): boolean;
}

export interface SearchTask {
  readonly actionId: number;
  /** Event indices between which the operation took effect. `completeIndex` is Infinity if the outcome is unknown. */
  readonly invokeIndex: number;
  readonly completeIndex: number;
  /** For an operation of unknown outcome: the event index after which its effect cannot be observed. */
  readonly expiryIndex?: number | undefined;
}

export class ValueInterner {
  private readonly ids = new Map<string | number, number>();

  idOf(name: string | number): number {
    let number = this.ids.get(name);
    if (number === undefined) this.ids.set(name, (number = this.ids.size));
    return number;
  }
}
