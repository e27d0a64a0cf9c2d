import type { DataKind, DataKindLookup } from '../datatypes/record.ts';
import { walletKindForEveryKey, walletKind } from '../datatypes/wallet/record.ts';
import type { ServiceSettings } from './types.ts';

export const hasCrdtKeys = ({ keys }: Pick<ServiceSettings, 'keys'>): boolean =>
  Object.values(keys ?? {}).some(({ join = 'last-writer' }) => join !== 'last-writer');

/**
 * Returns a function that takes a service and builds a lookup from key to data type. A key has the
 * type of its longest matching prefix in the service's `keys`, and is a wallet if none matches.
 */
export const createKindLookupFactory =
  (kinds: Readonly<Record<string, DataKind>>) =>
  ({ keys }: Pick<ServiceSettings, 'keys'>): DataKindLookup => {
    if (!keys) return walletKindForEveryKey;
    const groups = Object.entries(keys)
      .toSorted(([a], [b]) => b.length - a.length)
      .map(([prefix, options]): readonly [string, DataKind] => {
        const { kind, unit, join = 'last-writer' } = options;
        const plain = kinds[kind] ?? walletKind;
        const {
          join: merge,
          move,
          siblings,
          greatest,
          ...known
        } = { ...plain, ...plain.under?.(options) };
        const merging = merge && { join: merge, ...(move && { move }) };
        const joining = { 'last-writer': {}, merge: merging, siblings, greatest }[join];
        return [prefix, { ...known, ...joining, ...(unit && { unit }) }];
      });
    return (key) => groups.find(([prefix]) => key.startsWith(prefix))?.[1] ?? walletKind;
  };
