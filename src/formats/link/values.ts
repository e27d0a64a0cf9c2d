import { linkFailure } from './problem.ts';
import type { LinkResult } from './problem.ts';

export const MAX_LINK_TEXT_LENGTH = 80;

export function unpackWholeNumber(
  field: string,
  value: unknown,
  limit: number = Number.MAX_SAFE_INTEGER,
): LinkResult<number> {
  if (typeof value !== 'number' || !Number.isInteger(value)) {
    return linkFailure('wrong-type', field, { expected: 'whole' });
  }
  if (value >= 0 && value <= limit) return { ok: true, value };
  return linkFailure('out-of-range', field, { expected: `0 to ${limit}`, received: value });
}

/** Reads an optional string. Both 0 and '' decode to null. */
export function unpackOptionalText(field: string, value: unknown): LinkResult<string | null> {
  if (value === 0) return { ok: true, value: null };
  if (typeof value !== 'string') return linkFailure('wrong-type', field, { expected: 'string' });
  if (value.length > MAX_LINK_TEXT_LENGTH)
    return linkFailure('too-large', field, { limit: MAX_LINK_TEXT_LENGTH });
  return { ok: true, value: value === '' ? null : value };
}
