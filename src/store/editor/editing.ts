/** The editor's store: the draft and its undo history. It is persisted, so closing the panel or tab loses nothing. */
import { createStore } from 'zustand/vanilla';
import type { StoreApi } from 'zustand/vanilla';
import type { Scenario, Problem } from '../../engine/index.ts';
import type { App } from '../state/app.ts';
import { syncCutSides } from './cuts.ts';
import { saveScenarioDraft, loadScenarioDraft } from './draft-storage.ts';
import { isSameEntity, applyValidNames, invalidNameProblem } from './names.ts';
import type { DraftRevision, DraftEntity } from './names.ts';
import { syncStrategyPaths } from './strategies.ts';
import { LISTED, stillUnfolded, unfolding } from './unfolded.ts';
import type { Listed, Unfolded, Unfolding } from './unfolded.ts';
import { draftFromRun, problemsOf, smallDraft } from './draft.ts';

const UNDO_MAX = 200;

export type RemovedCounts = Partial<Record<Listed, number>>;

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
  /** Replaces the whole draft, as an undoable edit. */
  readonly replace: (draft: Scenario) => void;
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

function createEditor(
  first: DraftRevision,
  past: readonly DraftRevision[],
  ran: Scenario | null,
): Editor {
  const store = createStore<Editing>(() => ({
    ...first,
    past,
    future: [],
    field: null,
    took: {},
    ran,
    unfolded: new Set(['sites']),
    wanted: null,
  }));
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
    replace: (draft) => {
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
    run: () => store.setState(({ draft }) => ({ ran: draft })),
  };
}

const editors = new WeakMap<App, Editor>();
const alike = (a: Scenario, b: Scenario): boolean => JSON.stringify(a) === JSON.stringify(b);

/**
 * Returns the app's scenario editor. Its draft is reset to the current run's scenario, unless it holds edits that the
 * user has not run yet. The reset can be undone.
 */
export function editorOf(app: App): Editor {
  const running = draftFromRun(app.store.getState().run) ?? smallDraft();
  const known = editors.get(app);
  if (known) {
    const { draft, ran } = known.store.getState();
    if (draft === ran && !alike(draft, running)) {
      known.replace(running);
      known.run();
    }
    return known;
  }
  const saved = loadScenarioDraft(app.storage);
  const page = { draft: running, strays: [] };
  const editor =
    saved && !alike(saved, running)
      ? createEditor({ draft: saved, strays: [] }, [page], running)
      : createEditor(page, [], running);
  editor.store.subscribe((now, before) => {
    if (now.draft === before.draft && now.ran === before.ran) return;
    saveScenarioDraft(app.storage, now.draft === now.ran ? null : now.draft);
  });
  editors.set(app, editor);
  return editor;
}
