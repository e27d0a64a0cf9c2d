/**
 * From a contradiction to its proof: the few transactions that have none of the orders their model
 * asks for, and why each must come before the next. First whatever the cycle rests on;
 * then one after the other is left out while the rest still contradicts itself.
 */
import { Graph, path } from './cycle.ts';
import type { Contradiction, Edge } from './cycle.ts';
import { Dependencies, NOBODY } from './dependencies.ts';
import type { Flaw } from './dependencies.ts';
import type { Held, Transaction } from './transactions.ts';

/** Judges a history of which only some transactions are left. */
export type Judge = (dependencies: Dependencies) => Contradiction | null;

/** Numbers are positions among the history's transactions. */
export interface Proof {
  /**
   * cycle: each must come before the next. search: every order was tried. Else a read that no order
   * explains.
   */
  readonly kind: 'cycle' | 'search' | Flaw['kind'];
  readonly operations: readonly number[];
  /** The operation whose answer is at odds with the rest. */
  readonly blame: number;
  /** From each to the next and back to the first; -1 is what was there before anybody wrote. */
  readonly cycle: readonly Edge[];
  /** Why whoever read what `overwrite` says had been replaced came after its replacement. */
  readonly support: readonly Edge[];
}

/**
 * How many transactions are judged again, all attempts together, to leave some out. A cycle takes a
 * few hundred; where every order was tried the whole history is the proof to begin with.
 */
const PATIENCE = 1_000_000;

/** A read that cannot be. */
export function proofOfFlaw({ kind, by, writer }: Flaw): Proof {
  const operations = writer === null || writer === by ? [by] : [by, writer].toSorted(ascending);
  return { kind, operations, blame: by, cycle: [], support: [] };
}

export function proofOf(
  transactions: readonly Transaction[],
  contradiction: Contradiction,
  judge: Judge,
): Proof {
  let members = membersOf(transactions, contradiction);
  let found: Contradiction | null = null;
  // Many at once as long as that works; the latest first, since what came early explains best.
  let work = 0;
  for (let span = members.length >> 1; span > 0; span >>= 1) {
    for (let end = members.length; end > 0 && work < PATIENCE; end -= span) {
      work += members.length;
      const fewer = members.filter((_, i) => i < end - span || i >= end);
      const still = judge(new Dependencies(only(transactions, fewer)));
      if (!still) continue;
      members = fewer;
      found = still;
    }
  }
  const left = only(transactions, members);
  // Where even the first of them took a longer search than these, nothing more is known.
  found ??= judge(new Dependencies(left)) ?? { edges: [], cycle: [] };
  const { cycle, support } = unfolded(left, found);
  const readers = cycle.flatMap(({ why, from, to, reader }) => {
    if (why === 'overwrite') return [reader ?? from];
    return why === 'reads-from' ? [to] : [];
  });
  const proof: Proof = {
    kind: cycle.length > 0 ? 'cycle' : 'search',
    operations: members.map((_, place) => place),
    blame: Math.max(...readers, cycle.length > 0 ? 0 : members.length - 1),
    cycle,
    support,
  };
  return renamed(proof, members);
}

/** The history of some transactions alone: without the reads of what the others wrote. */
export function only(
  transactions: readonly Transaction[],
  members: readonly number[],
): Transaction[] {
  const written = new Map<string, Set<Held>>();
  for (const member of members) {
    for (const { f, key, value } of transactions[member]!.accesses) {
      if (f === 'read') continue;
      const values = written.get(key);
      if (values) values.add(value);
      else written.set(key, new Set([value]));
    }
  }
  return members.map((member) => {
    const transaction = transactions[member]!;
    const accesses = transaction.accesses.filter(
      ({ f, key, value }) => f === 'write' || value === null || written.get(key)?.has(value),
    );
    return { ...transaction, accesses };
  });
}

/** The same, where the history was a part of another: `names` are the positions there. */
export function renamed(proof: Proof, names: readonly number[]): Proof {
  const name = (place: number): number => names[place] ?? NOBODY;
  const edge = ({ from, to, why, reader, replaced }: Edge): Edge => ({
    from: name(from),
    to: name(to),
    why,
    ...(reader === undefined ? {} : { reader: name(reader) }),
    ...(replaced === undefined ? {} : { replaced: name(replaced) }),
  });
  return {
    kind: proof.kind,
    operations: proof.operations.map(name),
    blame: name(proof.blame),
    cycle: proof.cycle.map(edge),
    support: proof.support.map(edge),
  };
}

function membersOf(all: readonly Transaction[], contradiction: Contradiction): number[] {
  if (contradiction.cycle.length === 0) return all.map((_, i) => i);
  const { cycle, support } = unfolded(all, contradiction);
  const members = new Set<number>();
  for (const { from, to, reader = to, replaced = to } of [...cycle, ...support]) {
    for (const each of [from, to, reader, replaced]) members.add(each);
  }
  members.delete(NOBODY);
  return [...members].toSorted(ascending);
}

/**
 * The cycle, and what it rests on: the ways that its overwrites follow from, which may rest on further
 * ones, and who shows of an unknown transaction that it happened.
 */
function unfolded(
  all: readonly Transaction[],
  { edges, cycle }: Contradiction,
): { readonly cycle: readonly Edge[]; readonly support: readonly Edge[] } {
  const { shownBy } = new Dependencies(all);
  const graphs = new Map<number, Graph>();
  const needed = new Set(cycle);
  const shown = new Set<number>();
  for (const { from, to, reader = to, rests } of needed) {
    for (const each of [from, to, reader]) {
      const by = shownBy[each] ?? NOBODY;
      if (by === NOBODY || shown.has(each)) continue;
      shown.add(each);
      needed.add({ from: each, to: by, why: 'reads-from' });
    }
    if (!rests) continue;
    let graph = graphs.get(rests.edges);
    if (!graph)
      graphs.set(rests.edges, (graph = new Graph(all.length, edges.slice(0, rests.edges))));
    for (const edge of path(graph, rests.from, rests.to) ?? []) needed.add(edge);
  }
  return { cycle, support: without(needed, cycle) };
}

/** Each edge once, and none that the cycle has. */
function without(edges: Iterable<Edge>, cycle: readonly Edge[]): readonly Edge[] {
  const name = ({ from, to, why }: Edge): string => `${from} ${to} ${why}`;
  const left = new Map([...edges].map((edge) => [name(edge), edge]));
  for (const edge of cycle) left.delete(name(edge));
  return [...left.values()];
}

const ascending = (a: number, b: number): number => a - b;
