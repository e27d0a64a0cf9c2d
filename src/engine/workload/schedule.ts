/**
 * Open-loop arrivals: operation i of a client has its instant, kind, key and amount drawn from (client, i)
 * alone, whatever happened before, so every rule faces the same customers.
 */
import type { ClientId, Key, Micros, Operation } from '../model.ts';

/** The structural twin of a scenario's open-loop workload. */
export interface OpenLoop {
  readonly gapMin: Micros;
  readonly gapMax: Micros;
  readonly start: Micros;
  readonly end?: Micros;
  readonly keys: readonly Key[];
  /** Whole-number weight of each key; absent = all alike. */
  readonly weights?: readonly number[];
  /** Share of checks, 0..1; the rest are payments. */
  readonly readShare: number;
  readonly payMin: number;
  readonly payMax: number;
  /** Changes set the balance to such an amount, in place of paying from it. */
  readonly blind?: boolean;
  /** Blind changes write the time in milliseconds. */
  readonly writesTime?: boolean;
  /** Share of blind changes that remove the balance, 0..1. */
  readonly removeShare?: number;
  /** What a change does with the amount; absent = pay it. */
  readonly change?: 'pay' | 'add';
  /** Changes pay one of them, by the act `pay-to`. */
  readonly payees?: readonly Key[];
  /** In that time gaps pass so many times as fast. */
  readonly rush?: { readonly start: Micros; readonly end: Micros; readonly times: number };
}

/** A stateless draw in [0, 1). */
export type Draw = (purpose: string, client: ClientId, ordinal: number) => number;

/** A whole number in [min, max] from one draw. */
export function between(min: number, max: number, draw: number): number {
  return min + Math.floor(draw * (max - min + 1));
}

/** The instant of the first operation: within one greatest gap of the start, so that phones differ. */
export function firstArrival(workload: OpenLoop, client: ClientId, draw: Draw): Micros {
  return after(workload, workload.start, between(0, workload.gapMax, draw('arrival', client, 0)));
}

/** The instant of operation `i + 1`, given that of operation `i` (a sum of draws of (client, i) only). */
export function nextArrival(
  workload: OpenLoop,
  client: ClientId,
  i: number,
  at: Micros,
  draw: Draw,
): Micros {
  return after(workload, at, between(workload.gapMin, workload.gapMax, draw('gap', client, i + 1)));
}

const after = ({ rush }: OpenLoop, at: Micros, gap: Micros): Micros =>
  rush ? rushed(rush, at, gap) : at + gap;

/** When a gap that begins at `at` is over; what is left of it at the edges of the rush passes at the new pace. */
function rushed(
  { start, end, times }: NonNullable<OpenLoop['rush']>,
  at: Micros,
  gap: Micros,
): Micros {
  const before = Math.max(0, start - at);
  if (gap <= before || at >= end) return at + gap;
  const within = end - Math.max(at, start);
  const left = gap - before;
  if (left <= within * times) return at + before + Math.ceil(left / times);
  return end + left - within * times;
}

/** Position of the key that a draw in [0, 1) stands for. Whole numbers only: exact everywhere. */
function pick({ keys, weights }: OpenLoop, draw: number): number {
  if (weights === undefined) return between(0, keys.length - 1, draw);
  let sums = summed.get(weights);
  let total = 0;
  if (!sums) summed.set(weights, (sums = weights.map((weight) => (total += weight))));
  const drawn = Math.floor(draw * sums[sums.length - 1]!);
  // The first sum beyond what was drawn; the last one always is.
  let low = 0;
  for (let high = sums.length - 1; low < high;) {
    const middle = (low + high) >> 1;
    if (sums[middle]! > drawn) high = middle;
    else low = middle + 1;
  }
  return low;
}

/** By list of weights, their running sums. */
const summed = new WeakMap<readonly number[], readonly number[]>();

/** By list of keys, those asked for so far. The history keeps every operation, and most are equal to an earlier one. */
const plain = new WeakMap<readonly Key[], Map<number, Operation>>();
const MOST_SHARED = 10_000;

/** A read (`amount` null) or a payment of the key at `position`. */
function plainOperation(keys: readonly Key[], position: number, amount: number | null): Operation {
  let known = plain.get(keys);
  if (!known) plain.set(keys, (known = new Map()));
  const name = amount === null ? -1 - position : amount * keys.length + position;
  let op = known.get(name);
  if (op) return op;
  const key = keys[position]!;
  op = amount === null ? { f: 'read', key } : { f: 'update', key, change: { kind: 'pay', amount } };
  if (known.size < MOST_SHARED) known.set(name, op);
  return op;
}

/** What operation `i` of a client asks for. */
export function drawOperation(
  workload: OpenLoop,
  client: ClientId,
  i: number,
  now: Micros,
  draw: Draw,
): Operation {
  const { keys } = workload;
  const position = pick(workload, draw('key', client, i));
  const key = keys[position];
  if (key === undefined) throw new Error(`client ${client} has a workload without keys`);
  if (draw('kind', client, i) < workload.readShare) return plainOperation(keys, position, null);
  const amount = between(workload.payMin, workload.payMax, draw('amount', client, i));
  if (workload.blind) {
    const removes = draw('remove', client, i) < (workload.removeShare ?? 0);
    const data = workload.writesTime ? Math.floor(now / 1000) : amount;
    return { f: 'write', key, data: removes ? null : data };
  }
  if (workload.payees) {
    const to = workload.payees[between(0, workload.payees.length - 1, draw('payee', client, i))]!;
    return { f: 'update', key, change: { kind: 'act', name: 'pay-to', fields: { to, amount } } };
  }
  if (workload.change === 'add') return { f: 'update', key, change: { kind: 'add', amount } };
  return plainOperation(keys, position, amount);
}
