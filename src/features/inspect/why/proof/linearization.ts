/**
 * Finds a valid sequential order for a linearizable history. Operations that depend on each other are linked into
 * chains, and the chains are then sorted by time.
 */
import type { OperationRecord } from '../../../../engine/index.ts';
import { operationsWithReplies } from '../../../../wording/evidence.ts';

interface Chain {
  readonly operations: readonly OperationRecord[];
  /** Sort key, as a history index: the earlier of this chain's first completion and its last invocation. */
  readonly at: number;
}

const INITIAL = 0;

const changes = ({ op, outcome }: OperationRecord): boolean =>
  op.f !== 'read' && outcome !== 'declined';

/** The version that an operation read: `INITIAL` if it found no value, null for a blind write. */
const sawOf = (one: OperationRecord): number | null =>
  one.seen?.id ?? (changes(one) ? null : INITIAL);

/**
 * Returns a linearization of a wallet's operations, omitting unanswered ones whose effect nobody saw. `operations` must
 * be linearizable and sorted by invocation time.
 */
export function linearizationOf(
  operations: readonly OperationRecord[],
): readonly OperationRecord[] {
  const answers = new Set(operationsWithReplies(operations));
  const seen = new Set([...answers].map(sawOf));
  const writers = new Map<number, OperationRecord>();
  /** Maps each version to the operations that saw it: reads first, then the update that replaced it. */
  const followers = new Map<number, OperationRecord[]>();
  for (const one of operations) {
    if (!answers.has(one) && !(one.outcome !== 'failed' && seen.has(one.id))) continue;
    if (changes(one)) writers.set(one.id, one);
    const saw = sawOf(one);
    if (saw === null) continue;
    const others = followers.get(saw) ?? [];
    const last = others.at(-1);
    followers.set(
      saw,
      last && changes(last) ? [...others.slice(0, -1), one, last] : [...others, one],
    );
  }
  const chainFrom = (root: number): Chain => {
    const writer = writers.get(root);
    const chain = writer ? [writer] : [];
    for (let at: number | undefined = root; at !== undefined;) {
      const here: readonly OperationRecord[] = followers.get(at) ?? [];
      for (const one of here) chain.push(one);
      const last = here.at(-1);
      at = last && changes(last) ? last.id : undefined;
    }
    const end = Math.min(...chain.flatMap((one) => (answers.has(one) ? one.finishedIndex : [])));
    const beginning = Math.max(...chain.map(({ invokedIndex }) => invokedIndex));
    return { operations: chain, at: root === INITIAL ? -1 : Math.min(end, beginning) };
  };
  const roots = [...new Set([...writers.keys(), ...followers.keys()])].filter((version) => {
    const writer = writers.get(version);
    return !writer || sawOf(writer) === null;
  });
  const chains = roots.map(chainFrom).toSorted((a, b) => a.at - b.at);
  return chains.flatMap((chain) => chain.operations);
}
