/**
 * Prepares the linearizability search for the data types whose state is a single value: registers,
 * compare-and-set registers, and the mutex (whose value is `free` or `held`).
 */
import type { RecordedModel, RecordedOperation } from '../../history/recorded.ts';
import { IMPOSSIBLE_STATE, ValueInterner } from './machine.ts';
import type { SearchMachine, SearchTask } from './machine.ts';

/**
 * What an operation reveals about a register: the value that it read (`readValue`), a value that it
 * ruled out (`excludedValue`), or the value that it wrote (`writtenValue`). A field is absent if
 * the operation reveals no such value. Null does not mean absent: it is an ordinary register value.
 */
export interface RegisterEffect {
  readonly readValue?: unknown;
  /** The value that a failed compare-and-set expected. The register therefore did not hold this value. */
  readonly excludedValue?: unknown;
  readonly writtenValue?: unknown;
}

export const MUTEX_FREE = 'free';
const MUTEX_HELD = 'held';

export function registerEffectOf(
  model: RecordedModel,
  operation: RecordedOperation,
): RegisterEffect | null {
  const { f, type, asked, answered } = operation;
  if (type === 'fail') {
    // Under the `cas-strict` model, a failed compare-and-set shows that the register did not hold the expected value.
    return model === 'cas-strict' && f === 'cas'
      ? { excludedValue: effectOfPair(asked).readValue }
      : null;
  }
  switch (f) {
    case 'read':
      // In Jepsen, a read of null means "no result", not "empty register".
      if (type !== 'ok' || (model === 'cas-jepsen' && answered === null)) return null;
      return { readValue: answered };
    case 'write':
      return { writtenValue: asked };
    case 'cas':
      return effectOfPair(asked);
    case 'update':
      return type === 'ok' ? effectOfPair(answered) : { writtenValue: asked };
    case 'acquire':
      return { readValue: MUTEX_FREE, writtenValue: MUTEX_HELD };
    case 'release':
      return { readValue: MUTEX_HELD, writtenValue: MUTEX_FREE };
    default:
      throw new Error(`a ${model} has no operation "${f}"`);
  }
}

function effectOfPair(value: unknown): RegisterEffect {
  if (!Array.isArray(value)) throw new Error(`${JSON.stringify(value)} is not a pair`);
  const [readValue, writtenValue] = value as readonly unknown[];
  return { readValue, writtenValue };
}

/**
 * One access to a register. It holds the operation's `RegisterEffect`, with each value replaced by
 * an integer id. It also holds the event indices of the operation's invocation and completion.
 */
export interface RegisterAccess {
  readonly readValue: number;
  readonly excludedValue: number;
  readonly writtenValue: number;
  readonly invokeIndex: number;
  readonly completeIndex: number;
}

/** Marks a field of `RegisterAccess` as unused, e.g. the written value of an operation that only reads. */
export const NO_VALUE_ID = -1;

/**
 * A register's history with every value replaced by an integer id. `claims` lists the accesses to
 * the register.
 */
export interface RegisterHistory {
  readonly initialValueId: number;
  readonly claims: readonly RegisterAccess[];
}

export function registerHistoryOf(
  model: RecordedModel,
  init: unknown,
  operations: readonly RecordedOperation[],
): RegisterHistory {
  const values = new ValueInterner();
  // Do not stringify numbers: `JSON.stringify` would slow down this common case and turn infinities into null.
  const numberOf = (value: unknown): number =>
    values.idOf(typeof value === 'number' ? value : JSON.stringify(value));
  const initialValueId = numberOf(model === 'mutex' ? MUTEX_FREE : init);
  const claims: RegisterAccess[] = [];
  for (const operation of operations) {
    const effect = registerEffectOf(model, operation);
    if (!effect) continue;
    const { call: invokeIndex, end: completeIndex } = operation;
    const readValue = 'readValue' in effect ? numberOf(effect.readValue) : NO_VALUE_ID;
    const excludedValue = 'excludedValue' in effect ? numberOf(effect.excludedValue) : NO_VALUE_ID;
    const writtenValue = 'writtenValue' in effect ? numberOf(effect.writtenValue) : NO_VALUE_ID;
    claims.push({ readValue, excludedValue, writtenValue, invokeIndex, completeIndex });
  }
  return { initialValueId, claims };
}

/**
 * The id for every value that is written but never observed. Such values are interchangeable, so
 * they can share one id.
 */
const UNOBSERVED_VALUE = -2;

/** A register as a state machine for the linearizability search. */
export class RegisterMachine implements SearchMachine {
  readonly initialState: number;
  readonly memoryCost = 0;
  readonly tasks: readonly SearchTask[];
  private readonly actions: Omit<RegisterAccess, 'invokeIndex' | 'completeIndex'>[] = [];
  /**
   * For each action, a list with its one precondition. A value id means that the register must hold
   * that value. The id's bitwise complement (`~id`) means that the register must not hold it.
   */
  private readonly preconditions: (readonly number[])[] = [];

  constructor({ initialValueId, claims }: RegisterHistory) {
    this.initialState = initialValueId;
    const observed = new Set<number>();
    for (const { readValue, excludedValue } of claims) observed.add(readValue).add(excludedValue);
    // An access names at most two values, so this exceeds the range of `writtenValue`.
    const valueRange = 2 * claims.length + 3;
    const numbers = new ValueInterner();
    this.tasks = claims.map(
      ({ readValue, excludedValue, writtenValue: value, invokeIndex, completeIndex }) => {
        const writtenValue =
          value === NO_VALUE_ID || observed.has(value) ? value : UNOBSERVED_VALUE;
        // No access both reads and excludes a value, so the difference identifies both.
        const actionId = numbers.idOf((readValue - excludedValue) * valueRange + writtenValue);
        if (actionId === this.actions.length) {
          this.actions.push({ readValue, excludedValue, writtenValue });
          this.preconditions.push([readValue === NO_VALUE_ID ? ~excludedValue : readValue]);
        }
        return { actionId, invokeIndex, completeIndex };
      },
    );
  }

  step(state: number, action: number): number {
    const { readValue, excludedValue, writtenValue } = this.actions[action]!;
    if ((readValue !== NO_VALUE_ID && readValue !== state) || excludedValue === state)
      return IMPOSSIBLE_STATE;
    return writtenValue === NO_VALUE_ID ? state : writtenValue;
  }

  isReadOnly(action: number): boolean {
    return this.actions[action]!.writtenValue === NO_VALUE_ID;
  }

  requiredValues(_: number, action: number): readonly number[] {
    return this.preconditions[action]!;
  }

  writesValue(action: number, want: number): boolean {
    const { writtenValue } = this.actions[action]!;
    return want >= 0
      ? writtenValue === want
      : writtenValue !== NO_VALUE_ID && writtenValue !== ~want;
  }
}
