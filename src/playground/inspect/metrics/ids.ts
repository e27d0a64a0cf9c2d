import type { OperationRecord } from '../../../engine/internal.ts';

export const operationIdsOf = (operations: readonly OperationRecord[]): number[] =>
  operations.map(({ id }) => id);
