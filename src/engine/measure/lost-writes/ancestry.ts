/**
 * Records which versions each version was built on. This graph is used to count lost writes, and
 * the protocols never see it.
 *
 * An update, such as a payment, descends only from the version that it read. A blind write (a write
 * that reads nothing) descends from:
 * - the versions that its coordinator held when the write arrived, and
 * - all versions that its client had read or written.
 *
 * Tracking what each client has seen is costly, so it is done only if the scenario's workload
 * includes blind writes.
 */
import { OperationMap } from '../../history/by-operation.ts';
import type { OperationRecord } from '../../history/history.ts';
import { withItemAppended, INITIAL_VERSION_ID } from '../../model.ts';
import type { ClientId, Key, VersionId } from '../../model.ts';
import type { UpdateAttempts } from './attempts.ts';

/**
 * A version in the ancestry graph. Nodes are shared between clones of a simulation, so they are
 * immutable except for `lastSearchId`, the id of the last search that visited the node.
 */
interface VersionNode {
  readonly parents: readonly VersionId[];
  /**
   * The index in `parents` of the version that an update read, or -1 if there is none. The other
   * parents are versions that the write overwrote.
   */
  readonly baseIndex: number;
  /**
   * Versions are numbered in the order in which they first reach any replica, so a parent always
   * has a lower number than its children. The number is -1 until the version has reached a replica.
   */
  readonly appearanceOrder: number;
  lastSearchId: number;
}

/**
 * For each key, a client has a list of the versions that it has seen. Once a list reaches this
 * length, adding a version removes that version's ancestors from it. Nothing is lost, because
 * seeing a version implies seeing its ancestors.
 */
const CONTEXT_PRUNE_SIZE = 8;
const NONE: readonly VersionId[] = [];

let searches = 0;

export class VersionAncestry {
  private versions = new OperationMap<VersionNode>();
  private appearanceCount = 0;
  /** The versions that each session has seen, by key and then client. */
  private seenBySession = new Map<Key, (readonly VersionId[] | undefined)[]>();

  constructor() {
    this.recordAppearance(INITIAL_VERSION_ID);
  }

  /**
   * Makes the `version` of a new write descend from every version of `key` that its client has
   * seen. Call it when the write starts.
   */
  beginWrite(version: VersionId, client: ClientId, key: Key): void {
    const known = this.seenBySession.get(key)?.[client];
    if (known) this.set(version, known, this.appearanceOrderOf(version));
  }

  /**
   * Records the versions that an operation showed to its client: the version that it read, and the
   * version that it may have written.
   */
  recordAnswer({ id, client, op, outcome, seen }: OperationRecord, attempts: UpdateAttempts): void {
    if (seen) this.recordSeen(attempts.find(seen), client, op.key);
    if (op.f !== 'read' && (outcome === 'ok' || outcome === 'unknown'))
      this.recordSeen(id, client, op.key);
  }

  private recordSeen(version: VersionId, client: ClientId, key: Key): void {
    let contexts = this.seenBySession.get(key);
    if (!contexts) this.seenBySession.set(key, (contexts = []));
    const known = contexts[client] ?? NONE;
    if (known.includes(version)) return;
    // Drop the ancestors of `version` from `known`, because having seen `version` implies them.
    // This is slow, so do it only once the list is long.
    const news =
      known.length < CONTEXT_PRUNE_SIZE
        ? known
        : known.filter((old) => !this.isAncestor(old, version));
    contexts[client] = withItemAppended(news, version);
  }

  addParent(version: VersionId, parent: VersionId): void {
    const parents = this.parentsOf(version);
    if (version === parent || parents.includes(parent)) return;
    this.set(version, withItemAppended(parents, parent), this.appearanceOrderOf(version));
  }

  /** Records that the update which wrote `version` had read `base`. */
  setBase(version: VersionId, base: VersionId): void {
    this.addParent(version, base);
    const parents = this.parentsOf(version);
    this.set(version, parents, this.appearanceOrderOf(version), parents.indexOf(base));
  }

