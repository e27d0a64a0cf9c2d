/**
 * The name of an operation's time-out. It is set and cancelled within moments, and to spell a number costs more
 * than either, so the latest names are handed out again.
 */
import { clientOf } from '../../model.ts';
import type { OperationId } from '../../model.ts';

type Name = `operation/${OperationId}`;

const KEPT = 256;
/** By client. */
const ids = new Float64Array(KEPT).fill(NaN);
const names = new Array<Name>(KEPT);

export function timerOf(id: OperationId): Name {
  const place = clientOf(id) & (KEPT - 1);
  if (ids[place] !== id) {
    ids[place] = id;
    names[place] = `operation/${id}`;
  }
  return names[place]!;
}
