/** Lazy-loaded code that the opening does not need: share links, files, settings and validation. */
import { LIMITS, resolveScenario } from '../engine/index.ts';
import type { Run } from '../engine/index.ts';

export { openFragment, openText, replayNotice, runFileText } from './persistence/documents.ts';
export { isWorthKeeping, openStored } from './stored-runs.ts';
export {
  announceReturn,
  bringBack,
  dismissSharedBanner,
  offerUnfinishedLesson,
  openAndPlay,
  openEntry,
  openLink,
  returnToOwn,
  showStored,
} from './open-link.ts';
export { openAndSave } from './my-work/draft.ts';
export { stepBack, stepBackTo, stepForth } from './state/changes.ts';
export { createPrefetcher } from './compare/prefetch.ts';
export { ComparisonRuns } from './compare/comparison-runs.ts';
export { changeUndone, interventionNotice, undoneNotice } from './run/result-notices.ts';
export { TimeMachine } from './time-machine.ts';
export { offerOf, playbackStart } from './persistence/sharing.ts';
export { drawingPace } from './run/drawing-pace.ts';
export { standardCp } from './run/standard-cp.ts';
export { switched, tuned } from './run/tuning.ts';

export function isRunnable(run: Run): boolean {
  return run.settings.length <= LIMITS.settings && resolveScenario(run).ok;
}

export type LazyCode = typeof import('./lazy-code.ts');
