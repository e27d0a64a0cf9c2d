/**
 * The editor's store, which holds the draft (the scenario being edited) and its undo history.
 *
 * Drafts are immutable, so the undo and redo stacks simply hold earlier drafts. Each edit also
 * updates whatever depends on the changed part, such as the sides of partitions and the paths in
 * strategies. An edit that would make the draft too large to load again is refused. Every change is
 * saved to "My work", the user's list of saved items, so closing the panel or the tab loses
 * nothing.
 */
import { createStore } from 'zustand/vanilla';
import type { StoreApi } from 'zustand/vanilla';
import { replicasSettingOf } from '../../../engine/internal.ts';
import type { Scenario, Problem } from '../../../engine/internal.ts';
import type { App } from '../../../app/state/app.ts';
import { syncCutSides } from '../draft/cuts.ts';
import { syncDefaults } from '../draft/defaults.ts';
import { isRunOfDraft, draftItemForRun } from '../draft/draft-storage.ts';
import { isSameEntity, retryRejectedRenames, invalidNameProblem } from './names.ts';
import type { DraftRevision, DraftEntity, InvalidName } from './names.ts';
import type { ShownNames } from '../draft/same-name.ts';
import { syncStrategyPaths } from '../draft/strategies.ts';
import { ITEM_LIST_FIELDS, expandedPathsAfterEdit, createExpansionActions } from './unfolded.ts';
import type { ItemListField, ExpansionState, ExpansionActions } from './unfolded.ts';
import { draftProblems, parseDraft } from '../../../app/my-work/draft.ts';
import { sizeLimitProblem, twoSiteDraft } from '../draft/draft.ts';
import { isPlayground } from '../../../app/state/destinations.ts';
import type { WorkItemHandle, WorkItem } from '../../../app/state/work.ts';
import { scenarioToWorkContent } from '../../../app/my-work/scenario-content.ts';
import { lastOpenedItem, setLastOpenedItem } from '../../../app/my-work/resume.ts';
import { draftWithResolvedFaultTargets } from '../draft/of-run.ts';

const UNDO_MAX = 200;

type RemovedCounts = Partial<Record<ItemListField, number>>;

export interface EditorState extends DraftRevision, ExpansionState {
  /** The earlier revisions, newest last. */
  readonly undoStack: readonly DraftRevision[];
  readonly redoStack: readonly DraftRevision[];
  /** The field being typed in or the site being dragged. Consecutive changes to it are one undo step. */
  readonly activeField: string | null;
  /**
   * How many other items the user's last removal also deleted, because they depended on the removed
   * item.
   */
  readonly removedDependents: RemovedCounts;
  /** The size limit that the last edit would have exceeded. Null if the edit was applied. */
  readonly refusedEdit: Problem | null;
  /**
   * The draft that was last run. While it is also the current draft, the draft counts as unedited.
   */
  readonly lastRunDraft: Scenario | null;
}

export interface Editor extends Omit<ExpansionActions, 'collapseItems'> {
  readonly store: StoreApi<EditorState>;
  /** Applies `change` to the draft. Consecutive changes with the same non-null `field` form one undo step. */
  readonly edit: (field: string | null, change: (draft: Scenario) => Scenario) => void;
  /** Removes the item at path `item` by applying `change`, and counts what else was removed along with it. */
  readonly remove: (item: string, change: (draft: Scenario) => Scenario) => void;
  /** Ends the current undo step, on blur or at the end of a drag. */
  readonly endUndoStep: () => void;
  /**
   * Replaces the whole draft, as an undoable edit. Later edits are saved to `document`. If
   * `document` is omitted, they are saved to a new item in My work.
   */
  readonly replace: (draft: Scenario, document?: WorkItemHandle) => void;
  /** Returns the My work document to which the current draft is saved. */
  readonly document: () => WorkItemHandle;
  /** Renames an entity. An invalid name stays in its input and is reported as a problem. */
  readonly rename: (thing: DraftEntity, to: string, shownAs?: ShownNames) => void;
  readonly undo: () => void;
  readonly redo: () => void;
  /** Marks the draft as having been run, so that it counts as unedited. */
  readonly markAsRun: () => void;
}

