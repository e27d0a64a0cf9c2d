import type { Micros } from '../../model.ts';
import { actionFieldsOf } from '../record.ts';
import type { RequestedChange } from '../record.ts';

/**
 * Returns the items that the set must contain. An item is required if its add was acknowledged, and
 * no remove of the item can have taken effect after that add.
 */
function requiredItems(requests: readonly RequestedChange[]): ReadonlySet<string> {
  const removedAt = new Map<string, Micros>();
  for (const { change, outcome, to } of requests) {
    const item = actionFieldsOf(change, 'remove')?.['item'];
    if (item === undefined || outcome === 'failed') continue;
    // A remove whose outcome is unknown may still take effect at any time, so treat it as later
    // than every add.
    const at = outcome === 'ok' ? to : Infinity;
    removedAt.set(String(item), Math.max(at, removedAt.get(String(item)) ?? 0));
  }
  const required = requests.flatMap(({ change, outcome, from }) => {
    const item = String(actionFieldsOf(change, 'add')?.['item'] ?? '');
    return item !== '' && outcome === 'ok' && from > (removedAt.get(item) ?? -1) ? [item] : [];
  });
  return new Set(required);
}

/** Counts the items that the set must contain after `requests`, but that are not in `present`. */
export const countMissingItems = (
  present: ReadonlySet<string>,
  requests: readonly RequestedChange[],
): number => [...requiredItems(requests)].filter((item) => !present.has(item)).length;
