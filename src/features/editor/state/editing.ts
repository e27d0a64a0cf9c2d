/** The editor's store: the draft and its undo history. It is persisted, so closing the panel or tab loses nothing. */
import { createStore } from 'zustand/vanilla';
import type { StoreApi } from 'zustand/vanilla';
import type { Scenario, Problem } from '../../../engine/index.ts';
import type { App } from '../../../app/state/app.ts';
import { syncCutSides } from '../../../app/editor/cuts.ts';
import { isRunOf, itemForRun } from '../../../app/editor/draft-storage.ts';
import { isSameEntity, applyValidNames, invalidNameProblem } from './names.ts';
import type { DraftRevision, DraftEntity } from './names.ts';
import { syncStrategyPaths } from '../../../app/editor/strategies.ts';
import { LISTED, stillUnfolded, unfolding } from './unfolded.ts';
import type { Listed, Unfolded, Unfolding } from './unfolded.ts';
import {
  draftFromRun,
  problemsOf,
  smallDraft,
  unfinishedDraft,
} from '../../../app/editor/draft.ts';
import { isPlayground } from '../../../app/state/destinations.ts';
import type { WorkDocument, WorkItem } from '../../../app/state/work.ts';
import { scenarioContent } from '../../../app/my-work/scenario-content.ts';
import { resumedItem, setResumed } from '../../../app/my-work/resume.ts';

const UNDO_MAX = 200;

type RemovedCounts = Partial<Record<Listed, number>>;

export interface Editing extends DraftRevision, Unfolded {
  /** Undo stack, newest last. */
  readonly past: readonly DraftRevision[];
  readonly future: readonly DraftRevision[];
  /** The field being typed in or the site being dragged. Consecutive changes to it are one undo step. */
  readonly field: string | null;
  /** Counts the dependent items that were deleted along with the item that the user last removed. */
  readonly took: RemovedCounts;
  /** The draft that was last run. If it is the current draft, there are no unsaved edits. */
  readonly ran: Scenario | null;
}

export interface Editor extends Omit<Unfolding, 'foldItems'> {
  readonly store: StoreApi<Editing>;
  /** Applies `change` to the draft. Consecutive changes with the same non-null `field` form one undo step. */
  readonly edit: (field: string | null, change: (draft: Scenario) => Scenario) => void;
  /** Removes the item at path `item` by applying `change`, and counts what else was removed along with it. */
  readonly remove: (item: string, change: (draft: Scenario) => Scenario) => void;
  /** Ends the current undo step, on blur or at the end of a drag. */
  readonly leave: () => void;
  /** Replaces the whole draft, as an undoable edit. Later edits are saved to `document`, or else to a new item. */
  readonly replace: (draft: Scenario, document?: WorkDocument) => void;
  /** Where the current draft is saved. */
  readonly document: () => WorkDocument;
  /** Renames an entity. An invalid name stays in its input and is reported as a problem. */
  readonly rename: (thing: DraftEntity, to: string) => void;
  readonly undo: () => void;
  readonly redo: () => void;
  /** Marks the draft as having been run, so that it counts as unedited. */
  readonly run: () => void;
}

export const editorProblems = ({ draft, strays }: DraftRevision): readonly Problem[] => [
  ...problemsOf(draft),
  ...strays.flatMap((stray) => invalidNameProblem(draft, stray) ?? []),
];

const pageOf = ({ draft, strays }: DraftRevision): DraftRevision => ({ draft, strays });

const syncReferences = (before: Scenario, after: Scenario): Scenario =>
  syncStrategyPaths(before, syncCutSides(before, after));

function countRemoved(item: string, before: Scenario, after: Scenario): RemovedCounts {
  const gone = LISTED.map((list) => {
    const own = item.startsWith(`${list}.`) ? 1 : 0;
    return [list, before[list].length - after[list].length - own] as const;
  });
  return Object.fromEntries(gone.filter(([, n]) => n > 0));
}

const withRevision = (now: Editing, page: DraftRevision, field: string | null = null): Editing => ({
  ...now,
  ...page,
  field,
  took: {},
  unfolded: stillUnfolded(now.unfolded, now.draft, page.draft),
});

/** Records an edit. Consecutive edits to the same field share one undo step. */
function commit(now: Editing, field: string | null, page: DraftRevision): Editing {
  if (page.draft === now.draft && page.strays === now.strays) return now;
  const isSameEdit = field !== null && field === now.field;
  const past = isSameEdit ? now.past : [...now.past, pageOf(now)].slice(-UNDO_MAX);
  return { ...withRevision(now, page, field), past, future: [] };
}

function renamed(now: DraftRevision, thing: DraftEntity, text: string): DraftRevision {
  const others = now.strays.filter((stray) => !isSameEntity(stray.thing, thing));
  const strays = others.length < now.strays.length ? others : now.strays;
  if (text === thing.id) return { ...now, strays };
  return applyValidNames({ ...now, strays: [...others, { thing, text }] });
}

