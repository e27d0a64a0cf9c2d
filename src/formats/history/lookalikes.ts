/**
 * EDN tells apart values that JSON writes alike: `#{1 2}` and `[1 2]`, `:a` and `"a"`, `1` and `1.0`. Where a register's
 * history holds both of such a pair, each is given its exact form, so that they are not taken for equal.
 */
import type { RecordedEvent } from '../../engine/index.ts';

const isPair = ({ f, value }: RecordedEvent): boolean =>
  (f === 'cas' || f === 'update') && Array.isArray(value);
const valuesOf = (event: RecordedEvent): readonly unknown[] =>
  isPair(event) ? (event.value as readonly unknown[]) : [event.value];

/** `exact` holds the same events, with their values in exact form. */
export function withLookalikesApart(
  events: readonly RecordedEvent[],
  exact: readonly RecordedEvent[],
): RecordedEvent[] {
  const formsByName = new Map<string, Set<string>>();
  const formsOf = (value: unknown): Set<string> => {
    const name = JSON.stringify(value);
    if (!formsByName.has(name)) formsByName.set(name, new Set());
    return formsByName.get(name)!;
  };
  const formAt = (at: number, nth: number): unknown => valuesOf(exact[at]!)[nth];
  events.forEach((event, at) =>
    valuesOf(event).forEach((value, nth) => formsOf(value).add(JSON.stringify(formAt(at, nth)))),
  );
  return events.map((event, at) => {
    const values = valuesOf(event).map((value, nth) =>
      formsOf(value).size > 1 ? formAt(at, nth) : value,
    );
    return { ...event, value: isPair(event) ? values : values[0] };
  });
}
