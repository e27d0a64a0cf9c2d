/**
 * Helpers that fill in the omitted fields of unvalidated data. Data of the wrong shape is left
 * unchanged, for validation to reject.
 */
import { isRecordObject, hasTooManyItems } from './spelling.ts';
import type { UnknownFields } from './spelling.ts';

const defined = (fields: UnknownFields): [string, unknown][] =>
  Object.entries(fields).filter(([, value]) => value !== undefined);

/**
 * Returns a copy of `data` in which `defaults` supplies the missing fields. The fields in `parts`
 * always overwrite those in `data`. Undefined values in `defaults` and `parts` are ignored.
 */
export const withMissingFields = (
  data: UnknownFields,
  defaults: UnknownFields,
  parts: UnknownFields = {},
): UnknownFields => ({
  ...data,
  ...Object.fromEntries(defined(defaults).filter(([name]) => !Object.hasOwn(data, name))),
  ...Object.fromEntries(defined(parts)),
});

type Fill = (item: UnknownFields) => UnknownFields;

/** Applies `fill` to `data` if it is an object. Returns any other value unchanged. */
export const fillIfObject = (data: unknown, fill: Fill): unknown =>
  isRecordObject(data) ? fill(data) : data;

/** Applies `fill` to each item of a list, or to each value of a record. */
export function fillEachItem(data: unknown, fill: Fill): unknown {
  if (typeof data !== 'object' || data === null || hasTooManyItems(data)) return data;
  if (Array.isArray(data)) return data.map((item) => fillIfObject(item, fill));
  return Object.fromEntries(
    Object.entries(data).map(([name, item]) => [name, fillIfObject(item, fill)]),
  );
}
