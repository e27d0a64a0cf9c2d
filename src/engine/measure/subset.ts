import type { OperationRecord } from '../history/history.ts';
import type { Key } from '../model.ts';

export interface KeySubset {
  readonly service: string;
  readonly has: (key: Key) => boolean;
  /** If true, also includes operations that reached this service's keys through another service. */
  readonly hasFrontServices?: boolean;
}

export const isInSubset = (
  { service, has, hasFrontServices = false }: KeySubset,
  { op, service: asked }: Pick<OperationRecord, 'op' | 'service'>,
): boolean =>
  (asked === service || (hasFrontServices && op.key.startsWith(`${service}:`))) && has(op.key);
