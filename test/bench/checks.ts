/**
 * Benchmark P11: compares the offline linearizability search with a naive one (Wing & Gong, with Lowe's memoization).
 * Also measures the online checker's cost per event and memory growth.
 */
import { readFileSync } from 'node:fs';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { judgeLinearizable, operationId } from '../../src/engine/internal.ts';
import type {
  HistoryEvent,
  OperationId,
  RecordedEvent,
  RecordedHistory,
  RecordedModel,
} from '../../src/engine/internal.ts';
import { LinearizabilityChecker } from '../../src/engine/checker/linearizability.ts';
import { isLinearizablePlain } from '../engine/checker/search/plain-search.ts';
import type { PlainModel } from '../engine/checker/search/plain-search.ts';
import { recordedFrom } from '../engine/checker/random-histories.ts';
import { holdOurs } from './queue.ts';
import { BENCH_GOALS, interleaved, atMost, measuredRow } from './rows.ts';
import type { BenchRow } from './rows.ts';
import { HISTORIES, hasHistory, historyFile } from '../histories/files.ts';

const ROUNDS = 3;
/** The number of histories generated per entry of `KINDS`. Half of them get a few deliberately wrong results. */
const GENERATED = 20;
const KINDS: readonly {
  readonly model: RecordedModel;
  readonly processes: number;
  readonly operations: number;
  readonly losses: number;
}[] = [
  { model: 'register', processes: 10, operations: 100, losses: 1 },
  { model: 'cas-strict', processes: 10, operations: 100, losses: 2 },
  { model: 'cas-jepsen', processes: 12, operations: 150, losses: 1 },
  // These histories are short because the naive search would take hours on longer ones.
  { model: 'kv-append', processes: 5, operations: 30, losses: 0 },
  { model: 'multi-register', processes: 6, operations: 60, losses: 1 },
];

function lehmer(seed: number): () => number {
  let state = 48_271 * seed;
  return () => (state = (state * 48_271) % 2_147_483_647);
}

function generated(): RecordedHistory[] {
  return KINDS.flatMap(({ model, operations, ...shape }) =>
    Array.from({ length: GENERATED }, (_, index) => {
      const next = lehmer(index + 1);
      const choices = Array.from({ length: 14 * operations }, next);
      return recordedFrom(model as PlainModel, choices, {
        ...shape,
        operations,
        lies: index % 2 === 0 ? 1 : 0,
      });
    }),
  );
}

interface Stored extends Omit<RecordedHistory, 'events'> {
  /** Absent for transactional histories, which this benchmark skips. */
  readonly events?: readonly (readonly [
    RecordedEvent['process'],
    RecordedEvent['type'],
    string,
    unknown,
    string?,
  ])[];
}

function recorded(root: string): RecordedHistory[] {
  return HISTORIES.filter((name) => hasHistory(name, root))
    .flatMap((name) => readFileSync(historyFile(name, root), 'utf8').trim().split('\n'))
    .flatMap((line) => {
      const { events, ...history } = JSON.parse(line) as Stored;
      if (!events) return [];
      const parsed = events.map(([process, type, f, value, key = null]) => {
        return { process, type, f, value, key };
      });
      return [{ ...history, events: parsed }];
    });
}

/** Runs the naive search on each key separately, as the real checker does. */
function searchNaively({ model, init, events }: RecordedHistory): void {
  const byKey = new Map<string | null, RecordedEvent[]>();
  for (const event of events) {
    const same = byKey.get(event.key);
    if (same) same.push(event);
    else byKey.set(event.key, [event]);
  }
  for (const same of byKey.values())
    if (!isLinearizablePlain(model as PlainModel, init, same)) return;
}

