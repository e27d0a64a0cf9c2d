/** What readers give: each history of a file, whole or broken. */
import type { RecordedModel } from '../engine/index.ts';
import type { Built, HistoryBuilder, Said } from './builder.ts';
import type { Origin } from './models.ts';
import { RecordError } from './problem.ts';
import type { RecordProblem } from './problem.ts';
import type { Transaction } from './transactions.ts';

export type RecordFormat = 'jsonl' | 'edn' | 'log';

export type ReadRecord = { readonly id: string; readonly line: number } & (
  | (Built & {
      readonly kind: 'history';
      /** The line of each event; null: they all stand on one. */
      readonly lines: readonly number[] | null;
      /** Where statuses are ambiguous: the history in which they are answers, not unknown outcomes. */
      readonly ifAnswered?: ReadRecord;
    })
  | { readonly kind: 'transactions'; readonly sessions: readonly (readonly Transaction[])[] }
  | { readonly kind: 'broken'; readonly problem: RecordProblem }
);

export interface ReadOptions {
  /** Names histories that have no id of their own. */
  readonly name: string;
  /** Null: found out from how the file begins. */
  readonly format: RecordFormat | null;
  /** Null: the history's own, or the one its operations suggest. */
  readonly model: RecordedModel | null;
  /** What every history began with, whatever the file says; absent: that, or what the events suggest. */
  readonly init?: unknown;
}

/** One notation: takes text, gives the records that have become complete. */
export interface Notation {
  push(text: string): ReadRecord[];
  end(): ReadRecord[];
}

/** What cannot be read, as a record; an error that is none of the file's is a bug and goes on. */
export function broken(error: unknown, id: string): ReadRecord & { readonly kind: 'broken' } {
  if (!(error instanceof RecordError)) throw error;
  const { problem } = error;
  return { kind: 'broken', id, line: problem.line, problem };
}

/** The history of events that stood each on a line of their own. */
export function whole(
  builder: HistoryBuilder,
  { name, model, init }: ReadOptions,
  origin: Origin,
  line: number,
  said: Partial<Said> = {},
): ReadRecord {
  const asked = {
    id: name,
    model: model ?? said.model,
    init: init === undefined ? said.init : init,
    independent: said.independent,
    isDeclared: said.isDeclared ?? false,
  };
  try {
    const built = builder.build(asked, origin, line);
    return { kind: 'history', id: name, line, ...built, lines: builder.lines };
  } catch (error) {
    return broken(error, name);
  }
}
