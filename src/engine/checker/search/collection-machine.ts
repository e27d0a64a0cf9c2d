/**
 * Adapts the sequential specification of a data type, such as a set or a queue, to the `SearchMachine`
 * interface of the linearizability search. Each distinct state and each distinct operation
 * ("action") gets an integer id, and the transitions between states are memoized.
 */
import type { RecordedOperation } from '../../history/recorded.ts';
import type { SequentialSpec } from './collections.ts';
import { IMPOSSIBLE_STATE, ValueInterner } from './machine.ts';
import type { SearchMachine, SearchTask } from './machine.ts';

/**
 * The estimated memory overhead of a stored state, in characters. It is added to the length of the
 * state's JSON.
 */
const STATE_OVERHEAD_CHARACTERS = 400;
/** Storing this many characters of state counts as one search step, so the step limit also limits memory use. */
const CHARACTERS_PER_STEP = 100;

export class CollectionMachine<State> implements SearchMachine {
  readonly initialState = 0;
  readonly tasks: readonly SearchTask[];
  private storedCharacters = 0;
  private readonly specification: SequentialSpec<State>;
  private readonly states: State[];
  private readonly stateIds = new ValueInterner();
  /**
   * The distinct operations, indexed by action id. Operations with equal arguments and results
   * share one entry.
   */
  private readonly operations: RecordedOperation[] = [];
  private readonly requiredValuesById: unknown[] = [];
  private readonly requiredValueIds = new ValueInterner();
  /**
   * The memoized results of `step` and of `requiredValues`, indexed by state and then by action.
   */
  private readonly transitions: Map<number, number>[] = [new Map()];
  private readonly requiredValuesByState: Map<number, readonly number[]>[] = [new Map()];

  constructor(specification: SequentialSpec<State>, operations: readonly RecordedOperation[]) {
    this.specification = specification;
    this.states = [specification.initialState];
    this.stateIds.idOf(JSON.stringify(specification.initialState));
    const actions = new ValueInterner();
    this.tasks = operations
      .filter((operation) => operation.type !== 'fail' && !this.isUnansweredRead(operation))
      .map((operation) => {
        const { f, type, asked, answered, call: invokeIndex, end: completeIndex } = operation;
        const actionId = actions.idOf(JSON.stringify([f, type, asked, answered]));
        this.operations[actionId] ??= operation;
        return {
          actionId,
          invokeIndex,
          completeIndex,
          expiryIndex:
            completeIndex === Infinity ? specification.expiryIndex?.(operation) : completeIndex,
        };
      });
  }

  get memoryCost(): number {
    return Math.floor(this.storedCharacters / CHARACTERS_PER_STEP);
  }

  step(state: number, action: number): number {
    const known = this.transitions[state]!.get(action);
    if (known !== undefined) return known;
    const after = this.specification.apply(this.states[state]!, this.operations[action]!);
    let nextState = state;
    if (after === undefined) nextState = IMPOSSIBLE_STATE;
    else if (after !== this.states[state]) nextState = this.idOfState(after);
    this.transitions[state]!.set(action, nextState);
    return nextState;
  }

  private idOfState(state: State): number {
    const text = JSON.stringify(state);
    const id = this.stateIds.idOf(text);
    if (id === this.states.length) {
      this.storedCharacters += text.length + STATE_OVERHEAD_CHARACTERS;
      this.states.push(state);
      this.transitions.push(new Map());
      this.requiredValuesByState.push(new Map());
    }
    return id;
  }

  isReadOnly(action: number): boolean {
    return this.specification.isReadOnly(this.operations[action]!);
  }

  requiredValues(state: number, action: number): readonly number[] {
    const known = this.requiredValuesByState[state]!.get(action);
    if (known) return known;
    const wants =
      this.specification.requiredValues?.(this.states[state]!, this.operations[action]!) ?? [];
    const numbers = wants.map((want) => {
      const number = this.requiredValueIds.idOf(JSON.stringify(want));
      this.requiredValuesById[number] = want;
      return number;
    });
    this.requiredValuesByState[state]!.set(action, numbers);
    return numbers;
  }

  writesValue(action: number, want: number): boolean {
    return (
      this.specification.writesValue?.(this.operations[action]!, this.requiredValuesById[want]) ===
      true
    );
  }

  private isUnansweredRead(operation: RecordedOperation): boolean {
    return this.specification.isReadOnly(operation) && operation.type !== 'ok';
  }
}