/**
 * Saves every edit, undo and redo, but no untouched template. Each revision remembers its document, so that undoing a replacement returns to the earlier item and
 * does not overwrite the later one.
 */
function saveEdits(app: App, store: StoreApi<Editing>): WeakMap<Scenario, WorkDocument> {
  const documents = new WeakMap([[store.getState().draft, app.work.open()]]);
  store.subscribe(({ draft, ran }, before) => {
    if (draft === before.draft && ran === before.ran) return;
    const previous = documents.get(before.draft)!;
    const document = documents.get(draft) ?? previous;
    const isEdit =
      !documents.has(draft) ||
      [before.past.at(-1)?.draft, before.future.at(-1)?.draft].includes(draft);
    documents.set(draft, document);
    if (isEdit && document === previous) document.save(scenarioContent(draft));
    setResumed(app.storage, 'editor', draft === ran ? null : document.id());
  });
  return documents;
}

function createEditor(app: App, running: Scenario): Editor {
  const store = createStore<Editing>(() => ({
    draft: running,
    strays: [],
    past: [],
    future: [],
    field: null,
    took: {},
    ran: running,
    unfolded: new Set(['sites']),
    wanted: null,
  }));
  const documents = saveEdits(app, store);
  const { foldItems, ...opens } = unfolding(store);
  const edit: Editor['edit'] = (field, change) =>
    store.setState((now) => {
      const draft = change(now.draft);
      if (draft === now.draft) return now;
      const { strays } = now;
      return commit(
        now,
        field,
        applyValidNames({ draft: syncReferences(now.draft, draft), strays }),
      );
    });
  return {
    ...opens,
    store,
    edit,
    remove: (item, change) => {
      const { draft } = store.getState();
      edit(null, change);
      store.setState((now) => ({ took: countRemoved(item, draft, now.draft) }));
    },
    leave: () => store.setState({ field: null }),
    document: () => documents.get(store.getState().draft)!,
    replace: (draft, document = app.work.open()) => {
      documents.set(draft, document);
      store.setState((now) => commit(now, null, { draft, strays: [] }));
      foldItems();
    },
    rename: (thing, text) => {
      // Expanded sections are keyed by service name, so expand the section under its new name.
      if (thing.what === 'service') opens.unfold(`services.${text}`, true);
      store.setState((now) => commit(now, null, renamed(pageOf(now), thing, text)));
    },
    undo: () =>
      store.setState((now) => {
        const before = now.past.at(-1);
        if (!before) return now;
        const future = [...now.future, pageOf(now)];
        return { ...withRevision(now, before), past: now.past.slice(0, -1), future };
      }),
    redo: () =>
      store.setState((now) => {
        const next = now.future.at(-1);
        if (!next) return now;
        const before = [...now.past, pageOf(now)];
        return { ...withRevision(now, next), past: before, future: now.future.slice(0, -1) };
      }),
    run: () => {
      const { draft } = store.getState();
      documents.get(draft)!.save(scenarioContent(draft));
      store.setState({ ran: draft });
    },
  };
}

const editors = new WeakMap<App, Editor>();
const alike = (a: Scenario, b: Scenario): boolean => JSON.stringify(a) === JSON.stringify(b);

/** Shows a saved topology or system in the editor. Returns false if its text is not one. */
export function editItem(app: App, item: WorkItem, editor = editorOf(app)): boolean {
  const draft = unfinishedDraft(item.text);
  if (draft) editor.replace(draft, app.work.open(item));
  return draft !== null;
}

/**
 * Returns the app's scenario editor. Its draft follows the run on screen, as an undoable change. Edits that were not run
 * yet stay, and the playground never displaces the user's own topology.
 */
export function editorOf(app: App): Editor {
  const { run } = app.store.getState();
  const running = draftFromRun(run) ?? smallDraft();
  const editor = editors.get(app) ?? createEditor(app, running);
  const markUnedited = () => editor.store.setState(({ draft }) => ({ ran: draft }));
  if (!editors.has(app)) {
    editors.set(app, editor);
    const edited = resumedItem(app, 'editor');
    const item = edited ?? itemForRun(app);
    if (item) editItem(app, item, editor);
    if (!edited) markUnedited();
  }
  const { draft, ran } = editor.store.getState();
  const id = editor.document().id();
  const item = app.work.list().find((one) => one.id === id);
  if (draft !== ran || alike(draft, running) || (item && isPlayground(run))) return editor;
  const isSameItem = item && isRunOf(run, unfinishedDraft(item.text));
  editor.replace(running, isSameItem ? editor.document() : undefined);
  markUnedited();
  return editor;
}
