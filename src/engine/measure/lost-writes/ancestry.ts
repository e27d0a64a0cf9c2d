/**
 * Tracks each version's ancestors, for measurement only. A payment descends only from the version it read. A blind
 * write descends from all versions that its client had read or written, and those that its coordinator held on receipt.
 * What clients have seen is costly to follow, so it counts only in a scenario with a workload of blind writes.
 */
import { ByOperation } from '../../history/by-operation.ts';
import type { OperationRecord } from '../../history/history.ts';
import { appended, INITIAL } from '../../model.ts';
import type { ClientId, Key, VersionId } from '../../model.ts';
import type { Attempts } from './attempts.ts';

/**
 * A version in the ancestry graph, shared between simulation clones. Its only mutable field, `lastSearchId`, is the id
 * of the last search that visited it.
 */
interface VersionNode {
  readonly parents: readonly VersionId[];
  /** The index of the parent that an update read, or -1. The other parents are versions that it overwrote. */
  readonly baseIndex: number;
  /**
   * The version's position in the order in which versions first reached a replica; -1 until then. A parent always comes
   * before its children.
   */
  readonly appearanceOrder: number;
  lastSearchId: number;
}

/** A client's list of seen versions of a key is pruned of redundant ancestors once it is this long. */
const CONTEXT_PRUNE_SIZE = 8;
const NONE: readonly VersionId[] = [];

let searches = 0;

export class Ancestry {
  private versions = new ByOperation<VersionNode>();
  private appearanceCount = 0;
  /** The versions that each session has seen, by key and then client. */
  private seenBySession = new Map<Key, (readonly VersionId[] | undefined)[]>();

  constructor() {
    this.recordAppearance(INITIAL);
  }

  /** Called when a write starts. Makes its `version` descend from every version of `key` that the client has seen. */
  beginWrite(version: VersionId, client: ClientId, key: Key): void {
    const known = this.seenBySession.get(key)?.[client];
    if (known) this.set(version, known, this.appearanceOrderOf(version));
  }

  /** Records the versions that an operation showed to its client: the one it read, and the one it may have written. */
  recordAnswer({ id, client, op, outcome, seen }: OperationRecord, attempts: Attempts): void {
    if (seen) this.recordSeen(attempts.find(seen), client, op.key);
    if (op.f !== 'read' && (outcome === 'ok' || outcome === 'unknown'))
      this.recordSeen(id, client, op.key);
  }

  private recordSeen(version: VersionId, client: ClientId, key: Key): void {
    let contexts = this.seenBySession.get(key);
    if (!contexts) this.seenBySession.set(key, (contexts = []));
    const known = contexts[client] ?? NONE;
    if (known.includes(version)) return;
    // Ancestors of `version` are redundant in `known`. Pruning them is slow, so wait until the list is long.
    const news =
      known.length < CONTEXT_PRUNE_SIZE
        ? known
        : known.filter((old) => !this.isAncestor(old, version));
    contexts[client] = appended(news, version);
  }

  addParent(version: VersionId, parent: VersionId): void {
    const parents = this.parentsOf(version);
    if (version === parent || parents.includes(parent)) return;
    this.set(version, appended(parents, parent), this.appearanceOrderOf(version));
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
    this.someAncestor(version, oldest, (each) => {
      if (candidates.has(each)) found.push(each);
      return false;
    });
    return found;
  }

  isAncestor(ancestor: VersionId, version: VersionId): boolean {
    if (ancestor === version || ancestor === INITIAL) return true;
    if (this.parentsOf(version).includes(ancestor)) return true;
    return this.someAncestor(
      version,
      this.appearanceOrderOf(ancestor),
      (each) => each === ancestor,
    );
  }

  /** The versions among `others` and their ancestors that `version` does not descend from. */
  missingFrom(version: VersionId, others: readonly VersionId[]): VersionId[] {
    // Going from the newest to the oldest, a version's children are all seen before it, so each is visited once.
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

  clone(): Ancestry {
    const copy = new Ancestry();
    copy.versions = this.versions.clone();
    copy.appearanceCount = this.appearanceCount;
    for (const [key, contexts] of this.seenBySession) copy.seenBySession.set(key, contexts.slice());
    return copy;
  }

  /** True if `version` or one of its ancestors satisfies `ends`. Skips ancestors older than `oldest`. */
  private someAncestor(
    version: VersionId,
    oldest: number,
    ends: (version: VersionId) => boolean,
  ): boolean {
    if (ends(version)) return true;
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
        if (ends(parent)) return true;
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
