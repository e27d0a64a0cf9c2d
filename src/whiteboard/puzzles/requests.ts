/** Shorthands for the standard requests on a whiteboard, used to define puzzles and lessons. */
import type { ClientRequest } from '../../engine/scenario/types.ts';

const change = (key: string, kind: 'set' | 'add' | 'pay', amount: number): ClientRequest => ({
  kind: 'change',
  key,
  change: { kind, amount },
});

export const newReadRequest = (key = 'x'): ClientRequest => ({ kind: 'check', key });
export const newWriteRequest = (key = 'x'): ClientRequest => change(key, 'set', 1);
export const INCREMENT_REQUEST = change('counter', 'add', 1);
export const PAYMENT_REQUEST = change('wallet', 'pay', 400);
