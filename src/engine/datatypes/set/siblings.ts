/**
 * A variant of the set that keeps all concurrent versions (siblings) until the next write (Dynamo
 * paper, section 4.4). That write takes their union, as in Dynamo's shopping cart. So an item that
 * was removed from one version reappears if another version still has it.
 */
import type { Content, Json } from '../../model.ts';
import { actionFieldsOf } from '../record.ts';
import type { MergeVariant } from '../record.ts';
import { countMissingItems } from './required-items.ts';
import {
  EMPTY_OR_SET,
  addToOrSet,
  joinOrSets,
  itemsOfOrSet,
  nextOrSetTag,
  removeFromOrSet,
} from './state.ts';
import type { OrSet } from './state.ts';

/**
 * Returns the stored state: an observed-remove set (OR-set) whose elements are the concurrent
 * versions. Each version is the JSON of its sorted items.
 */
const stateOf = ({ is }: Content): OrSet => (is as unknown as OrSet | undefined) ?? EMPTY_OR_SET;
const versionsIn = (state: OrSet): readonly (readonly string[])[] =>
  itemsOfOrSet(state).map((version) => JSON.parse(version) as string[]);
const unionOfVersions = (state: OrSet): Set<string> => new Set(versionsIn(state).flat());
const contentOf = (state: OrSet): Content => ({
  data: unionOfVersions(state).size,
  is: state as unknown as Json,
});

export const siblingSetVariant: MergeVariant = {
  mistakes: {},
  initial: () => contentOf(EMPTY_OR_SET),
  change: (seen, change, { replica }) => {
    const state = stateOf(seen);
    const items = unionOfVersions(state);
    const added = actionFieldsOf(change, 'add');
    const removed = actionFieldsOf(change, 'remove');
    if (added) items.add(String(added['item']));
    else if (removed) items.delete(String(removed['item']));
    else return null;
    const replaced = itemsOfOrSet(state).reduce(
      (left, version) => removeFromOrSet(left, version, left),
      state,
    );
    const next = JSON.stringify([...items].sort((a, b) => (a < b ? -1 : 1)));
    return contentOf(addToOrSet(replaced, next, nextOrSetTag(state, replica)));
  },
  join: (a, b) => contentOf(joinOrSets(stateOf(a), stateOf(b))),
  missing: (content, requests) => countMissingItems(unionOfVersions(stateOf(content)), requests),
  show: (content) => {
    const state = stateOf(content);
    const versions = versionsIn(state);
    const all = [...unionOfVersions(state)].sort((a, b) => (a < b ? -1 : 1));
    return versions.length > 1
      ? { as: 'versions', items: versions.map((items) => items.join(', ')), all }
      : { as: 'list', items: versions.flat() };
  },
};
