import { parseDraft } from '../../app/my-work/draft.ts';
import { twoSiteDraft } from './draft/draft.ts';
import { scenarioToWorkContent } from '../../app/my-work/scenario-content.ts';
import type { WorkItemOpener } from '../../ui/kit/feature.ts';
import { openItemInEditor, editorOf } from './state/editing.ts';

/**
 * Tells "My work" (the list of the user's saved items) how to open a saved topology or system in
 * the editor, and how to import one from a file.
 */
export const editorItemOpener: WorkItemOpener = {
  kinds: ['topology', 'system'],
  open(app, item) {
    if (!item) editorOf(app).replace(twoSiteDraft());
    else if (!openItemInEditor(app, item)) return 'unreadable';
    app.actions.openPanel('editor');
    return null;
  },
  readFile(text) {
    const draft = parseDraft(text);
    return draft ? scenarioToWorkContent(draft) : null;
  },
};
