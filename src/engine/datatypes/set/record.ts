import { SECOND } from '../../model.ts';
import type { Content, Json } from '../../model.ts';
import { actionFieldsOf, sizeLimit } from '../record.ts';
import type { ChangeContext, Kind, ChangeTag } from '../record.ts';
import { lacking } from './required-items.ts';
import { siblings } from './siblings.ts';
import { EMPTY, add, join, listed, nextTag, remove } from './state.ts';
import type { OrSet } from './state.ts';

const MAX_ITEMS = 500;

const stateOf = ({ is }: Content): OrSet => (is as unknown as OrSet | undefined) ?? EMPTY;
const contentOf = (state: OrSet): Content => ({
  data: state.items.length,
  is: state as unknown as Json,
});
const ITEM = [{ name: 'item', is: 'text' }] as const;

const changeWithTags =
  (tagOf: (state: OrSet, at: ChangeContext) => ChangeTag): Kind['change'] =>
  (seen, change, at) => {
    const state = stateOf(seen);
    const added = actionFieldsOf(change, 'add');
    if (added) {
      const next = add(state, String(added['item']), tagOf(state, at));
      return next.items.length > MAX_ITEMS ? null : contentOf(next);
    }
    const removed = actionFieldsOf(change, 'remove');
    if (!removed) return null;
    // A remove deletes only the adds that the client has seen (`at.shown`), or all adds if it never read the set.
    const shown = at.shown ? stateOf(at.shown) : state;
    return contentOf(remove(state, String(removed['item']), shown));
  };

/** Injected bug: the OR-set's unique tags come from the clock, so two adds within one second share a tag. */
const tagFromClock = (_: OrSet, { replica, now = 0 }: ChangeContext): ChangeTag => [
  replica,
  Math.floor(now / SECOND),
];

export const set: Kind = {
  name: 'set',
  acts: [
    { name: 'add', fields: ITEM },
    { name: 'remove', fields: ITEM },
  ],
  initial: () => contentOf(EMPTY),
  change: changeWithTags((state, { replica }) => nextTag(state, replica)),
  limited: () => sizeLimit(MAX_ITEMS),
  join: (a, b) => contentOf(join(stateOf(a), stateOf(b))),
  missing: (content, requests) => lacking(new Set(listed(stateOf(content))), requests),
  siblings,
  mistakes: { 'tags-by-clock': { change: changeWithTags(tagFromClock) } },
  show: (content) => ({ as: 'list', items: listed(stateOf(content)) }),
};