export const editorProblems = ({ draft, invalidNames }: DraftRevision): readonly Problem[] => [
  ...draftProblems(draft),
  ...invalidNames.flatMap((stray) => invalidNameProblem(draft, stray) ?? []),
];

const revisionOf = ({ draft, invalidNames }: DraftRevision): DraftRevision => ({
  draft,
  invalidNames,
});

const syncReferences = (before: Scenario, after: Scenario): Scenario =>
  syncStrategyPaths(before, syncCutSides(before, syncDefaults(before, after)));

function countRemoved(item: string, before: Scenario, after: Scenario): RemovedCounts {
  const gone = ITEM_LIST_FIELDS.map((list) => {
    const own = item.startsWith(`${list}.`) ? 1 : 0;
    return [list, before[list].length - after[list].length - own] as const;
  });
  return Object.fromEntries(gone.filter(([, n]) => n > 0));
}

const withRevision = (
  now: EditorState,
  page: DraftRevision,
  activeField: string | null = null,
): EditorState => ({
  ...now,
  ...page,
  activeField,
  removedDependents: {},
  refusedEdit: null,
  expandedPaths: expandedPathsAfterEdit(now.expandedPaths, now.draft, page.draft),
});

/** Records an edit. Consecutive edits to the same field share one undo step. */
function commit(now: EditorState, field: string | null, page: DraftRevision): EditorState {
  if (page.draft === now.draft && page.invalidNames === now.invalidNames) return now;
  const isSameEdit = field !== null && field === now.activeField;
  const undoStack = isSameEdit
    ? now.undoStack
    : [...now.undoStack, revisionOf(now)].slice(-UNDO_MAX);
  return { ...withRevision(now, page, field), undoStack, redoStack: [] };
}

function withTypedName(now: DraftRevision, typed: InvalidName): DraftRevision {
  const { entity, text } = typed;
  const others = now.invalidNames.filter((stray) => !isSameEntity(stray.entity, entity));
  const invalidNames = others.length < now.invalidNames.length ? others : now.invalidNames;
  if (text === entity.id) return { ...now, invalidNames };
  return retryRejectedRenames({ ...now, invalidNames: [...others, typed] });
}

/**
 * Saves the draft after every edit, undo and redo. A template that the user has not changed is not
 * saved.
 *
 * Returns a map from each draft to the "My work" document in which it is saved. Suppose that the
 * user replaces draft A with draft B, and then undoes that. The map lets saving continue in A's
 * document, instead of overwriting B's.
 */
function saveEdits(app: App, store: StoreApi<EditorState>): WeakMap<Scenario, WorkItemHandle> {
  const documents = new WeakMap([[store.getState().draft, app.work.open()]]);
  store.subscribe(({ draft, lastRunDraft }, before) => {
    if (draft === before.draft && lastRunDraft === before.lastRunDraft) return;
    const previous = documents.get(before.draft)!;
    const document = documents.get(draft) ?? previous;
    const isEdit =
      !documents.has(draft) ||
      [before.undoStack.at(-1)?.draft, before.redoStack.at(-1)?.draft].includes(draft);
    documents.set(draft, document);
    if (isEdit && document === previous) document.save(scenarioToWorkContent(draft));
    setLastOpenedItem(app.storage, 'editor', draft === lastRunDraft ? null : document.id());
  });
  return documents;
}

