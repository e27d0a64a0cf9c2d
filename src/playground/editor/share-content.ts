import { draftText } from '../../app/my-work/draft.ts';
import { draftLinkFragment } from './draft/draft.ts';
import type { App } from '../../app/state/app.ts';
import type { ShareablePageContent } from '../../ui/kit/feature.ts';
import { editorOf, editorProblems } from './state/editing.ts';

/**
 * Returns what the Share panel offers while the editor is open. The draft is always offered as a
 * file. If it is valid and small enough, it is also offered as a link.
 */
export function shareableEditorContent(app: App): ShareablePageContent {
  const editing = editorOf(app).store.getState();
  const file = { name: 'scenario.json', text: draftText(editing.draft) };
  if (editorProblems(editing).length > 0) return { kind: 'invalid', link: null, file };
  const fragment = draftLinkFragment(editing.draft);
  return { kind: 'topology', link: fragment === '' ? null : { query: '', fragment }, file };
}