export function offlineCost(root: string): BenchRow {
  const known = recorded(root);
  const times = [...generated(), ...known].map((history) =>
    interleaved(
      [() => void judgeLinearizable(history, { explained: false }), () => searchNaively(history)],
      ROUNDS,
    ),
  );
  const ours = times.map(([ms]) => ms!);
  const plain = times.map(([, ms]) => ms!);

  const sum = (values: readonly number[]): number => values.reduce((total, ms) => total + ms, 0);
  const worst = Math.max(...ours) / Math.max(...plain);
  return measuredRow(
    'P11',
    sum(ours) / sum(plain),
    {
      histories: times.length,
      recorded: known.length,
      totalMs: rounded(sum(ours)),
      plainTotalMs: rounded(sum(plain)),
      worstMs: rounded(Math.max(...ours)),
      plainWorstMs: rounded(Math.max(...plain)),
      worst: rounded(worst),
      ...liveCost(),
    },
    atMost({ worst }, { worst: BENCH_GOALS.P11.budget }),
  );
}

const rounded = (value: number): number => Number(value.toPrecision(3));

const CLIENTS = 50;
const WALLETS = 10;
const SHORT = 10_000;
const LONG = 1_000_000;
const WAITING = 1000;
const HOLDS = 400_000;

/** Measures the online checker's heap growth and time per event. */
function liveCost(): Record<string, number> {
  const events = [...clientEvents(SHORT)];
  const check = (): void => {
    const checker = new LinearizabilityChecker();
    for (const event of events) checker.push(event);
  };
  const [live, queue] = interleaved([check, holdOurs(WAITING, HOLDS)], ROUNDS);
  const [short, long] = [heapAfter(SHORT), heapAfter(LONG)];
  return {
    liveEventNs: Math.round((live! * 1e6) / events.length),
    liveEventInHolds: rounded(live! / events.length / (queue! / HOLDS)),
    liveKB: Math.round(short / 1024),
    liveKBAfterAMillion: Math.round(long / 1024),
    liveHeap: rounded(long / short),
  };
}

function heapAfter(operations: number): number {
  setFlagsFromString('--expose-gc');
  const collect = runInNewContext('gc') as () => void;
  const checker = new LinearizabilityChecker();
  collect();
  const before = process.memoryUsage().heapUsed;
  for (const event of clientEvents(operations)) checker.push(event);
  collect();
  const held = process.memoryUsage().heapUsed - before;
  if (checker.verdict() !== 'ok') throw new Error('the live check refused a run that was right');
  return held;
}

interface PendingOperation {
  readonly f: 'read' | 'write' | 'update';
  readonly wallet: number;
  readonly operation: OperationId;
  /** Version the operation observed when it took effect; null until then. */
  observedVersion: OperationId | null;
}

/** Generates a linearizable history of clients that share a few wallets. */
function* clientEvents(operations: number): Generator<HistoryEvent> {
  const next = lehmer(7);
  const held = Array.from({ length: WALLETS }, () => 0);
  const pending = Array.from({ length: CLIENTS }, (): PendingOperation | null => null);
  let index = 0;
  for (let begun = 0; begun < operations;) {
    const client = next() % CLIENTS;
    const open = pending[client]!;
    if (open && open.observedVersion === null) {
      open.observedVersion = held[open.wallet]!;
      if (open.f !== 'read') held[open.wallet] = open.operation;
      continue;
    }
    const { f, wallet, operation } = open ?? {
      f: (['read', 'read', 'write', 'update'] as const)[next() % 4]!,
      wallet: next() % WALLETS,
      operation: operationId(client, begun++),
    };
    pending[client] = open ? null : { f, wallet, operation, observedVersion: null };
    yield {
      index,
      time: index,
      process: client,
      service: 'main',
      type: open ? 'ok' : 'invoke',
      f,
      key: `wallet-${wallet}`,
      operation,
      ...(f === 'read' ? (open ? { version: open.observedVersion! } : {}) : { version: operation }),
      ...(open && f === 'update' ? { seen: open.observedVersion! } : {}),
    };
    index++;
  }
}
