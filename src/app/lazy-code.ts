/**
 * The part of the app that is downloaded on demand, because the introduction does not need it:
 * share links, files, settings, validation, comparison and timeline navigation. Other files reach
 * these exports through `LazyCodeLoader`.
 */
import '../entries/systems.ts';
import { LIMITS, parseRunWithValidScenario, resolveScenario } from '../engine/internal.ts';
import type { Run } from '../engine/internal.ts';
import type { UntimedIntervention } from '../worker/shared/messages.ts';
import type { Notice } from './state/state.ts';

export { decodeFragment, parseRunFileText, replayMismatchNotice } from './persistence/documents.ts';
export { savedRunsOf } from './saved-runs/saved-runs.ts';
export { isWorthKeeping } from './saved-runs/stored-run.ts';
export {
  reopenReplacedRun,
  dismissSharedBanner,
  offerUnfinishedLesson,
  playOpenedFile,
  openHistoryEntry,
  openLink,
  openRunItem,
  returnToOwnRun,
  reopenLastSavedRun,
} from './open-link.ts';
export { openPlayground } from './playground.ts';
export { changeTraffic } from './traffic-change.ts';
export { openFileAndSaveTopology } from './my-work/draft.ts';
export { undoRunChange, undoUntilRun, redoRunChange } from './state/changes.ts';
export { applyUndoStep } from './undo-step.ts';
export { createPrefetcher } from './compare/prefetch.ts';
export { ComparisonRuns } from './compare/comparison-runs.ts';
export {
  runChangeUndoneNotice,
  interventionNotice,
  interventionsUndoneNotice,
} from './run/result-notices.ts';
export { TimelineController } from './time-machine.ts';
export { buildShareLink, recipientStartTime } from './persistence/sharing.ts';
export { renderThrottlingFor } from './run/drawing-pace.ts';
export { withStandardCp } from './run/standard-cp.ts';
export { switchRunMode, applySettingChanges } from './run/tuning.ts';

/** Returns true if the run's scenario is valid and its number of settings is within the limit. */
export function isRunnable(run: Run): boolean {
  return run.settings.length <= LIMITS.settings && resolveScenario(run).ok;
}

/**
 * Returns an error notice if the interventions could not be stored in a share link or file, for
 * example because an amount is too large. Returns null if they are valid.
 */
export function invalidInterventionNotice(
  { scenario, ...run }: Run,
  untimed: readonly UntimedIntervention[],
): Notice | null {
  const interventions = untimed.map((intervention) => ({ ...intervention, at: 1 }));
  const parsed = parseRunWithValidScenario(scenario, { ...run, interventions });
  if (parsed.ok) return null;
  const { kind, path, parameters } = parsed.problem;
  return { key: 'outOfLimits', parameters: { ...parameters, kind, field: path } };
}

export type LazyCode = typeof import('./lazy-code.ts');
