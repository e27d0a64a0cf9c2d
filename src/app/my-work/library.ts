/** Keeps each item under its own key. A shared index would be overwritten when two tabs save at once. */
import { createStore } from 'zustand/vanilla';
import type { ListableStorage } from '../state/storage.ts';
import { WORK_KINDS } from '../state/work.ts';
import type {
  WorkContent,
  WorkDocument,
  WorkItem,
  WorkLibrary,
  WorkStatus,
} from '../state/work.ts';

const PREFIX = 'cap-local-work-';

/** Blocked storage throws on any access, and damaged entries throw when they are parsed. */
export function orNull<T>(access: () => T): T | null {
  try {
    return access();
  } catch {
    return null;
  }
}

/** Null unless `data` has every field that the list and the forms read. */
export function wholeItem(data: unknown): WorkItem | null {
  const item = (data ?? {}) as WorkItem;
  const isWhole =
    WORK_KINDS.includes(item.kind) &&
    [item.id, item.title, item.name, item.text].every((field) => typeof field === 'string') &&
    Number.isFinite(new Date(item.savedAt).getTime());
  return isWhole ? item : null;
}

function parseItem(id: string, text: string | null): WorkItem | null {
  if (text === null) return null;
  const item = orNull(() => wholeItem({ ...(JSON.parse(text) as object), id }));
  return item ?? { ...newItem({ kind: 'damaged', title: '', text }), id, savedAt: 0 };
}

// `randomUUID` is missing over plain HTTP, as in a classroom.
export const newId = (): string => crypto.getRandomValues(new Uint32Array(2)).join('-');

export const newItem = (content: WorkContent): WorkItem => ({
  ...content,
  id: newId(),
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
  /** Refused writes, each with the stored text that it was to replace. */
  const pending = new Map<string, { item: WorkItem; replaces: string | undefined }>();
  const stored = (id: string) => orNull(() => parseItem(id, storage.getItem(PREFIX + id)));
  const find = (id: string) => pending.get(id)?.item ?? stored(id);
  const publish = () =>
    status.setState({ unsavedItems: [...pending.values()].map(({ item }) => item) });

  function write(item: WorkItem): WorkItem {
    const replaces = stored(item.id)?.text;
    const earlier = pending.get(item.id);
    pending.delete(item.id);
    if (earlier && replaces !== undefined && earlier.replaces !== replaces) return writeCopy(item);
    const json = JSON.stringify(item);
    const isStored = orNull(() => {
      storage.setItem(PREFIX + item.id, json);
      // The stand-in for blocked storage accepts writes and keeps nothing.
      return storage.getItem(PREFIX + item.id) !== null;
    });
    if (!isStored) pending.set(item.id, { item, replaces });
    if (item.kind !== 'run') status.setState({ hasSavedDocument: true });
    publish();
    return item;
  }

  function writeCopy(item: WorkItem): WorkItem {
    const copy = write({ ...item, id: newId(), isCopy: true });
    status.setState({ alerts: [...status.getState().alerts, { kind: 'conflict', item: copy }] });
    return copy;
  }

  function list(): WorkItem[] {
    const keys = orNull(() => Array.from({ length: storage.length }, (_, at) => storage.key(at)));
    const ids = (keys ?? []).flatMap((key) =>
      key?.startsWith(PREFIX) ? key.slice(PREFIX.length) : [],
    );
    return [...new Set([...ids, ...pending.keys()])]
      .flatMap((id) => find(id) ?? [])
      .sort((a, b) => b.savedAt - a.savedAt);
  }

  function open(item?: WorkItem): WorkDocument {
    let last = item;
    return {
      id: () => last?.id ?? null,
      save(content) {
        const current = last && find(last.id);
        if (!last || !current || current.kind === 'damaged') last = write(newItem(content));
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
    add: (content) => list().find(({ text }) => text === content.text) ?? write(newItem(content)),
    rename(id, name) {
      const item = find(id);
      if (item) write({ ...item, name, isCopy: false });
    },
    remove(id) {
      pending.delete(id);
      orNull(() => storage.removeItem(PREFIX + id));
      publish();
      // There may be space now.
      for (const item of status.getState().unsavedItems) write(item);
    },
    restore: write,
  };
}
