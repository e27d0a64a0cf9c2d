/**
 * Applies the run setting `conflicts`, which chooses what AP does when two replicas have accepted
 * payments without hearing of each other. The setting stays in the run under the other modes, where
 * it has no effect.
 */
import { validationFailure } from '../validation/problem.ts';
import type { ValidationFailure } from '../validation/checks.ts';
import { modePreset } from './presets.ts';
import { keySettingsOf } from './value-kind.ts';
import type { Run, Scenario } from './types.ts';

export const CONFLICTS_SETTING_PATH = 'conflicts';

export const CONFLICT_RULES = ['last-write-wins', 'keep-both'] as const;
export type ConflictRule = (typeof CONFLICT_RULES)[number];

export const conflictSettingOf = ({ settings }: Pick<Run, 'settings'>) =>
  settings.findLast(({ path }) => path === CONFLICTS_SETTING_PATH)?.value;

/**
 * Under `keep-both`, stores every plain wallet of the services that start in AP as a merging ledger.
 * Call it once the services' modes are final.
 */
export function applyConflictRule(draft: Scenario, run: Run): ValidationFailure | null {
  const choice = conflictSettingOf(run);
  if (choice === undefined || choice === 'last-write-wins') return null;
  if (choice !== 'keep-both') {
    return validationFailure('wrong-type', CONFLICTS_SETTING_PATH, {
      expected: '("last-write-wins" | "keep-both")',
      received: JSON.stringify(choice),
    });
  }
  for (const service of Object.values(draft.services)) {
    if (modePreset(service.mode).numbers !== 'fixed') continue;
    const wallets = Object.keys(service.initial).filter((key) => !keySettingsOf(service, key));
    for (const key of wallets) (service.keys ??= {})[key] = { kind: 'ledger', join: 'merge' };
  }
  return null;
}
