/** Formats scenario data for people: times get units, and fields follow the schema's order. */
import type * as v from 'valibot';
import { isRecordObject, allowedLiterals } from './spelling.ts';
import type { TraversableSchema } from './spelling.ts';

function timeText(micros: number): string | number {
  if (micros === 0 || micros % 1000 !== 0) return micros;
  return micros % 1_000_000 === 0 ? `${micros / 1_000_000} s` : `${micros / 1000} ms`;
}

/** Rewrites the times in `data`, which must fit the schema, as strings with units. Parsing reverses this. */
export function withTimeUnits(given: v.GenericSchema, data: unknown): unknown {
  const schema = given as TraversableSchema;
  switch (schema.type) {
    case 'exact_optional':
      return withTimeUnits(schema.wrapped, data);
    case 'lazy':
      // Write a constant latency in its shorthand form, as a bare time.
      return isRecordObject(data) && data['kind'] === 'constant'
        ? timeText(data['micros'] as number)
        : withTimeUnits(schema.getter(data), data);
    case 'union':
      return typeof data === 'number' && 'message' in schema && schema.message === 'time'
        ? timeText(data)
        : data;
    case 'array':
      return (data as unknown[]).map((item) => withTimeUnits(schema.item, item));
    case 'record':
      return Object.fromEntries(
        Object.entries(data as object).map(([name, value]) => [
          name,
          withTimeUnits(schema.value, value),
        ]),
      );
    case 'strict_object':
      return Object.fromEntries(
        Object.entries(schema.entries).flatMap(([name, field]) =>
          isRecordObject(data) && data[name] !== undefined
            ? [[name, withTimeUnits(field, data[name])]]
            : [],
        ),
      );
    case 'variant': {
      const kind = isRecordObject(data) && data[schema.key];
      const option = schema.options.find(
        (candidate) =>
          candidate.type === 'strict_object' &&
          allowedLiterals(candidate.entries[schema.key]!).includes(kind),
      );
      return option ? withTimeUnits(option, data) : data;
    }
    case 'boolean':
    case 'literal':
    case 'number':
    case 'picklist':
    case 'strict_tuple':
    case 'string':
    default:
      return data;
  }
}
