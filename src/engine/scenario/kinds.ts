import type { Kind, KindOf } from '../datatypes/record.ts';
import { allWallets, wallet } from '../datatypes/wallet/record.ts';
import type { ServiceSettings } from './types.ts';

export const mergesAny = ({ keys }: Pick<ServiceSettings, 'keys'>): boolean =>
  Object.values(keys ?? {}).some(({ join = 'last-writer' }) => join !== 'last-writer');

/** Builds a lookup from key to data type. The longest matching prefix in `keys` wins; the default is a wallet. */
export const kindsAmong =
  (kinds: Readonly<Record<string, Kind>>) =>
  ({ keys }: Pick<ServiceSettings, 'keys'>): KindOf => {
    if (!keys) return allWallets;
    const groups = Object.entries(keys)
      .toSorted(([a], [b]) => b.length - a.length)
      .map(([prefix, options]): readonly [string, Kind] => {
        const { kind, unit, join = 'last-writer' } = options;
        const plain = kinds[kind] ?? wallet;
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
    return (key) => groups.find(([prefix]) => key.startsWith(prefix))?.[1] ?? wallet;
  };
