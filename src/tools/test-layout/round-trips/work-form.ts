import { addressOf } from '../../../app/state/destinations.ts';
import type { WorkItemOpener } from '../../../ui/kit/feature.ts';
import { draft } from './state/draft.ts';
import { decisionStorageOf, readDecisionContent } from './state/decision-storage.ts';

export const workForm: WorkItemOpener = {
  kinds: ['decision'],
  open(app, item) {
    if (!decisionStorageOf(app, draft).open(item)) return 'unreadable';
    app.actions.openPanel('decide');
    return null;
  },
  readFile: readDecisionContent,
  // Open an invalid file in the form anyway, because the page then reports the faulty field and its
  // line.
  openInvalidFile(app, text) {
    decisionStorageOf(app, draft);
    draft.read(text);
    app.actions.openPanel('decide');
    return null;
  },
  openQuery(app, query) {
    const decision = query.get(addressOf('decide'));
    if (!decision) return false;
    decisionStorageOf(app, draft);
    draft.readLink(decision);
    app.actions.openPanel('decide');
    return true;
  },
};
