import { SECOND } from '../../model.ts';
import type { Content, Json } from '../../model.ts';
import { actionFieldsOf, sizeLimitExceeded } from '../record.ts';
import type { ChangeContext, DataKind, ChangeTag } from '../record.ts';
import { countMissingItems } from './required-items.ts';
import { siblingSetVariant } from './siblings.ts';
import {
  EMPTY_OR_SET,
  addToOrSet,
  joinOrSets,
  itemsOfOrSet,
  nextOrSetTag,
  removeFromOrSet,
} from './state.ts';
import type { OrSet } from './state.ts';

const MAX_ITEMS = 500;

const stateOf = ({ is }: Content): OrSet => (is as unknown as OrSet | undefined) ?? EMPTY_OR_SET;
const contentOf = (state: OrSet): Content => ({
  data: state.items.length,
  is: state as unknown as Json,
});
const ITEM = [{ name: 'item', is: 'text' }] as const;

const changeWithTags =
  (tagOf: (state: OrSet, at: ChangeContext) => ChangeTag): DataKind['change'] =>
  (seen, change, at) => {
    const state = stateOf(seen);
    const added = actionFieldsOf(change, 'add');
    if (added) {
      const next = addToOrSet(state, String(added['item']), tagOf(state, at));
      return next.items.length > MAX_ITEMS ? null : contentOf(next);
    }
    const removed = actionFieldsOf(change, 'remove');
    if (!removed) return null;
    // A remove deletes only the adds that the client has seen (`at.shown`). If the client has never
    // read the set, use the current `state` instead, which deletes all adds of the item.
    const shown = at.shown ? stateOf(at.shown) : state;
    return contentOf(removeFromOrSet(state, String(removed['item']), shown));
  };

/** Injected bug: the OR-set's unique tags come from the clock, so two adds within one second share a tag. */
const tagFromClock = (_: OrSet, { replica, now = 0 }: ChangeContext): ChangeTag => [
  replica,
  Math.floor(now / SECOND),
];

export const setKind: DataKind = {
  name: 'set',
  acts: [
    { name: 'add', fields: ITEM },
    { name: 'remove', fields: ITEM },
  ],
  initial: () => contentOf(EMPTY_OR_SET),
  change: changeWithTags((state, { replica }) => nextOrSetTag(state, replica)),
  limited: () => sizeLimitExceeded(MAX_ITEMS),
  join: (a, b) => contentOf(joinOrSets(stateOf(a), stateOf(b))),
  missing: (content, requests) =>
    countMissingItems(new Set(itemsOfOrSet(stateOf(content))), requests),
  siblings: siblingSetVariant,
  mistakes: { 'tags-by-clock': { change: changeWithTags(tagFromClock) } },
  show: (content) => ({ as: 'list', items: itemsOfOrSet(stateOf(content)) }),
};
