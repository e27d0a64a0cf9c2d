import { createDecisionDraft } from './decision-draft.ts';

/**
 * The state of the decision form. It is a module-level singleton, so that the inputs survive
 * closing the page.
 */
export const decisionDraft = createDecisionDraft();
