/**
 * Keeps distinct EDN values from comparing as equal after they are converted to JSON.
 *
 * EDN distinguishes values that look the same in JSON: `#{1 2}` and `[1 2]`, `:a` and `"a"`, `1`
 * and `1.0`. If a history contains both values of such a pair, the one that JSON cannot express,
 * such as the set `#{1 2}`, is stored as EDN text. To find these pairs, this module compares each
 * value's "exact form", a second parse that preserves the differences.
 */
import { wrapEdnText } from '../../../engine/internal.ts';
import type { RecordedEvent, RecordedModel } from '../../../engine/internal.ts';
import { parseEdnValue } from './edn.ts';
import { exactSetElements, formatExactForm } from './exact-form.ts';
import { withSortedKeys } from './raw-event.ts';

/**
 * Returns the events with their values in exact form, or null if no value has a separate exact
 * form.
 */
export function eventsInExactForm(
  events: readonly RecordedEvent[],
  origins: readonly ({ readonly exactValue: unknown } | null)[],
): RecordedEvent[] | null {
  if (origins.every((origin) => origin?.exactValue === undefined)) return null;
  return events.map((event, at) => {
    // `origins` has null for an invocation that is not in the file. Such an invocation is a copy of
    // the completion after it, so use that completion's origin.
    const { exactValue } = origins[at] ?? origins[at + 1]!;
    return exactValue === undefined ? event : { ...event, value: withSortedKeys(exactValue) };
  });
}

/** A function that returns the replacement for `value`. `form` is the same value in exact form. */
type Replace = (value: unknown, form: unknown) => unknown;

const plainOf = (form: unknown): unknown =>
  withSortedKeys(parseEdnValue(formatExactForm(form), 1).value);

const inEach =
  (replace: Replace): Replace =>
  (value, form) => {
    if (!Array.isArray(value)) return value;
    // For a set, rebuild the elements from the exact form alone. The elements of `value` and `form`
    // cannot be paired by position, because the two are sorted differently.
    const elements = exactSetElements(form);
    if (elements) return elements.map((element) => replace(plainOf(element), element));
    return Array.isArray(form) ? value.map((element, at) => replace(element, form[at])) : value;
  };

/**
 * Returns a function that transforms the value of an operation named `f`. The function applies
 * `replace` only to the parts of the value that the checker for `model` compares.
 */
function inOperation(model: RecordedModel, f: string, replace: Replace): Replace {
  if (f === 'txn')
    return inEach((step, form) => {
      if (!Array.isArray(step) || step.length !== 3 || !Array.isArray(form)) return step;
      const isList = model === 'list-append' && step[0] !== 'append';
      return [step[0], step[1], (isList ? inEach(replace) : replace)(step[2], form[2])];
    });
  const isPair = f === 'cas' || f === 'update';
  const isList = f === 'drain' || (f === 'read' && model.endsWith('set'));
  return (value, form) =>
    (Array.isArray(value) && (isPair || isList) ? inEach(replace) : replace)(value, form);
}

/**
 * The data models in which two different EDN values cannot be confused, because their values are
 * all numbers, all strings, or not checked.
 */
const WITHOUT_LOOKALIKES: readonly RecordedModel[] = [
  'bank',
  'counter',
  'eventual-counter',
  'kv-append',
  'mutex',
  'unchecked',
  'merging',
];

/**
 * Finds the values that differ in EDN but would be equal in JSON, and replaces them with EDN text
 * to keep them apart. Returns the resulting events. `exact` holds the same events, with their
 * values in exact form.
 */
export function disambiguateEdnValues(
  model: RecordedModel,
  events: RecordedEvent[],
  exact: readonly RecordedEvent[],
): RecordedEvent[] {
  if (WITHOUT_LOOKALIKES.includes(model)) return events;
  const replaced = (replace: Replace): RecordedEvent[] =>
    events.map((event, at) => ({
      ...event,
      value: inOperation(model, event.f, replace)(event.value, exact[at]!.value),
    }));
  const firstForms = new Map<string, string>();
  const alike = new Set<string>();
  replaced((value, form) => {
    const name = JSON.stringify(value);
    const text = formatExactForm(form);
    if (!firstForms.has(name)) firstForms.set(name, text);
    else if (firstForms.get(name) !== text) alike.add(name);
  });
  if (alike.size === 0) return events;
  return replaced((value, form) => {
    const name = JSON.stringify(value);
    if (!alike.has(name)) return value;
    const text = formatExactForm(form);
    return text === jsonAsEdn(value) ? value : wrapEdnText(text);
  });
}

/** Formats a JSON value as EDN, with its strings as EDN strings and its arrays as vectors. */
function jsonAsEdn(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(jsonAsEdn).join(' ')}]`;
  if (value === null) return 'nil';
  if (typeof value !== 'object') return JSON.stringify(value);
  const fields = Object.entries(value).map(([key, of]) => `${jsonAsEdn(key)} ${jsonAsEdn(of)}`);
  return `{${fields.sort().join(', ')}}`;
}