function createEditor(app: App, running: Scenario): Editor {
  const store = createStore<EditorState>(() => ({
    draft: running,
    invalidNames: [],
    undoStack: [],
    redoStack: [],
    activeField: null,
    removedDependents: {},
    refusedEdit: null,
    lastRunDraft: running,
    expandedPaths: new Set(['sites']),
    pathToFocus: null,
  }));
  const documents = saveEdits(app, store);
  const { collapseItems, ...opens } = createExpansionActions(store);
  const edit: Editor['edit'] = (field, change) =>
    store.setState((now) => {
      const draft = change(now.draft);
      if (draft === now.draft) return now;
      const { invalidNames } = now;
      const next = retryRejectedRenames({ draft: syncReferences(now.draft, draft), invalidNames });
      const refusedEdit = sizeLimitProblem(next.draft);
      // Refuse an edit that takes the draft over a limit. But a draft made from a long run may be
      // over a limit from the start. Allow edits to such a draft, so that the user can shrink it.
      if (refusedEdit && !sizeLimitProblem(now.draft)) return { ...now, refusedEdit };
      return commit(now, field, next);
    });
  return {
    ...opens,
    store,
    edit,
    remove: (item, change) => {
      const { draft } = store.getState();
      edit(null, change);
      store.setState((now) => ({ removedDependents: countRemoved(item, draft, now.draft) }));
    },
    endUndoStep: () => store.setState({ activeField: null }),
    document: () => documents.get(store.getState().draft)!,
    replace: (draft, document = app.work.open()) => {
      documents.set(draft, document);
      store.setState((now) => commit(now, null, { draft, invalidNames: [] }));
      collapseItems();
    },
    rename: (thing, text, shownAs = {}) => {
      // When a service is renamed, expand its section under the new name. Expanded sections are
      // remembered by service name, so the section would otherwise collapse.
      if (thing.kind === 'service') opens.setExpanded(`services.${text}`, true);
      store.setState((now) =>
        commit(now, null, withTypedName(revisionOf(now), { entity: thing, text, shownAs })),
      );
    },
    undo: () =>
      store.setState((now) => {
        const before = now.undoStack.at(-1);
        if (!before) return now;
        const redoStack = [...now.redoStack, revisionOf(now)];
        return { ...withRevision(now, before), undoStack: now.undoStack.slice(0, -1), redoStack };
      }),
    redo: () =>
      store.setState((now) => {
        const next = now.redoStack.at(-1);
        if (!next) return now;
        const before = [...now.undoStack, revisionOf(now)];
        return {
          ...withRevision(now, next),
          undoStack: before,
          redoStack: now.redoStack.slice(0, -1),
        };
      }),
    markAsRun: () => {
      const { draft } = store.getState();
      documents.get(draft)!.save(scenarioToWorkContent(draft));
      store.setState({ lastRunDraft: draft });
    },
  };
}

const editors = new WeakMap<App, Editor>();
const isSameScenario = (a: Scenario, b: Scenario): boolean =>
  JSON.stringify(a) === JSON.stringify(b);

/**
 * Opens a saved topology or system in the editor. Returns false if the item's text cannot be parsed
 * as a draft.
 */
export function openItemInEditor(app: App, item: WorkItem, editor = editorOf(app)): boolean {
  const draft = parseDraft(item.text);
  if (draft) editor.replace(draft, app.work.open(item));
  return draft !== null;
}

/**
 * Returns the app's scenario editor, creating it on first use.
 *
 * As a side effect, replaces the draft with the scenario of the run on screen. The user can undo
 * the replacement. The draft is not replaced in these cases:
 * - The draft has edits that have not been run yet.
 * - The draft is a saved topology, and the run on screen just uses the playground's default layout.
 */
export function editorOf(app: App): Editor {
  const { run } = app.store.getState();
  const running = draftWithResolvedFaultTargets(run) ?? twoSiteDraft();
  const editor = editors.get(app) ?? createEditor(app, running);
  const markUnedited = () => editor.store.setState(({ draft }) => ({ lastRunDraft: draft }));
  if (!editors.has(app)) {
    editors.set(app, editor);
    const edited = lastOpenedItem(app, 'editor');
    const item = edited ?? draftItemForRun(app);
    if (item) openItemInEditor(app, item, editor);
    if (!edited) markUnedited();
  }
  const { draft, lastRunDraft } = editor.store.getState();
  const id = editor.document().id();
  const item = app.work.list().find((candidate) => candidate.id === id);
  const isUsualMap = isPlayground(run) && replicasSettingOf(run) === undefined;
  if (draft !== lastRunDraft || isSameScenario(draft, running) || (item && isUsualMap))
    return editor;
  const isSameItem = item && isRunOfDraft(run, parseDraft(item.text));
  editor.replace(running, isSameItem ? editor.document() : undefined);
  markUnedited();
  return editor;
}
