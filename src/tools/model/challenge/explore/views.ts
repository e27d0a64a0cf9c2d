/**
 * What the search knows of a replica. Without a declaration it guesses, from how the state's fields behave: a number
 * that never falls is a term or, if it never passes the log's length, a commit index. A guess only steers the search.
 */
import { entryOf } from '../../../../engine/protocol/custom/declaration.ts';
import type { DeclaredEntry } from '../../../../engine/protocol/custom/declaration.ts';
import type { CustomState } from '../../../../engine/protocol/custom/types.ts';
import type { RaftView } from '../../../../engine/measure/raft-safety.ts';
import { memoized } from './memoized.ts';
import { isLabel } from './message-kind.ts';

export interface ReplicaSummary extends RaftView {
  /** The rest of the state in outline: its flags, and the sizes of its lists. */
  readonly detail: string;
  readonly isDeclared: boolean;
  readonly votedFor: number | null;
  /** The time and id of the stored version, or of a later one that the state holds instead. */
  readonly stamp: readonly [number, number];
  readonly numbers: ReadonlyMap<string, number>;
}

interface Fields {
  readonly labels: string;
  readonly detail: string;
  readonly numbers: readonly (readonly [string, number])[];
  readonly log: readonly DeclaredEntry[];
  readonly stamps: readonly ReplicaSummary['stamp'][];
}

/** Greater numbers are times or ids. */
const COUNTER_MAX = 400;
const SIZE_MAX = 3;

function fieldsOf(json: string): Fields {
  const numbers: [string, number][] = [];
  let [labels, detail, log]: [string, string, unknown[]] = ['', '', []];
  const visit = (value: unknown, path: string, depth: number): void => {
    if (isLabel(value)) labels += value;
    else if (typeof value === 'boolean') detail += value ? 't' : 'f';
    else if (typeof value === 'number' || value === null) numbers.push([path, value ?? -1]);
    else if (Array.isArray(value)) {
      if (typeof value[0] !== 'object') detail += Math.min(value.length, SIZE_MAX);
      else if (value.length > log.length) log = value;
    } else if (typeof value === 'object' && value && depth < 3)
      for (const [key, part] of Object.entries(value))
        // A key with digits is a request or a client, of which there is no end.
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

const guessedEntry = (entry: unknown): DeclaredEntry =>
  entryOf(entry, Object.values(entry ?? {}).find((one) => typeof one === 'number') ?? 0);

export class Summaries {
  private readonly fields = memoized(fieldsOf);
  private readonly entry = memoized((json) => guessedEntry(JSON.parse(json)));
  private readonly noCounters = new Set<string>();
  private readonly noIndexes = new Set<string>();

  /** `before` is the replica's last summary, unless it has restarted since. */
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

  private guess(state: CustomState, numbers: ReplicaSummary['numbers']): RaftView {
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
