import type { WorkItemOpener } from '../../ui/kit/feature.ts';
import { findChallenge, draftToWorkContent, parseProtocolDraft } from './protocol-draft.ts';
import { getProtocolWorkbench } from './workbench.ts';

/** Opens a saved draft, a JavaScript file or a challenge's URL in the protocol editor. */
export const protocolWorkItemOpener: WorkItemOpener = {
  kinds: ['protocol'],
  open(app, item) {
    const draft = item && parseProtocolDraft(item.text);
    if (!draft) return 'unreadable';
    getProtocolWorkbench(app).open(draft, item);
    return null;
  },
  readFile(text) {
    const isScript = /^(export )?(function|const) onRequest\b/m.test(text);
    const draft = isScript ? { source: text, challenge: null } : parseProtocolDraft(text);
    return draft && draftToWorkContent(draft);
  },
  openInvalidFile: () => 'unreadable',
  // Accept any JavaScript file as a protocol, even if `readFile` did not recognise it. `readFile`
  // looks for an `onRequest` handler. Unfinished code may lack that handler, and so may code that
  // only elects a leader.
  openOtherFile(app, { name }, source) {
    if (!/\.m?js$/i.test(name) || source === '') return false;
    protocolWorkItemOpener.open(app, app.work.add(draftToWorkContent({ source, challenge: null })));
    return true;
  },
  openQuery(app, query) {
    const challenge = findChallenge(query.get('code'));
    if (challenge) getProtocolWorkbench(app).openChallenge(challenge.id);
    return challenge !== undefined;
  },
};
