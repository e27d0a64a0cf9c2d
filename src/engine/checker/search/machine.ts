/**
 * Defines how the linearizability search sees a data type: as a state machine whose states and
 * actions have integer ids. Operations with the same arguments and the same result count as the
 * same action.
 */

/** The value that `step` returns instead of a state when the action cannot be applied. */
export const IMPOSSIBLE_STATE = -1;

export interface SearchMachine {
  readonly initialState: number;
  /** The memory cost of the states created so far, in search steps. It counts against the search budget. */
  readonly memoryCost: number;
  step(state: number, action: number): number;
  isReadOnly(action: number): boolean;
  /**
   * Returns the values that must be written before `action` can apply in `state`. The search uses
   * them only for pruning, so the list may be incomplete.
   */
  requiredValues(state: number, action: number): readonly number[];
  writesValue(action: number, want: number): boolean;
}

/** An operation that the search must place in the linearization. */
export interface SearchTask {
  readonly actionId: number;
  /**
   * The operation took effect between the event indices `invokeIndex` and `completeIndex`.
   * `completeIndex` is Infinity if the outcome is unknown.
   */
  readonly invokeIndex: number;
  readonly completeIndex: number;
  /**
   * For an operation with an unknown outcome, the event index after which its effect can no longer
   * be observed.
   */
  readonly expiryIndex?: number | undefined;
}

/** Assigns a small integer id to each distinct value. */
export class ValueInterner {
  private readonly ids = new Map<string | number, number>();

  idOf(name: string | number): number {
    let number = this.ids.get(name);
    if (number === undefined) this.ids.set(name, (number = this.ids.size));
    return number;
  }
}
