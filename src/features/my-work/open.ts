/** Takes each kind of work to the form that edits it. */
import { openText, textOfFile } from '../../app/persistence/documents.ts';
import { openStored, runOfItem } from '../../app/saved-runs/stored-run.ts';
import type { App } from '../../app/state/app.ts';
import type { WorkKind } from '../../app/state/work.ts';
import { fragmentIn, queryIn } from '../../formats/link/address.ts';
import type { OpenProblem, WorkItemOpener } from '../../kit/feature.ts';
import { installedFeatures } from '../../kit/registry.ts';

/** A run opens on the map. Its file needs no reader of its own. */
const RUN_FORM: WorkItemOpener = {
  kinds: ['run'],
  readFile: () => null,
  open({ actions }, item) {
    if (!item || !openStored(runOfItem(item))) return 'unreadable';
    actions.openRunItem(item);
    return null;
  },
};

export async function loadForms(): Promise<WorkItemOpener[]> {
  const loading = installedFeatures().flatMap(({ loadWorkForm }) => loadWorkForm?.() ?? []);
  return [...(await Promise.all(loading)).flat(), RUN_FORM];
}

export const formOf = (
  forms: readonly WorkItemOpener[],
  kind: WorkKind,
): WorkItemOpener | undefined => forms.find(({ kinds }) => kinds.includes(kind));

/** A file that can run is run. Any other exported work joins the list and opens in its form. */
export async function openFile(
  app: App,
  forms: readonly WorkItemOpener[],
  file: File,
): Promise<OpenProblem | null> {
  const text = await textOfFile(file);
  if (typeof text === 'string' && !openText(text).ok) {
    for (const form of forms) {
      const content = form.readFile(text);
      if (content) return form.open(app, app.work.add(content));
    }
    for (const { kinds, openInvalidFile } of forms) {
      const namesKind = new RegExp(`"kind"\\s*:\\s*"(${kinds.join('|')})"`).test(text);
      if (openInvalidFile && namesKind) return openInvalidFile(app, text);
    }
  }
  app.actions.openPanel(null);
  await app.actions.openTextFile(file);
  return null;
}

/** Opens a link to a form's content or to a run, whichever site it points at. */
export function openPastedLink(app: App, forms: readonly WorkItemOpener[], link: string): void {
  const query = queryIn(link);
  if (forms.some(({ openQuery }) => openQuery?.(app, query))) return;
  app.actions.openPanel(null);
  app.actions.openLink(fragmentIn(link));
}
