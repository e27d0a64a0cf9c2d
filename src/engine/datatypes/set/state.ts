/**
 * An observed-remove set without tombstones (ORSWOT, Bieniusa et al. 2012). Each add gives the item
 * a unique tag. A remove deletes only the tags that its client saw, so a concurrent add wins.
 *
 * In a merge, one side may lack a tag that the other has. Each side keeps a version vector of the
 * tags that it has seen. A missing tag was removed if that vector covers it, and has not arrived
 * yet otherwise.
 */
import type { ReplicaId } from '../../model.ts';
import { compareTags, countForReplica, mergeCountsByMax, isSameTag } from '../record.ts';
import type { ReplicaCounts, ChangeTag } from '../record.ts';

export interface OrSet {
  /**
   * The items in sorted order, each with the unique ids (tags) of its adds that are still in
   * effect. The tags are ordered by `compareTags`.
   */
  readonly items: readonly (readonly [item: string, tags: readonly ChangeTag[]])[];
  /** A version vector: for each replica, how many of its changes this set has seen. */
  readonly heard: ReplicaCounts;
}

export const EMPTY_OR_SET: OrSet = { items: [], heard: [] };

const hasHeard = ({ heard }: OrSet, [replica, count]: ChangeTag): boolean =>
  count <= countForReplica(heard, replica);
const tagsOf = ({ items }: OrSet, item: string): readonly ChangeTag[] =>
  items.find(([name]) => name === item)?.[1] ?? [];

const sorted = (items: ReadonlyMap<string, readonly ChangeTag[]>): OrSet['items'] =>
  [...items].filter(([, tags]) => tags.length > 0).sort(([a], [b]) => (a < b ? -1 : 1));

/** Adds `item` to the set. `tag` uniquely identifies this add, and replaces the item's earlier tags. */
export function addToOrSet(state: OrSet, item: string, tag: ChangeTag): OrSet {
  const items = new Map(state.items).set(item, [tag]);
  return { items: sorted(items), heard: mergeCountsByMax(state.heard, [tag]) };
}

/** Removes the tags of `item` that appear in `shown`, the state that the client saw. */
export function removeFromOrSet(state: OrSet, item: string, shown: OrSet): OrSet {
  const gone = tagsOf(shown, item);
  const left = tagsOf(state, item).filter((tag) => !gone.some((other) => isSameTag(tag, other)));
  return { ...state, items: sorted(new Map(state.items).set(item, left)) };
}

/** Merges two observed-remove sets. A tag that one set has seen but no longer holds was removed, so it is dropped. */
export function joinOrSets(a: OrSet, b: OrSet): OrSet {
  const names = new Set([...a.items, ...b.items].map(([name]) => name));
  const items = new Map<string, readonly ChangeTag[]>();
  for (const name of names) {
    const ours = tagsOf(a, name);
    const theirs = tagsOf(b, name);
    const surviving = [
      ...ours.filter((tag) => theirs.some((other) => isSameTag(tag, other)) || !hasHeard(b, tag)),
      ...theirs.filter((tag) => !hasHeard(a, tag)),
    ];
    items.set(name, surviving.sort(compareTags));
  }
  return { items: sorted(items), heard: mergeCountsByMax(a.heard, b.heard) };
}

export const itemsOfOrSet = ({ items }: OrSet): string[] => items.map(([name]) => name);

export const nextOrSetTag = ({ heard }: OrSet, replica: ReplicaId): ChangeTag => [
  replica,
  countForReplica(heard, replica) + 1,
];
