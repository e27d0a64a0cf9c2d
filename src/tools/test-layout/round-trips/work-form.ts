import { pageQueryParameter } from '../../../app/state/destinations.ts';
import type { WorkItemOpener } from '../../../ui/kit/feature.ts';
import { decisionDraft } from './state/draft.ts';
import { getDecisionStorage, readDecisionContent } from './state/decision-storage.ts';

/**
 * Opens a comparison of consistency levels that was saved in My work, the user's list of saved
 * items.
 */
export const decisionWorkItemOpener: WorkItemOpener = {
  kinds: ['decision'],
  open(app, item) {
    if (!getDecisionStorage(app, decisionDraft).open(item)) return 'unreadable';
    app.actions.openPanel('decide');
    return null;
  },
  readFile: readDecisionContent,
  // Open an invalid file in the form anyway, because the page then reports the faulty field and its
  // line.
  openInvalidFile(app, text) {
    getDecisionStorage(app, decisionDraft);
    decisionDraft.read(text);
    app.actions.openPanel('decide');
    return null;
  },
  openQuery(app, query) {
    const decision = query.get(pageQueryParameter('decide'));
    if (!decision) return false;
    getDecisionStorage(app, decisionDraft);
    decisionDraft.readLink(decision);
    app.actions.openPanel('decide');
    return true;
  },
};
