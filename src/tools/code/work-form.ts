import type { WorkItemOpener } from '../../ui/kit/feature.ts';
import { challengeOf, contentOf, readDraft } from './protocol-draft.ts';
import { workbenchOf } from './workbench.ts';

export const workForm: WorkItemOpener = {
  kinds: ['protocol'],
  open(app, item) {
    const draft = item && readDraft(item.text);
    if (!draft) return 'unreadable';
    workbenchOf(app).open(draft, item);
    return null;
  },
  readFile(text) {
    const isScript = /^(export )?(function|const) onRequest\b/m.test(text);
    const draft = isScript ? { source: text, challenge: null } : readDraft(text);
    return draft && contentOf(draft);
  },
  openInvalidFile: () => 'unreadable',
  // Accept any JavaScript file as a protocol. `readFile` looks for `onRequest`, which unfinished
  // code or code that only elects a leader may lack.
  openOtherFile(app, { name }, source) {
    if (!/\.m?js$/i.test(name) || source === '') return false;
    workForm.open(app, app.work.add(contentOf({ source, challenge: null })));
    return true;
  },
  openQuery(app, query) {
    const challenge = challengeOf(query.get('code'));
    if (challenge) workbenchOf(app).openChallenge(challenge.id);
    return challenge !== undefined;
  },
};
