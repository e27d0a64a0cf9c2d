/** Names the timer for an operation's timeout. The names are cached, because building the string is slow. */
import { clientOf } from '../../model.ts';
import type { OperationId } from '../../model.ts';

type Name = `operation/${OperationId}`;

const CACHE_SIZE = 256;
/** Caches the timer name of each client's latest operation, in parallel arrays indexed by client. */
const ids = new Float64Array(CACHE_SIZE).fill(NaN);
const names = new Array<Name>(CACHE_SIZE);

export function operationTimerName(id: OperationId): Name {
  const place = clientOf(id) & (CACHE_SIZE - 1);
  if (ids[place] !== id) {
    ids[place] = id;
    names[place] = `operation/${id}`;
  }
  return names[place]!;
}
