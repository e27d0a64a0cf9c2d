/**
 * Finds the opener (`WorkItemOpener`) for each kind of item in My work. An opener shows the item on
 * the page that edits it.
 */
import { decodeStoredRun, storedRunOfItem } from '../../app/saved-runs/stored-run.ts';
import type { App } from '../../app/state/app.ts';
import type { WorkKind } from '../../app/state/work.ts';
import { fragmentIn, queryIn } from '../../formats/link/address.ts';
import type { WorkItemOpener } from '../../ui/kit/feature.ts';
import { installedFeatures } from '../../ui/kit/registry.ts';

/**
 * The opener for saved runs, which open on the map. Its `readFile` accepts nothing, because the
 * app's core already opens run files.
 */
const RUN_FORM: WorkItemOpener = {
  kinds: ['run'],
  readFile: () => null,
  open({ actions }, item) {
    if (!item || !decodeStoredRun(storedRunOfItem(item))) return 'unreadable';
    actions.openRunItem(item);
    return null;
  },
};

export async function loadItemOpeners(): Promise<WorkItemOpener[]> {
  const loading = installedFeatures().flatMap(({ loadWorkForm }) => loadWorkForm?.() ?? []);
  return [...(await Promise.all(loading)).flat(), RUN_FORM];
}

export const openerForKind = (
  forms: readonly WorkItemOpener[],
  kind: WorkKind,
): WorkItemOpener | undefined => forms.find(({ kinds }) => kinds.includes(kind));

/**
 * Opens a pasted link to a run, or to content that one of the openers handles. The link's host is
 * ignored, so links to other copies of the app work too.
 */
export function openPastedLink(app: App, forms: readonly WorkItemOpener[], link: string): void {
  const query = queryIn(link);
  if (forms.some(({ openQuery }) => openQuery?.(app, query))) return;
  app.actions.openPanel(null);
  app.actions.openLink(fragmentIn(link));
}
