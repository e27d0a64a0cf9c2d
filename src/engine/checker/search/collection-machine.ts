/** Adapts a data type's sequential specification to the linearizability search by numbering its states and actions. */
import type { RecordedOperation } from '../../history/recorded.ts';
import type { Sequential } from './collections.ts';
import { IMPOSSIBLE, Numbering } from './machine.ts';
import type { Machine, SearchTask } from './machine.ts';

/** Estimated memory cost of storing a state, in characters, on top of the length of its JSON. */
const MORE_CHARACTERS = 400;
/** Storing this many characters of state counts as one search step, so the step limit also limits memory use. */
const CHARACTERS_A_STEP = 100;

export class CollectionMachine<State> implements Machine {
  readonly initial = 0;
  readonly tasks: readonly SearchTask[];
  private characters = 0;
  private readonly object: Sequential<State>;
  private readonly states: State[];
  private readonly stateNumbers = new Numbering();
  /** The distinct operations. Those with equal arguments and results share one entry. */
  private readonly operations: RecordedOperation[] = [];
  private readonly wanted: unknown[] = [];
  private readonly wantNumbers = new Numbering();
  /** Memoized results of `step` and `wants`, by state and action. */
  private readonly transitions: Map<number, number>[] = [new Map()];
  private readonly wantsByState: Map<number, readonly number[]>[] = [new Map()];

  constructor(object: Sequential<State>, operations: readonly RecordedOperation[]) {
    this.object = object;
    this.states = [object.initial];
    this.stateNumbers.of(JSON.stringify(object.initial));
    const actions = new Numbering();
    this.tasks = operations
      .filter((operation) => operation.type !== 'fail' && !this.isUnansweredRead(operation))
      .map((operation) => {
        const { f, type, asked, answered, call, end } = operation;
        const action = actions.of(JSON.stringify([f, type, asked, answered]));
        this.operations[action] ??= operation;
        return { action, call, end, expires: end === Infinity ? object.expires?.(operation) : end };
      });
  }

  get effort(): number {
    return Math.floor(this.characters / CHARACTERS_A_STEP);
  }

  step(state: number, action: number): number {
    const known = this.transitions[state]!.get(action);
    if (known !== undefined) return known;
    const after = this.object.after(this.states[state]!, this.operations[action]!);
    const text = JSON.stringify(after);
    const nextState = after === undefined ? IMPOSSIBLE : this.stateNumbers.of(text);
    if (nextState === this.states.length) {
      this.characters += text.length + MORE_CHARACTERS;
      this.states.push(after!);
      this.transitions.push(new Map());
      this.wantsByState.push(new Map());
    }
    this.transitions[state]!.set(action, nextState);
    return nextState;
  }

  looks(action: number): boolean {
    return this.object.looks(this.operations[action]!);
  }

  wants(state: number, action: number): readonly number[] {
    const known = this.wantsByState[state]!.get(action);
    if (known) return known;
    const wants = this.object.wants?.(this.states[state]!, this.operations[action]!) ?? [];
    const numbers = wants.map((want) => {
      const number = this.wantNumbers.of(JSON.stringify(want));
      this.wanted[number] = want;
      return number;
    });
    this.wantsByState[state]!.set(action, numbers);
    return numbers;
  }

  gives(action: number, want: number): boolean {
    return this.object.gives?.(this.operations[action]!, this.wanted[want]) === true;
  }

  private isUnansweredRead(operation: RecordedOperation): boolean {
    return this.object.looks(operation) && operation.type !== 'ok';
  }
}
