/**
 * Generates the requests of open-loop workloads. A client's i-th operation depends only on the
 * client and on i, so every consistency mode gets the same workload.
 */
import { binarySearchFirst } from '../bisect.ts';
import { uniformInteger } from '../kernel/random.ts';
import type { ClientId, Key, Micros, Operation } from '../model.ts';

/** An open-loop workload, which sends requests regardless of replies. Its fields match the scenario's `Workload`. */
export interface OpenLoopWorkload {
  readonly gapMin: Micros;
  readonly gapMax: Micros;
  readonly start: Micros;
  readonly phase?: Micros;
  readonly end?: Micros;
  readonly keys: readonly Key[];
  /** The integer weight with which each key is picked. If absent, all keys are equally likely. */
  readonly weights?: readonly number[];
  /** The fraction (0 to 1) of operations that are reads. The rest are payments. */
  readonly readShare: number;
  readonly payMin: number;
  readonly payMax: number;
  /** If true, writes overwrite the balance with the drawn amount instead of paying from it. */
  readonly blind?: boolean;
  /** If true, each `blind` write stores the current time in milliseconds as its value. */
  readonly writesTime?: boolean;
  /** The fraction (0 to 1) of blind writes (those without a prior read) that delete the key instead of setting it. */
  readonly removeShare?: number;
  /** Whether a write subtracts (`pay`, the default) or adds the amount. */
  readonly change?: 'pay' | 'add';
  /** If set, each write is a `pay-to` action to one of these accounts. */
  readonly payees?: readonly Key[];
  /** A traffic spike, which multiplies the request rate by `times` between `start` and `end`. */
  readonly rush?: { readonly start: Micros; readonly end: Micros; readonly times: number };
}

export type WorkloadRandomDraw = (purpose: string, client: ClientId, ordinal: number) => number;

/**
 * Returns the time of a client's first operation. Without a `phase`, it is a random time within
 * `gapMax` of the start, to stagger the clients.
 */
export function firstArrivalTime(
  workload: OpenLoopWorkload,
  client: ClientId,
  draw: WorkloadRandomDraw,
): Micros {
  return after(
    workload,
    workload.start,
    workload.phase ?? uniformInteger(0, workload.gapMax, draw('arrival', client, 0)),
  );
}

/**
 * Returns the time of operation `i + 1`, given the time `at` of operation `i`. The random gap
 * depends only on the client and on `i`.
 */
export function nextArrivalTime(
  workload: OpenLoopWorkload,
  client: ClientId,
  i: number,
  at: Micros,
  draw: WorkloadRandomDraw,
): Micros {
  return after(
    workload,
    at,
    uniformInteger(workload.gapMin, workload.gapMax, draw('gap', client, i + 1)),
  );
}

const after = ({ rush }: OpenLoopWorkload, at: Micros, gap: Micros): Micros =>
  rush ? rushed(rush, at, gap) : at + gap;

/**
 * Returns the next request's time, normally `at + gap`. Between `start` and `end`, the request rate is multiplied by
 * `times`.
 */
function rushed(
  { start, end, times }: NonNullable<OpenLoopWorkload['rush']>,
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

/** Maps a random number in [0, 1) to a key index. Integer weights keep this exact on every platform. */
function pick({ keys, weights }: OpenLoopWorkload, draw: number): number {
  if (weights === undefined) return uniformInteger(0, keys.length - 1, draw);
  let sums = cumulativeWeights.get(weights);
  let total = 0;
  if (!sums) cumulativeWeights.set(weights, (sums = weights.map((weight) => (total += weight))));
  const drawn = Math.floor(draw * sums[sums.length - 1]!);
  // The search can leave out the last sum, because that sum is always above `drawn`.
  return binarySearchFirst(0, sums.length - 1, (at) => sums[at]! > drawn);
}

const cumulativeWeights = new WeakMap<readonly number[], readonly number[]>();

/**
 * Caches operations so that identical ones share one object. This saves memory, since the history keeps every
 * operation.
 */
const sharedOperations = new Map<Key, Map<number | null, Operation>>();
const MOST_SHARED = 50_000;
let shared = 0;

function plainOperation(key: Key, amount: number | null): Operation {
  const known = sharedOperations.get(key)?.get(amount);
  if (known) return known;
  if (++shared % MOST_SHARED === 0) sharedOperations.clear();
  const op: Operation =
    amount === null ? { f: 'read', key } : { f: 'update', key, change: { kind: 'pay', amount } };
  sharedOperations.set(
    key,
    (sharedOperations.get(key) ?? new Map<number | null, Operation>()).set(amount, op),
  );
  return op;
}

export function generateOperation(
  workload: OpenLoopWorkload,
  client: ClientId,
  i: number,
  now: Micros,
  draw: WorkloadRandomDraw,
): Operation {
  const { keys } = workload;
  const position = keys.length === 1 ? 0 : pick(workload, draw('key', client, i));
  const key = keys[position];
  if (key === undefined) throw new Error(`client ${client} has a workload without keys`);
  if (workload.readShare > 0 && draw('kind', client, i) < workload.readShare)
    return plainOperation(key, null);
  const amount = uniformInteger(workload.payMin, workload.payMax, draw('amount', client, i));
  if (workload.blind) {
    const removes = draw('remove', client, i) < (workload.removeShare ?? 0);
    const data = workload.writesTime ? Math.floor(now / 1000) : amount;
    return { f: 'write', key, data: removes ? null : data };
  }
  if (workload.payees) {
    const to =
      workload.payees[uniformInteger(0, workload.payees.length - 1, draw('payee', client, i))]!;
    return { f: 'update', key, change: { kind: 'act', name: 'pay-to', fields: { to, amount } } };
  }
  if (workload.change === 'add') return { f: 'update', key, change: { kind: 'add', amount } };
  return plainOperation(key, amount);
}
