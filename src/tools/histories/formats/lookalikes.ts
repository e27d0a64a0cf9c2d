/**
 * EDN tells apart values that JSON writes alike: `#{1 2}` and `[1 2]`, `:a` and `"a"`, `1` and `1.0`. Where a history
 * holds both of such a pair, the one that JSON cannot write is kept as EDN, so that they are not taken for equal.
 */
import { asEdn } from '../../../engine/internal.ts';
import type { RecordedEvent, RecordedModel } from '../../../engine/internal.ts';
import { ednValue } from './edn.ts';
import { exactElements, exactText } from './exact-form.ts';
import { ordered } from './raw-event.ts';

/** The events with their values in exact form. Null if no value has one. */
export function exactEvents(
  events: readonly RecordedEvent[],
  origins: readonly ({ readonly exactValue: unknown } | null)[],
): RecordedEvent[] | null {
  if (origins.every((origin) => origin?.exactValue === undefined)) return null;
  return events.map((event, at) => {
    // An invocation that an excerpt lacks was copied from the completion after it.
    const { exactValue } = origins[at] ?? origins[at + 1]!;
    return exactValue === undefined ? event : { ...event, value: ordered(exactValue) };
  });
}

/** `form` is the same value in exact form. */
type Replace = (value: unknown, form: unknown) => unknown;

const plainOf = (form: unknown): unknown => ordered(ednValue(exactText(form), 1).value);

const inEach =
  (replace: Replace): Replace =>
  (value, form) => {
    if (!Array.isArray(value)) return value;
    // The two forms of a set are sorted differently.
    const elements = exactElements(form);
    if (elements) return elements.map((element) => replace(plainOf(element), element));
    return Array.isArray(form) ? value.map((one, at) => replace(one, form[at])) : value;
  };

/** Replaces each value that `model` compares within the value of an operation `f`. */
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

/** These hold numbers or texts, whatever their notation, or are not checked. */
const WITHOUT_LOOKALIKES: readonly RecordedModel[] = [
  'bank',
  'counter',
  'eventual-counter',
  'kv-append',
  'mutex',
  'unchecked',
  'merging',
];

/** `exact` holds the same events, with their values in exact form. */
export function withLookalikesApart(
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
    const text = exactText(form);
    if (!firstForms.has(name)) firstForms.set(name, text);
    else if (firstForms.get(name) !== text) alike.add(name);
  });
  if (alike.size === 0) return events;
  return replaced((value, form) => {
    const name = JSON.stringify(value);
    if (!alike.has(name)) return value;
    const text = exactText(form);
    return text === jsonAsEdn(value) ? value : asEdn(text);
  });
}

/** The text in EDN of what `value` means in JSON. */
function jsonAsEdn(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(jsonAsEdn).join(' ')}]`;
  if (value === null) return 'nil';
  if (typeof value !== 'object') return JSON.stringify(value);
  const fields = Object.entries(value).map(([key, of]) => `${jsonAsEdn(key)} ${jsonAsEdn(of)}`);
  return `{${fields.sort().join(', ')}}`;
}
