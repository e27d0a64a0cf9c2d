/**
 * Tracks each version's ancestors, for measurement only. A payment descends only from the version it read. A blind
 * write descends from all versions that its client had read or written, and those that its coordinator held on receipt.
 */
import { ByOperation } from '../history/by-operation.ts';
import { appended, INITIAL } from '../model.ts';
import type { ClientId, Key, VersionId } from '../model.ts';

/**
 * A version in the ancestry graph, shared between simulation clones. Its only mutable field, `met`, is the id of the
 * last search that visited it.
 */
interface VersionNode {
  readonly parents: readonly VersionId[];
  /**
   * The version's position in the order in which versions first reached a replica; -1 until then. A parent always comes
   * before its children.
   */
  readonly birth: number;
  met: number;
}

/** A client's list of seen versions of a key is pruned of redundant ancestors once it is this long. */
const CONTEXT_PRUNE_SIZE = 8;
const NONE: readonly VersionId[] = [];

let searches = 0;

export class Ancestry {
  private versions = new ByOperation<VersionNode>();
  private birthCount = 0;
  /** The versions that each session has seen, by key and then client. */
  private contexts = new Map<Key, (readonly VersionId[] | undefined)[]>();

  constructor() {
    this.born(INITIAL);
  }

  /** Called when a write starts. Makes its `version` descend from every version of `key` that the client has seen. */
  begin(version: VersionId, client: ClientId, key: Key): void {
    const known = this.contexts.get(key)?.[client];
    if (known) this.set(version, known, this.birthOf(version));
  }

  /** Records that the client's session has seen `version`, and so its ancestors. */
  learn(version: VersionId, client: ClientId, key: Key): void {
    let contexts = this.contexts.get(key);
    if (!contexts) this.contexts.set(key, (contexts = []));
    const known = contexts[client] ?? NONE;
    if (known.includes(version)) return;
    // Ancestors of `version` are redundant in `known`. Pruning them is slow, so wait until the list is long.
    const news =
      known.length < CONTEXT_PRUNE_SIZE
        ? known
        : known.filter((old) => !this.isAncestor(old, version));
    contexts[client] = appended(news, version);
  }

  descends(version: VersionId, parent: VersionId): void {
    const parents = this.parentsOf(version);
    if (version === parent || parents.includes(parent)) return;
    this.set(version, appended(parents, parent), this.birthOf(version));
  }

  parentsOf(version: VersionId): readonly VersionId[] {
    return this.versions.get(version)?.parents ?? NONE;
  }

  /** Records that the version has appeared on a replica. Returns true the first time. */
  born(version: VersionId): boolean {
    if (this.isBorn(version)) return false;
    this.set(version, this.parentsOf(version), this.birthCount++);
    return true;
  }

  isBorn(version: VersionId): boolean {
    return this.birthOf(version) >= 0;
  }

  among(candidates: ReadonlySet<VersionId>, version: VersionId): VersionId[] {
    let oldest = Infinity;
    for (const each of candidates) oldest = Math.min(oldest, this.birthOf(each));
    const found: VersionId[] = [];
    this.search(version, oldest, (each) => {
      if (candidates.has(each)) found.push(each);
      return false;
    });
    return found;
  }

  isAncestor(ancestor: VersionId, version: VersionId): boolean {
    if (ancestor === version || ancestor === INITIAL) return true;
    if (this.parentsOf(version).includes(ancestor)) return true;
    return this.search(version, this.birthOf(ancestor), (each) => each === ancestor);
  }

  clone(): Ancestry {
    const copy = new Ancestry();
    copy.versions = this.versions.clone();
    copy.birthCount = this.birthCount;
    for (const [key, contexts] of this.contexts) copy.contexts.set(key, contexts.slice());
    return copy;
  }

  /** True if `version` or one of its ancestors satisfies `ends`. Skips ancestors older than `oldest`. */
  private search(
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
          if (known.met === search || (known.birth >= 0 && known.birth < oldest)) continue;
          known.met = search;
          if (known.parents.length > 0) ahead.push(known.parents);
        }
        if (ends(parent)) return true;
      }
    }
    return false;
  }

  private birthOf(version: VersionId): number {
    return this.versions.get(version)?.birth ?? -1;
  }

  private set(id: VersionId, parents: readonly VersionId[], birth: number): void {
    this.versions.set(id, { parents, birth, met: 0 });
  }
}
