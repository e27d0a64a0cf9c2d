import type { ValueUnit } from '../datatypes/board/units.ts';
import type { Key } from '../model.ts';
import type { KeySettings, ServiceSettings } from './types.ts';

/** What a key's value represents, which determines how it is displayed. */
export type StoredValueKind = 'rupees' | ValueUnit | 'board' | 'list' | 'text';

/** How each data type's values are displayed if the key has no unit. Other types are displayed as rupees. */
const DEFAULT_VALUE_KINDS: Readonly<Record<string, StoredValueKind>> = {
  counter: 'count',
  board: 'board',
  set: 'list',
  shares: 'count',
  text: 'text',
};

/** Returns a key's settings by longest prefix match in `keys`. */
export function keySettingsOf(
  { keys }: Pick<ServiceSettings, 'keys'>,
  key: Key,
): KeySettings | undefined {
  const [group] = Object.entries(keys ?? {})
    .filter(([beginning]) => key.startsWith(beginning))
    .toSorted(([a], [b]) => b.length - a.length);
  return group?.[1];
}

export function valueKindOfKey(settings: Pick<ServiceSettings, 'keys'>, key: Key): StoredValueKind {
  const group = keySettingsOf(settings, key);
  return group?.unit ?? DEFAULT_VALUE_KINDS[group?.kind ?? ''] ?? 'rupees';
}

/**
 * Returns true for an ordinary rupee wallet whose replicas merge their payments, as in the playground
 * under "Keep both payments". It is stored as a ledger, but shown and judged like a plain wallet. A
 * ledger with a limit or a unit is not such a wallet, nor is one that other services could call.
 */
export const isMergingWalletKey = (key: KeySettings | undefined, serviceCount: number): boolean =>
  serviceCount === 1 &&
  key?.kind === 'ledger' &&
  key.join === 'merge' &&
  (key.unit ?? key.limit) === undefined;
