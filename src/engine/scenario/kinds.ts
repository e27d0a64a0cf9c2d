/** Which kind of data each key of a service holds. */
import type { Kind, KindOf } from '../data/record.ts';
import { allWallets, wallet } from '../data/wallet/record.ts';
import type { ServiceSettings } from './types.ts';

export const mergesAny = ({ keys }: Pick<ServiceSettings, 'keys'>): boolean =>
  Object.values(keys ?? {}).some(({ join = 'last-writer' }) => join !== 'last-writer');

/** By `keys`, of which the longest beginning counts; a wallet where nothing is said. */
export const kindsAmong =
  (kinds: Readonly<Record<string, Kind>>) =>
  ({ keys }: Pick<ServiceSettings, 'keys'>): KindOf => {
    if (!keys) return allWallets;
    const groups = Object.entries(keys)
      .toSorted(([a], [b]) => b.length - a.length)
      .map(([beginning, options]): readonly [string, Kind] => {
        const { kind, join = 'last-writer' } = options;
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
        return [beginning, { ...known, ...joining }];
      });
    return (key) => groups.find(([beginning]) => key.startsWith(beginning))?.[1] ?? wallet;
  };
