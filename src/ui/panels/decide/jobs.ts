import { createDraft } from '../../../store/jobs/decision-draft.ts';
import {
  createExtraSiteRuns,
  createGridRuns,
  createLoadRuns,
} from '../../../store/jobs/decision-runs.ts';

/** Module-level, so that the form's inputs and results survive closing the panel. */
export const draft = createDraft();
export const playableRuns = createGridRuns();
export const extraSiteRuns = createExtraSiteRuns();
export const loadRuns = createLoadRuns();
