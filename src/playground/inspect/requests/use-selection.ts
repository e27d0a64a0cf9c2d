import { useState } from 'react';
import type { JudgedRequest, RequestList } from '../../../engine/internal.ts';

const keyOf = ({ record, client, dueAt }: JudgedRequest): string =>
  `${record?.id} ${client} ${dueAt}`;

/**
 * Tracks the selected row of a request list. Rows are inserted and removed as other requests finish
 * or are lost. The selection then stays on the same request, even though its row index changes.
 */
export function useSelectedRequest(list: RequestList, initial: number) {
  const [state, setState] = useState<{ row: number; key?: string }>({ row: initial });
  const isInPlace = (request?: JudgedRequest) =>
    request !== undefined && keyOf(request) === state.key;
  const moved = isInPlace(list.requests[state.row - list.offset])
    ? -1
    : list.requests.findIndex(isInPlace);
  const row = moved >= 0 ? list.offset + moved : state.row < list.total ? state.row : -1;
  const request = list.requests[row - list.offset];
  if (request && (row !== state.row || !isInPlace(request))) setState({ row, key: keyOf(request) });
  return { row, request, select: (next: number) => setState({ row: next }) };
}
