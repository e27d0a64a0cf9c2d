/**
 * Reads and changes the rule by which AP resolves concurrent payments. The rule is a run setting, so
 * it survives a change of mode, and share links and saved runs keep it.
 */
import {
  CONFLICTS_SETTING_PATH,
  conflictSettingOf,
  modePreset,
  trafficLevelOf,
} from '../../engine/internal.ts';
import type { ConflictRule, Run } from '../../engine/internal.ts';
import type { SettingChange } from '../state/state.ts';

export type { ConflictRule };

/**
 * Returns the rule that the run follows under AP. A run that starts in another mode and switches
 * midway keeps its plain wallet, so the last write wins there whatever the setting says.
 */
export function conflictRuleOf(run: Run): ConflictRule {
  const startsInAp = run.mode !== undefined && modePreset(run.mode).numbers === 'fixed';
  const switchesMidway = !startsInAp && run.interventions.some(({ kind }) => kind === 'switch');
  return conflictSettingOf(run) === 'keep-both' && !switchesMidway
    ? 'keep-both'
    : 'last-write-wins';
}

/**
 * Returns the changes that choose `choice`. Pass the mode `ap` to `changeSettings` with them, so that
 * a run that switched to AP midway is replayed under AP from its start.
 */
export const conflictChanges = (choice: ConflictRule): SettingChange[] => [
  { path: CONFLICTS_SETTING_PATH, value: choice === 'keep-both' ? choice : null },
];

/**
 * Returns true if the user may choose to keep both payments. Heavy traffic would fill the ledger's
 * 1,000 entries within seconds, after which every payment is refused.
 */
export const canKeepBothPayments = (run: Run): boolean => trafficLevelOf(run) !== 'heavy';
