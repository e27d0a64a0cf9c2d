import { ServiceKeyMap } from '../history/by-key.ts';
import type { IndexedScenario } from '../measure/world.ts';
import type { ResolvedService } from '../scenario/presets.ts';
import { isMergingWalletKey, keySettingsOf } from '../scenario/value-kind.ts';
import type { EngineParts } from './plain-parts.ts';

/** Returns the keys whose answers the wallet audit judges: plain wallets and merging wallets. */
export function walletsOf(
  services: readonly ResolvedService[],
  parts: Pick<EngineParts, 'kindsOf'>,
): NonNullable<IndexedScenario['wallets']> {
  const wallets: IndexedScenario['wallets'] = new ServiceKeyMap();
  for (const { id, settings, initial } of services) {
    const kindOf = parts.kindsOf(settings);
    for (const key of Object.keys(initial)) {
      const { name, paymentsIn } = kindOf(key);
      if (name === 'wallet') wallets.set(id, key, {});
      else if (paymentsIn && isMergingWalletKey(keySettingsOf(settings, key), services.length))
        wallets.set(id, key, { paymentsIn });
    }
  }
  return wallets;
}
