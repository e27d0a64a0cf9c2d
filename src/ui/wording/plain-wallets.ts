import { displayedDataOf } from '../../app/run/focus.ts';
import { isBlockchainMode } from '../../engine/internal.ts';
import type { Scenario } from '../../engine/internal.ts';

/**
 * Returns whether the scenario has a single service that stores plain wallet balances, as in the
 * playground.
 */
export function hasPlainWallets(scenario: Scenario): boolean {
  const { settings, isMergingWallet } = displayedDataOf(scenario);
  const isWallet = !settings.keys || isMergingWallet;
  return (
    Object.keys(scenario.services).length === 1 && isWallet && !isBlockchainMode(settings.mode)
  );
}
