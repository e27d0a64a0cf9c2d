/** Adapts a data type's sequential specification to the linearizability search by numbering its states and actions. */
import type { RecordedOperation } from '../../history/recorded.ts';
import type { SequentialSpec } from './collections.ts';
import { IMPOSSIBLE, ValueInterner } from './machine.ts';
import type { Machine, SearchTask } from './machine.ts';

/** Estimated memory cost of storing a state, in characters, on top of the length of its JSON. */
const MORE_CHARACTERS = 400;
/** Storing this many characters of state counts as one search step, so the step limit also limits memory use. */
const CHARACTERS_A_STEP = 100;

export class CollectionMachine<State> implements Machine {
  readonly initialState = 0;
  readonly tasks: readonly SearchTask[];
  private storedCharacters = 0;
  private readonly specification: SequentialSpec<State>;
  private readonly states: State[];
  private readonly stateIds = new ValueInterner();
  /** The distinct operations. Those with equal arguments and results share one entry. */
  private readonly operations: RecordedOperation[] = [];
  private readonly requiredValuesById: unknown[] = [];
  private readonly requiredValueIds = new ValueInterner();
  /** Memoized results of `step` and `requiredValues`, by state and action. */
  private readonly transitions: Map<number, number>[] = [new Map()];
  private readonly requiredValuesByState: Map<number, readonly number[]>[] = [new Map()];

  constructor(object: SequentialSpec<State>, operations: readonly RecordedOperation[]) {
    this.specification = object;
    this.states = [object.initialState];
    this.stateIds.idOf(JSON.stringify(object.initialState));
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
          expiryIndex: completeIndex === Infinity ? object.expiryIndex?.(operation) : completeIndex,
        };
      });
  }

  get memoryCost(): number {
    return Math.floor(this.storedCharacters / CHARACTERS_A_STEP);
  }

  step(state: number, action: number): number {
    const known = this.transitions[state]!.get(action);
    if (known !== undefined) return known;
    const after = this.specification.apply(this.states[state]!, this.operations[action]!);
    const text = JSON.stringify(after);
    const nextState = after === undefined ? IMPOSSIBLE : this.stateIds.idOf(text);
    if (nextState === this.states.length) {
      this.storedCharacters += text.length + MORE_CHARACTERS;
      this.states.push(after!);
      this.transitions.push(new Map());
      this.requiredValuesByState.push(new Map());
    }
    this.transitions[state]!.set(action, nextState);
    return nextState;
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