  baseOf(version: VersionId): VersionId | undefined {
    const node = this.versions.get(version);
    return node && node.baseIndex >= 0 ? node.parents[node.baseIndex] : undefined;
  }

  parentsOf(version: VersionId): readonly VersionId[] {
    return this.versions.get(version)?.parents ?? NONE;
  }

  /** Records that the version has appeared on a replica. Returns true the first time. */
  recordAppearance(version: VersionId): boolean {
    if (this.hasAppeared(version)) return false;
    this.set(version, this.parentsOf(version), this.appearanceCount++);
    return true;
  }

  hasAppeared(version: VersionId): boolean {
    return this.appearanceOrderOf(version) >= 0;
  }

  ancestorsAmong(candidates: ReadonlySet<VersionId>, version: VersionId): VersionId[] {
    let oldest = Infinity;
    for (const candidate of candidates)
      oldest = Math.min(oldest, this.appearanceOrderOf(candidate));
    const found: VersionId[] = [];
    this.someAncestor(version, oldest, (ancestor) => {
      if (candidates.has(ancestor)) found.push(ancestor);
      return false;
    });
    return found;
  }

  isAncestor(ancestor: VersionId, version: VersionId): boolean {
    if (ancestor === version || ancestor === INITIAL_VERSION_ID) return true;
    if (this.parentsOf(version).includes(ancestor)) return true;
    return this.someAncestor(
      version,
      this.appearanceOrderOf(ancestor),
      (candidate) => candidate === ancestor,
    );
  }

  /**
   * Returns the versions that `version` does not descend from, out of `others` and all their
   * ancestors.
   */
  missingFrom(version: VersionId, others: readonly VersionId[]): VersionId[] {
    // Walk from the newest version to the oldest. All children of a version then come before it, so
    // each version is visited only once.
    const isMissing = new Map(others.map((other) => [other, true])).set(version, false);
    const missing = new Set<VersionId>();
    while ([...isMissing.values()].includes(true)) {
      const [newest, isItMissing] = [...isMissing].reduce((a, b) =>
        this.appearanceOrderOf(b[0]) > this.appearanceOrderOf(a[0]) ? b : a,
      );
      isMissing.delete(newest);
      if (isItMissing) missing.add(newest);
      for (const parent of this.parentsOf(newest)) {
        if (this.appearanceOrderOf(parent) < this.appearanceOrderOf(newest))
          isMissing.set(parent, isItMissing && isMissing.get(parent) !== false);
      }
    }
    return [...missing];
  }

  clone(): VersionAncestry {
    const copy = new VersionAncestry();
    copy.versions = this.versions.clone();
    copy.appearanceCount = this.appearanceCount;
    for (const [key, contexts] of this.seenBySession) copy.seenBySession.set(key, contexts.slice());
    return copy;
  }

  /**
   * Returns true if `version` or any of its ancestors satisfies `predicate`. Skips the ancestors
   * whose `appearanceOrder` is less than `oldest`.
   */
  private someAncestor(
    version: VersionId,
    oldest: number,
    predicate: (version: VersionId) => boolean,
  ): boolean {
    if (predicate(version)) return true;
    const search = ++searches;
    const ahead = [this.parentsOf(version)];
    for (let parents = ahead.pop(); parents !== undefined; parents = ahead.pop()) {
      for (const parent of parents) {
        const known = this.versions.get(parent);
        if (known) {
          if (
            known.lastSearchId === search ||
            (known.appearanceOrder >= 0 && known.appearanceOrder < oldest)
          )
            continue;
          known.lastSearchId = search;
          if (known.parents.length > 0) ahead.push(known.parents);
        }
        if (predicate(parent)) return true;
      }
    }
    return false;
  }

  private appearanceOrderOf(version: VersionId): number {
    return this.versions.get(version)?.appearanceOrder ?? -1;
  }

  private set(
    id: VersionId,
    parents: readonly VersionId[],
    appearanceOrder: number,
    baseIndex = this.versions.get(id)?.baseIndex ?? -1,
  ): void {
    this.versions.set(id, { parents, baseIndex, appearanceOrder, lastSearchId: 0 });
  }
}
