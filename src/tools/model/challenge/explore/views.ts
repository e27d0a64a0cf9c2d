/**
 * Summarizes the state of a user's replica in Raft's terms (role, term, vote, log and commit index)
 * for the search for bugs.
 *
 * If the user's code exports `raftState`, the summary uses what that function reports. Otherwise
 * the meaning of each field is guessed from how its value changes during the search. For example, a
 * small number that never decreases is either a term or a commit index. A commit index cannot
 * exceed the log's length, so a number that does is taken for a term. The guesses only steer the
 * search, and never decide a verdict.
 */
import { toDeclaredEntry } from '../../../../engine/protocol/custom/declaration.ts';
import type { DeclaredLogEntry } from '../../../../engine/protocol/custom/declaration.ts';
import type { CustomState } from '../../../../engine/protocol/custom/types.ts';
import type { RaftSafetyState } from '../../../../engine/measure/raft-safety.ts';
import { memoizeByString } from './memoized.ts';
import { isLabel } from './message-kind.ts';

export interface ReplicaSummary extends RaftSafetyState {
  /** A digest of the rest of the state: its booleans, and the lengths of its arrays. */
  readonly detail: string;
  readonly isDeclared: boolean;
  readonly votedFor: number | null;
  /**
   * The time and id of the newest version that the replica holds, whether in its store or in its
   * other state.
   */
  readonly stamp: readonly [number, number];
  readonly numbers: ReadonlyMap<string, number>;
}

interface Fields {
  readonly labels: string;
  readonly detail: string;
  readonly numbers: readonly (readonly [string, number])[];
  readonly log: readonly DeclaredLogEntry[];
  readonly stamps: readonly ReplicaSummary['stamp'][];
}

/**
 * The largest number that can be a term or an index. Larger numbers are assumed to be times or ids.
 */
const COUNTER_MAX = 400;
const SIZE_MAX = 3;

function fieldsOf(json: string): Fields {
  const numbers: [string, number][] = [];
  let labels = '';
  let detail = '';
  let log: unknown[] = [];
  const visit = (value: unknown, path: string, depth: number): void => {
    if (isLabel(value)) labels += value;
    else if (typeof value === 'boolean') detail += value ? 't' : 'f';
    else if (typeof value === 'number' || value === null) numbers.push([path, value ?? -1]);
    else if (Array.isArray(value)) {
      if (typeof value[0] !== 'object') detail += Math.min(value.length, SIZE_MAX);
      else if (value.length > log.length) log = value;
    } else if (typeof value === 'object' && value && depth < 3)
      for (const [key, part] of Object.entries(value))
        // Leave keys that contain digits out of the field paths. Such a key usually names a request
        // or a client, so there could be any number of them.
        if (!/\d/.test(key)) visit(part, `${path}.${key}`, depth + 1);
        else if (typeof part === 'object' && depth === 0) visit(part, '', depth + 2);
  };
  visit(JSON.parse(json), '', 0);
  const stamps = Array.from(
    json.matchAll(/"time":(\d+),"tag":"v(\w+)/g),
    ([, time, id]) => [Number(time), parseInt(id!, 36)] as const,
  );
  return { labels, detail, numbers, log: log.map(guessedEntry), stamps };
}

const guessedEntry = (entry: unknown): DeclaredLogEntry =>
  toDeclaredEntry(
    entry,
    Object.values(entry ?? {}).find((value) => typeof value === 'number') ?? 0,
  );

export class ReplicaSummarizer {
  private readonly fields = memoizeByString(fieldsOf);
  private readonly entry = memoizeByString((json) => guessedEntry(JSON.parse(json)));
  /**
   * The numeric fields that cannot be counters (a term or an index), because they have decreased or
   * left the plausible range.
   */
  private readonly noCounters = new Set<string>();
  /**
   * The numeric fields that cannot be a commit index, because they have exceeded the log's length.
   */
  private readonly noIndexes = new Set<string>();

  /**
   * Summarizes a replica's state. `before` is the replica's previous summary, or undefined if the
   * replica has just started or restarted.
   */
  of(state: CustomState, before: ReplicaSummary | undefined): ReplicaSummary {
    const memory = this.fields(state.memory);
    const disk = this.fields(state.disk);
    const numbers = new Map([...disk.numbers, ...memory.numbers]);
    const stamp = [...state.store.values()]
      .map((version) => version.stamp)
      .concat(disk.stamps, memory.stamps)
      .reduce((a, b) => (b[0] > a[0] ? b : a));
    for (const [name, value] of numbers)
      if (value < 0 || value > COUNTER_MAX || value < (before?.numbers.get(name) ?? 0))
        this.noCounters.add(name);
    const view = state.declared ?? this.guess(state, numbers);
    const detail = disk.detail + memory.detail;
    const { role, term, log, commitIndex } = view;
    const [, guessedVote = -1] = disk.numbers.find(([name]) => this.noCounters.has(name)) ?? [];
    const votedFor = state.declared?.votedFor ?? state.replicas[guessedVote] ?? null;
    const isDeclared = state.declared !== null;
    return { isDeclared, role, term, votedFor, log, commitIndex, detail, stamp, numbers };
  }

  private guess(state: CustomState, numbers: ReplicaSummary['numbers']): RaftSafetyState {
    const memory = this.fields(state.memory);
    const disk = this.fields(state.disk);
    const inState = disk.log.length > 0 ? disk.log : memory.log;
    const log = state.list.length > 0 ? state.list.map(this.entry) : inState;
    let term: number | undefined;
    let commitIndex = 0;
    for (const [name, value] of numbers) {
      if (this.noCounters.has(name)) continue;
      if (value > log.length) this.noIndexes.add(name);
      if (this.noIndexes.has(name)) term ??= value;
      else commitIndex = Math.max(commitIndex, value);
    }
    return { role: (disk.labels + memory.labels).toLowerCase(), term: term ?? 0, log, commitIndex };
  }
}
