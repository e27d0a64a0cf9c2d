/**
 * Recognizes the value of a transaction in a history: a list of steps such as `['w', key, value]`.
 */

/** The names of the steps in a transaction on read-write registers. */
export const REGISTER_STEP_NAMES: readonly unknown[] = ['read', 'write', 'r', 'w'];
export const LIST_APPEND_STEP_NAMES: readonly unknown[] = ['r', 'read', 'append'];
type Step = readonly [f: unknown, key: unknown, value: unknown];

export const isTransactionStep = (step: unknown, known: readonly unknown[]): step is Step =>
  Array.isArray(step) && step.length === 3 && known.includes(step[0]);

export const isTransaction = (value: unknown): value is readonly Step[] =>
  Array.isArray(value) &&
  value.length > 0 &&
  value.every((step) =>
    isTransactionStep(step, [...REGISTER_STEP_NAMES, ...LIST_APPEND_STEP_NAMES]),
  );
