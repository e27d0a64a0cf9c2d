/** Helpers that fill in the omitted fields of unvalidated data. Anything misshapen is left for validation to refuse. */
import { isFields, isOverlong } from './spelling.ts';
import type { UnknownFields } from './spelling.ts';

const defined = (fields: UnknownFields): [string, unknown][] =>
  Object.entries(fields).filter(([, value]) => value !== undefined);

/** Adds the `defaults` that `data` lacks, and replaces its `parts`. Undefined values are left out of both. */
export const filled = (
  data: UnknownFields,
  defaults: UnknownFields,
  parts: UnknownFields = {},
): UnknownFields => ({
  ...data,
  ...Object.fromEntries(defined(defaults).filter(([name]) => !Object.hasOwn(data, name))),
  ...Object.fromEntries(defined(parts)),
});

type Fill = (item: UnknownFields) => UnknownFields;

export const fillOne = (data: unknown, fill: Fill): unknown => (isFields(data) ? fill(data) : data);

/** Fills each item of a list, or each value of a record. */
export function fillEach(data: unknown, fill: Fill): unknown {
  if (typeof data !== 'object' || data === null || isOverlong(data)) return data;
  if (Array.isArray(data)) return data.map((item) => fillOne(item, fill));
  return Object.fromEntries(
    Object.entries(data).map(([name, item]) => [name, fillOne(item, fill)]),
  );
}
