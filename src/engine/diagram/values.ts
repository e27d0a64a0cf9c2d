/**
 * Formats the versions of a key for a space-time diagram, and finds the writes that each version is
 * built on.
 */
import type { DisplayValue } from '../datatypes/record.ts';
import type { OperationRecord } from '../history/history.ts';
import type { Content, Key, VersionId } from '../model.ts';
import type { Simulation } from '../simulation/simulation.ts';

/** A key's value as a diagram displays it. */
export interface ShownValue {
  readonly data: number | null;
  readonly display: DisplayValue | null;
}

export const toShownValue = (
  simulation: Simulation,
  service: string,
  key: Key,
  content: Content,
): ShownValue => ({ data: content.data, display: simulation.show(service, key, content) });

/**
 * Creates a function that finds the latest of `writes` that a version is built on. An update is
 * built on the version that it read, which is built on another version, and so on. The function
 * follows this chain, even through other clients' payments.
 *
 * The function returns the write's position in `writes`, counted from 1, or 0 if there is no such
 * write. It returns null if the chain cannot be followed, because the reply to an update did not
 * say which version the update had read.
 */
export function createAncestorWriteLookup(
  simulation: Simulation,
  writes: readonly OperationRecord[],
) {
  const known = new Map<VersionId, number | null>(writes.map(({ id }, at) => [id, at + 1]));
  const earliest = Math.min(...writes.map(({ invokedAt }) => invokedAt));
  return (version: VersionId): number | null => {
    const path = new Set<VersionId>();
    let id = version;
    let found = known.get(version);
    while (found === undefined) {
      const write = simulation.operation(id);
      const isRoot = write?.op.f !== 'update' || (write.seen && write.finishedAt < earliest);
      if (isRoot || path.has(id)) found = 0;
      else if (!write.seen) found = null;
      else {
        path.add(id);
        id = write.seen.id;
        found = known.get(id);
      }
    }
    for (const visited of path) known.set(visited, found);
    return found;
  };
}
