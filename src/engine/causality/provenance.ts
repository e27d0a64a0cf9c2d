/**
 * Remembers which value each update was applied to. A value does not record this itself, and a
 * client learns it only if its request is answered. The measures need it to tell which payments a
 * balance includes, even if some of those payments timed out.
 *
 * No protocol bases a decision on this table, so it cannot influence a run. Values are immutable, and
 * replicas pass them on without copying. An entry is therefore true in every clone of a simulation,
 * and it is freed together with its value.
 */
import type { Value } from '../model.ts';

const bases = new WeakMap<Value, Value>();

/** Records that an update read `base` and produced `value`. */
export function recordBase(value: Value, base: Value): void {
  bases.set(value, base);
}

/** Returns the value that the update which produced `value` had read, if that was recorded. */
export const recordedBaseOf = (value: Value): Value | undefined => bases.get(value);
