/** The name of an operation's timeout timer. Names are cached, since formatting one costs more than using it. */
import { clientOf } from '../../model.ts';
import type { OperationId } from '../../model.ts';

type Name = `operation/${OperationId}`;

const CACHE_SIZE = 256;
/** Caches timer names (`names`) by operation id (`ids`). Each client uses the slot at its id modulo `CACHE_SIZE`. */
const ids = new Float64Array(CACHE_SIZE).fill(NaN);
const names = new Array<Name>(CACHE_SIZE);

export function timerOf(id: OperationId): Name {
  const place = clientOf(id) & (CACHE_SIZE - 1);
  if (ids[place] !== id) {
    ids[place] = id;
    names[place] = `operation/${id}`;
  }
  return names[place]!;
}
