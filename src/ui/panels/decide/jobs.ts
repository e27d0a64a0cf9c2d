import { createDraft } from '../../../store/jobs/decision-draft.ts';
import { createGridRuns, createLoadRuns } from '../../../store/jobs/decision-runs.ts';

/** These outlive the panel, so that the answers and results are still there after a look at one of the runs. */
export const draft = createDraft();
export const gridRuns = createGridRuns();
export const loadRuns = createLoadRuns();
