import type { ValueRules } from '../checker/values.ts';
import { ServiceKeyMap } from '../history/by-key.ts';
import type { ResolvedService } from '../scenario/presets.ts';
import type { EngineParts } from './plain-parts.ts';

/**
 * Returns each key's initial value and update function, which the consistency checker uses to
 * verify the amounts that clients saw. Keys that do not hold a single number are left out, and are
 * checked by their own invariants.
 */
export function valueRulesOf(
  services: readonly ResolvedService[],
  parts: Pick<EngineParts, 'kindsOf'>,
): ServiceKeyMap<ValueRules> {
  const rules = new ServiceKeyMap<ValueRules>();
  for (const { id, settings, initial: balances } of services) {
    const kindOf = parts.kindsOf(settings);
    for (const [key, initial] of Object.entries(balances)) {
      const kind = kindOf(key);
      if (kind.join || kind.storedResult || kind.initial(initial).is !== undefined) continue;
      const change: ValueRules['change'] = (seen, asked) =>
        kind.change(seen, asked, { replica: 0 });
      rules.set(id, key, { initial, change });
    }
  }
  return rules;
}
