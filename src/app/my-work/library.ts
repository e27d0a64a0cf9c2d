/**
 * Stores the items of My work: the runs, topologies and other documents that the user has made on
 * this device.
 *
 * Each item has its own storage key, and there is no index of the items. Two tabs that saved at
 * once would overwrite each other's changes to such an index. If another tab has changed an item,
 * saving creates a copy instead of overwriting that change.
 *
 * If storage rejects an item, for example because it is full, the item is kept in memory. The write
 * is retried when the user deletes something.
 */
import { createStore } from 'zustand/vanilla';
import type { ListableStorage } from '../state/storage.ts';
import { WORK_KINDS } from '../state/work.ts';
import type {
  WorkContent,
  WorkItemHandle,
  WorkItem,
  WorkLibrary,
  WorkStatus,
} from '../state/work.ts';

const PREFIX = 'cap-local-work-';

/**
 * Returns the result of `access`, or null if it throws. Blocked storage throws on any access, and a
 * damaged entry throws when it is parsed.
 */
export function tryOrNull<T>(access: () => T): T | null {
  try {
    return access();
  } catch {
    return null;
  }
}

/**
 * Returns `data` as a work item if it has every field that the item list and the editors read.
 * Otherwise returns null.
 */
export function validWorkItem(data: unknown): WorkItem | null {
  const item = (data ?? {}) as WorkItem;
  const isWhole =
    WORK_KINDS.includes(item.kind) &&
    [item.id, item.title, item.name, item.text].every((field) => typeof field === 'string') &&
    Number.isFinite(new Date(item.savedAt).getTime());
  return isWhole ? item : null;
}

function parseItem(id: string, text: string | null): WorkItem | null {
  if (text === null) return null;
  const item = tryOrNull(() => validWorkItem({ ...(JSON.parse(text) as object), id }));
  return item ?? { ...newWorkItem({ kind: 'damaged', title: '', text }), id, savedAt: 0 };
}

// Returns a random id. It does not use `crypto.randomUUID`, which is unavailable over plain HTTP,
// as on a classroom network.
export const newWorkItemId = (): string => crypto.getRandomValues(new Uint32Array(2)).join('-');

/** Creates an unnamed item of My work with a new id. Does not store it. */
export const newWorkItem = (content: WorkContent): WorkItem => ({
  ...content,
  id: newWorkItemId(),
  name: '',
  savedAt: Date.now(),
  isCopy: false,
});

export function createWorkLibrary(storage: ListableStorage): WorkLibrary {
  const status = createStore<WorkStatus>(() => ({
    unsavedItems: [],
    alerts: [],
    hasSavedDocument: false,
  }));
  /**
   * The writes that storage rejected, by item id. `replaces` is the stored text that the write
   * would have overwritten.
   */
  const pending = new Map<string, { item: WorkItem; replaces: string | undefined }>();
  const stored = (id: string) => tryOrNull(() => parseItem(id, storage.getItem(PREFIX + id)));
  const find = (id: string) => pending.get(id)?.item ?? stored(id);

  /** Notifies the subscribers of a change. `written` holds the items that were just written. */
  function publish(written: readonly WorkItem[] = []): void {
    status.setState(({ hasSavedDocument }) => ({
      unsavedItems: [...pending.values()].map(({ item }) => item),
      hasSavedDocument: hasSavedDocument || written.some(({ kind }) => kind !== 'run'),
    }));
  }

  function write(item: WorkItem): WorkItem {
    const written = writeToStorage(item);
    publish([written]);
    return written;
  }

  function writeToStorage(item: WorkItem): WorkItem {
    const replaces = stored(item.id)?.text;
    const earlier = pending.get(item.id);
    pending.delete(item.id);
    if (earlier && replaces !== undefined && earlier.replaces !== replaces) return writeCopy(item);
    const json = JSON.stringify(item);
    const isStored = tryOrNull(() => {
      storage.setItem(PREFIX + item.id, json);
      // Read the item back to check that it was stored. If the browser blocks storage, `storage` is
      // a stub that accepts every write but stores nothing.
      return storage.getItem(PREFIX + item.id) !== null;
    });
    if (!isStored) pending.set(item.id, { item, replaces });
    return item;
  }

  function writeCopy(item: WorkItem): WorkItem {
    const copy = write({ ...item, id: newWorkItemId(), isCopy: true });
    status.setState({ alerts: [...status.getState().alerts, { kind: 'conflict', item: copy }] });
    return copy;
  }

  function list(): WorkItem[] {
    const keys = tryOrNull(() =>
      Array.from({ length: storage.length }, (_, index) => storage.key(index)),
    );
    const ids = (keys ?? []).flatMap((key) =>
      key?.startsWith(PREFIX) ? key.slice(PREFIX.length) : [],
    );
    return [...new Set([...ids, ...pending.keys()])]
      .flatMap((id) => find(id) ?? [])
      .sort((a, b) => b.savedAt - a.savedAt);
  }

  function open(item?: WorkItem): WorkItemHandle {
    let last = item;
    return {
      id: () => last?.id ?? null,
      save(content) {
        const current = last && find(last.id);
        if (!last || !current || current.kind === 'damaged') last = write(newWorkItem(content));
        else if (current.text === content.text) last = current;
        else {
          const next = { ...current, ...content, savedAt: Date.now() };
          last = current.text === last.text ? write(next) : writeCopy(next);
        }
      },
    };
  }

  return {
    status,
    list,
    open,
    add: (content) =>
      list().find(({ text }) => text === content.text) ?? write(newWorkItem(content)),
    rename(id, name) {
      const item = find(id);
      if (item) write({ ...item, name, isCopy: false });
    },
    remove(id) {
      pending.delete(id);
      tryOrNull(() => storage.removeItem(PREFIX + id));
      // Retry the rejected writes, since storage may have space for them now.
      publish([...pending.values()].map(({ item }) => writeToStorage(item)));
    },
    restore: (items) => publish(items.map(writeToStorage)),
  };
}
