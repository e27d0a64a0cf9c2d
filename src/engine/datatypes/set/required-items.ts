import type { Micros } from '../../model.ts';
import { actionFieldsOf } from '../record.ts';
import type { RequestedChange } from '../record.ts';

/** The items that the set must contain: their add was acknowledged, and no remove could have followed it. */
function requiredItems(requests: readonly RequestedChange[]): ReadonlySet<string> {
  const removedAt = new Map<string, Micros>();
  for (const { change, outcome, to } of requests) {
    const item = actionFieldsOf(change, 'remove')?.['item'];
    if (item === undefined || outcome === 'failed') continue;
    // A remove of unknown outcome may still take effect at any time.
    const at = outcome === 'ok' ? to : Infinity;
    removedAt.set(String(item), Math.max(at, removedAt.get(String(item)) ?? 0));
  }
  const there = requests.flatMap(({ change, outcome, from }) => {
    const item = String(actionFieldsOf(change, 'add')?.['item'] ?? '');
    return item !== '' && outcome === 'ok' && from > (removedAt.get(item) ?? -1) ? [item] : [];
  });
  return new Set(there);
}

export const lacking = (there: ReadonlySet<string>, requests: readonly RequestedChange[]): number =>
  [...requiredItems(requests)].filter((item) => !there.has(item)).length;
