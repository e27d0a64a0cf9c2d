/**
 * Remembers which item of My work (the user's library) each editor last had open, so that the
 * editor can reopen it. Editors are identified by a `Form`. A tab reopens its own last item or, if
 * it has none, the last item of any tab.
 */
import type { App } from '../state/app.ts';
import type { Storage } from '../state/storage.ts';
import type { WorkItem } from '../state/work.ts';
import { tryOrNull } from './library.ts';

type Form = 'editor' | 'decision' | 'targets' | 'demo' | 'task' | 'protocol' | 'board';

export function setLastOpenedItem(storage: Storage, form: Form, id: string | null): void {
  tryOrNull(() => storage.setItem(`cap-local-open-${form}`, id ?? ''));
}

export function lastOpenedItem({ storage, work }: App, form: Form): WorkItem | undefined {
  const id = tryOrNull(() => storage.getItem(`cap-local-open-${form}`));
  return id ? work.list().find((item) => item.id === id) : undefined;
}
