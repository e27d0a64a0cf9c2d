/**
 * Finds a valid sequential order for a history that is known to be linearizable.
 *
 * No search is needed, because every operation records the version that it read. These records link
 * the operations into chains. A chain starts at the initial value or at a blind write (a write that
 * reads nothing). Next come the reads of that version, the update that replaced the version, the
 * reads of the new version, and so on. The chains are sorted by time and concatenated.
 */
import type { OperationRecord } from '../../../../engine/internal.ts';
import { operationsWithReplies } from '../../../../ui/wording/evidence.ts';

interface OperationChain {
  readonly operations: readonly OperationRecord[];
  /**
   * The key by which chains are sorted. It is the smaller of two indices into the history: the
   * earliest `finishedIndex` and the latest `invokedIndex` among the chain's operations.
   */
  readonly sortIndex: number;
}

const INITIAL = 0;

const changesValue = ({ op, outcome }: OperationRecord): boolean =>
  op.f !== 'read' && outcome !== 'declined';

/**
 * Returns the version that an operation read. Returns `INITIAL` if it found no value, and null for
 * a blind write.
 */
const versionReadBy = (operation: OperationRecord): number | null =>
  operation.seen?.id ?? (changesValue(operation) ? null : INITIAL);

/**
 * Returns a linearization of a wallet's operations. An unanswered operation is omitted unless
 * another operation saw its effect. `operations` must be linearizable and sorted by invocation
 * time.
 */
export function linearizationOf(
  operations: readonly OperationRecord[],
): readonly OperationRecord[] {
  const answers = new Set(operationsWithReplies(operations));
  const seen = new Set([...answers].map(versionReadBy));
  const writers = new Map<number, OperationRecord>();
  /** Maps each version to the operations that saw it: reads first, then the update that replaced it. */
  const followers = new Map<number, OperationRecord[]>();
  for (const operation of operations) {
    if (!answers.has(operation) && !(operation.outcome !== 'failed' && seen.has(operation.id)))
      continue;
    if (changesValue(operation)) writers.set(operation.id, operation);
    const saw = versionReadBy(operation);
    if (saw === null) continue;
    const others = followers.get(saw) ?? [];
    const last = others.at(-1);
    followers.set(
      saw,
      last && changesValue(last)
        ? [...others.slice(0, -1), operation, last]
        : [...others, operation],
    );
  }
  const chainFrom = (root: number): OperationChain => {
    const writer = writers.get(root);
    const chain = writer ? [writer] : [];
    for (let at: number | undefined = root; at !== undefined;) {
      const here: readonly OperationRecord[] = followers.get(at) ?? [];
      for (const operation of here) chain.push(operation);
      const last = here.at(-1);
      at = last && changesValue(last) ? last.id : undefined;
    }
    const end = Math.min(
      ...chain.flatMap((operation) => (answers.has(operation) ? operation.finishedIndex : [])),
    );
    const beginning = Math.max(...chain.map(({ invokedIndex }) => invokedIndex));
    return { operations: chain, sortIndex: root === INITIAL ? -1 : Math.min(end, beginning) };
  };
  const roots = [...new Set([...writers.keys(), ...followers.keys()])].filter((version) => {
    const writer = writers.get(version);
    return !writer || versionReadBy(writer) === null;
  });
  const chains = roots.map(chainFrom).toSorted((a, b) => a.sortIndex - b.sortIndex);
  return chains.flatMap((chain) => chain.operations);
}
