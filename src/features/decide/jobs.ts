import { createDraft } from './state/decision-draft.ts';
import { createLayoutChangeRuns, createGridRuns, createLoadRuns } from './state/decision-runs.ts';
import { createSurvivalRuns } from './state/survival-runs.ts';

/** Module-level, so that the form's inputs and results survive closing the panel. */
export const draft = createDraft();
export const playableRuns = createGridRuns();
export const layoutChangeRuns = createLayoutChangeRuns();
export const loadRuns = createLoadRuns();
export const survivalRuns = createSurvivalRuns();
export const changeSurvivalRuns = createSurvivalRuns();
