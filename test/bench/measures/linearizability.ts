/**
 * Compares the offline linearizability search with a naive one (Wing & Gong, with Lowe's memoization).
 */
import { readFileSync } from 'node:fs';
import { judgeLinearizable } from '../../../src/engine/internal.ts';
import type {
  RecordedEvent,
  RecordedHistory,
  RecordedModel,
} from '../../../src/engine/internal.ts';
import { isLinearizablePlain } from '../../engine/checker/search/plain-search.ts';
import type { PlainModel } from '../../engine/checker/search/plain-search.ts';
import { recordedFrom } from '../../engine/checker/random-histories.ts';
import type { Figures } from '../rows.ts';
import { interleaved, rounded } from '../timing.ts';
import { HISTORIES, hasHistory, historyFile } from '../../histories/files.ts';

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

export function measure(root: string): Figures {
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
  return { ofPlainSearch: rounded(sum(ours) / sum(plain)), histories: times.length };
}
