/**
 * Opens a run from a share link, a file, storage or the browser's history. This file is
 * lazy-loaded, together with the code that decodes those sources.
 *
 * A run opens in one of two ways:
 * - As the user's own run, which has an `ownRunId`.
 * - As a visit, which is a temporary run such as a lesson or a received link. A visit never
 *   replaces the user's own run.
 *
 * If a run contains user-written protocol code, it opens only after the user agrees to run that
 * code.
 */
import { ENGINE_REVISION, isSameRun, SECOND, protocolSourcesIn } from '../engine/internal.ts';
import { isEqualIgnoringKeyOrder } from '../formats/lesson/exercise-rules.ts';
import { fragmentIn } from '../formats/link/address.ts';
import type { LinkContent } from '../formats/link/link.ts';
import { tryOpenOnWhiteboard } from './board-link.ts';
import type { App } from './state/app.ts';
import type { LinkNotices, RunStarter, RunOwnership, RunReplacer } from './roles.ts';
import type { SavedRunsDeps } from './saved-runs/saved-runs.ts';
import { decodeFragment } from './persistence/documents.ts';
import type { OpenRunResult } from './persistence/documents.ts';
import { UNFINISHED_LESSON_KEY, readStoredText, writeStoredText } from './persistence/saved.ts';
import { recipientStartTime, withLinkBranches } from './persistence/sharing.ts';
import { readStoryPosition, writeStoryPosition } from './persistence/story-place.ts';
import { inOpening } from './player/guided.ts';
import { lessonPlaceholder } from './player/lesson-placeholder.ts';
import { openAfterCodeConsent } from './run/held-code.ts';
import { savedRunsOf } from './saved-runs/saved-runs.ts';
import { isWorthKeeping, decodeStoredRun, storedRunOfItem } from './saved-runs/stored-run.ts';
import type { StoredRun } from './saved-runs/stored-run.ts';
import { canBeOwnRun } from './state/destinations.ts';
import { hasPanel } from './state/panels.ts';
import type { State } from './state/state.ts';
import type { WorkItem } from './state/work.ts';

export interface LinkOpenerDeps extends SavedRunsDeps, Pick<App, 'actions' | 'save'> {
  readonly opener: RunStarter;
  readonly ownRun: RunOwnership;
  readonly replays: RunReplacer;
  readonly linkRestore: LinkNotices;
}

/**
 * The storage key for a run that was received as a share link. The run is kept there until the user
 * dismisses the link's banner.
 */
const UNREAD_KEY = 'cap-local-unread-link';

interface OpenOptions {
  /**
   * The id under which the run opens as the user's own. If the id is omitted or null, the run opens
   * as a visit.
   */
  readonly ownRunId?: number | null;
  /** True to add a browser history entry, so that Back returns to what is on screen now. */
  readonly addsEntry?: boolean;
  /**
   * The app's state when this run was last on screen. The run's undo history and branches are
   * restored from it.
   */
  readonly left?: State | undefined;
  /**
   * Called once the run is on screen. For a run that contains code, that happens only after the
   * user agrees to run the code.
   */
  readonly onShown?: () => void;
}

/**
 * Opens the run of a browser history entry. `id` is the `ownRunId` stored in the entry: a number
 * for the user's own run, null for a visit, and undefined if the user followed a link. Returns
 * false if the entry has no readable run.
 */
export function openHistoryEntry(
  app: LinkOpenerDeps,
  fragment: string,
  id: number | null | undefined,
): boolean {
  if (id === undefined) return fragment !== '' && followLink(app, fragment, false);
  const { tabStorage } = app;
  const stored = savedRunsOf(app).atEntry(fragment, id);
  if (id !== null && stored && showStored(app, stored)) return true;
  const storedVisit = id === null && stored && decodeStoredRun(stored);
  if (!storedVisit && fragment === '') return false;
  const opened: OpenRunResult = storedVisit
    ? { ok: true, link: storedVisit }
    : decodeFragment(fragment);
  if (!opened.ok) return open(app, opened, {});
  const { link } = opened;
  if (!link.lesson && tryOpenOnWhiteboard(app, link.run)) return true;
  const isUnread =
    readStoryPosition(tabStorage, link.prefixHash) !== null ||
    readStoredText(tabStorage, UNREAD_KEY) === JSON.stringify(link.run);
  open(app, opened, {
    ownRunId: id,
    onShown: () => storedVisit && savedRunsOf(app).opened(stored),
  });
  // Show the link's banner again if the user never dismissed it, or if a reload interrupted the
  // link's story (a captioned replay of its run). The banner offers to resume the story.
  if (id === null && isUnread) showBanner(app);
  return true;
}

/**
 * Opens a link that the user followed. The link normally opens as a visit with a banner. If the
 * link is exactly the URL of the user's own run, that run opens instead.
 */
function followLink(app: LinkOpenerDeps, fragment: string, addsEntry: boolean): boolean {
  const runs = savedRunsOf(app);
  const own = runs.isOwnAddress(fragmentIn(fragment)) && runs.own;
  if (own && showStored(app, own, addsEntry)) return true;
  const opened = decodeFragment(fragment);
  if (opened.ok && !opened.link.lesson && tryOpenOnWhiteboard(app, opened.link.run)) return true;
  if (!open(app, opened, { addsEntry })) return false;
  // Forget any saved position in the link's narrated story, so that a newly followed link opens at
  // the time that the link specifies.
  writeStoryPosition(app.ports.tabStorage, null);
  showBanner(app);
  return true;
}

/**
 * Shows the share-link banner, and records this in the tab's storage so that the banner returns
 * after a reload or Back. The record is removed when the user closes the banner or leaves the
 * link's story (its narrated replay).
 */
function showBanner({ linkRestore, store, ports }: LinkOpenerDeps): void {
  linkRestore.markShared();
  const { sharedRun } = store.getState();
  if (!sharedRun) return;
  writeStoredText(ports.tabStorage, JSON.stringify(sharedRun), UNREAD_KEY);
  const stop = store.subscribe((state) => {
    if (state.sharedRun === sharedRun || state.guided?.script.kind === 'story') return;
    stop();
    writeStoredText(ports.tabStorage, '', UNREAD_KEY);
  });
}

/**
 * Closes the banner of a shared run. If `play` is set, also plays the run from just before its
 * first intervention.
 */
export function dismissSharedBanner({ store, session }: LinkOpenerDeps, play: boolean): void {
  if (play) session.seek(recipientStartTime(store.getState()));
  store.setState({ sharedRun: null, ...(play && { playing: true }) });
}

/**
 * Opens the run in a share link's `fragment`. If `story` is given, the run plays at once with a
 * notice about that story, and `panel` opens.
 */
export function openLink(
  app: LinkOpenerDeps,
  fragment: string,
  story?: string,
  panel?: State['panel'],
): void {
  const opened = story === undefined ? null : decodeFragment(fragment);
  if (!opened?.ok) return void followLink(app, fragment, true);
  openLinkValue(app, { ...opened.link, playing: true }, { addsEntry: true });
  app.store.setState({
    notice: { key: 'told', parameters: { story: story! }, action: 'return' },
    panel: panel ?? null,
  });
}

/**
 * The playhead time from which a run counts as watched. The "restored" notice appears only for a
 * run that the user changed or watched. A run that played for less time may have been only a
 * placeholder, shown while a link was loading.
 */
const MIN_WATCHED_TIME = 10 * SECOND;

/** Arranges for a "restored" notice, if the user had changed or watched the run. */
function announceReturn({ linkRestore }: LinkOpenerDeps, stored: StoredRun): void {
  if (stored.playhead >= MIN_WATCHED_TIME || isWorthKeeping(stored)) linkRestore.markRestored();
}

/**
 * Shows the user's own run at the time where they left it. Returns false if no run is stored, or if
 * the stored run cannot be the user's own, such as a lesson.
 */
export function returnToOwnRun(app: LinkOpenerDeps): boolean {
  const { ownRun } = app;
  const stored = savedRunsOf(app).own;
  const link = stored && decodeStoredRun(stored);
  if (!link || link.lesson || !canBeOwnRun(link)) return false;
  const isRemembered = ownRun.lastShown?.ownRunId === stored.id;
  showStored(app, stored);
  if (!isRemembered) announceReturn(app, stored);
  return true;
}

/**
 * Opens the last saved run, for a URL that names no run. Returns false if no run is saved, or the
 * run cannot be read.
 */
export function reopenLastSavedRun(app: LinkOpenerDeps): boolean {
  const { own } = savedRunsOf(app);
  if (!own || !showStored(app, own)) return false;
  announceReturn(app, own);
  return true;
}

/** Reopens the run that the user's current run replaced. */
export function reopenReplacedRun(app: LinkOpenerDeps): void {
  app.save();
  const { earlier } = savedRunsOf(app);
  if (earlier && showStored(app, earlier, true)) app.linkRestore.markRestored();
}

/**
 * Opens a run that is saved in My work. If the item is a visit that the user had changed, it opens
 * as a visit again.
 */
export function openRunItem(app: LinkOpenerDeps, item: WorkItem): void {
  showStored(app, storedRunOfItem(item), true);
}

function showStored(app: LinkOpenerDeps, stored: StoredRun, addsEntry = false): boolean {
  const { ownRun, store, opener } = app;
  const runs = savedRunsOf(app);
  const { own } = runs;
  const link = decodeStoredRun(stored);
  // Remove the run from storage if it is unreadable or cannot be the user's own. For example,
  // earlier releases stored lessons as the user's own run. Such a run still opens this once, as a
  // visit.
  if (!link || link.lesson || !canBeOwnRun(link)) runs.forget(stored);
  if (!link) runs.setAside(stored.text);
  if (!link) return false;
  const isFirstRun = !opener.hasRun;
  if (!isFirstRun) store.setState({ notice: null });
  const isOwn = own?.text === stored.text;
  // The run needs a new id in three cases:
  // - It was cut short to fit the limits.
  // - It was saved as a visit, which has the id 0.
  // - It has the same id as this tab's own run, but is a different version from another tab.
  const isNew = link.isCutShort || (!isOwn && [0, own?.id].includes(stored.id));
  const ownRunId = isNew ? ownRun.newId() : isOwn ? own.id : stored.id;
  const left = ownRun.lastShown?.ownRunId === ownRunId ? ownRun.lastShown : undefined;
  const moment = left && {
    run: left.run,
    playhead: left.playhead,
    playing: left.playing,
    branches: [],
  };
  const onShown = (): void => {
    if (!link.isCutShort) runs.opened(stored);
    // Save at once, because saving updates the URL. Until then the URL still describes what was on
    // screen before, such as a visit, and a reload would open that again.
    if (!isFirstRun) app.save();
  };
  openLinkValue(app, { ...link, ...moment }, { ownRunId, addsEntry, left, onShown });
  return true;
}

/**
 * Shows a notice that offers to continue the lesson that the user left unfinished. The lesson is
 * forgotten as soon as the notice is accepted, closed or replaced.
 */
export function offerUnfinishedLesson({ store, ports }: LinkOpenerDeps): void {
  const fragment = readStoredText(ports.storage, UNFINISHED_LESSON_KEY);
  if (fragment === '' || store.getState().notice) return;
  const notice = { key: 'unfinished', parameters: { fragment }, action: 'continue' } as const;
  store.setState({ notice });
  const stop = store.subscribe((state) => {
    if (state.notice === notice) return;
    stop();
    writeStoredText(ports.storage, '', UNFINISHED_LESSON_KEY);
  });
}

const topologyName = ({ scenario }: State['run']): string | null =>
  typeof scenario === 'string' ? null : scenario.name;

/** Opens a run from a file, as the user's own, and starts playing it. */
export function playOpenedFile(app: LinkOpenerDeps, opened: OpenRunResult): void {
  const { store, ownRun } = app;
  const shown = store.getState();
  const run = opened.ok ? opened.link.run : null;
  if (run && tryOpenOnWhiteboard(app, run)) return;
  const name = run && topologyName(run);
  // Each press of Run in the topology editor opens the edited topology as a new run. If the run on
  // screen is an earlier version of that topology, reuse its id. The versions then become branches
  // of one saved run, instead of separate saved runs.
  const isEdited =
    name !== null &&
    name === topologyName(shown.run) &&
    isEqualIgnoringKeyOrder(run!.settings, shown.run.settings);
  const ownRunId = (isEdited && shown.ownRunId) || ownRun.newId();
  if (!open(app, opened, { ownRunId, addsEntry: true }) || store.getState().notice?.heldCode)
    return;
  store.setState({ playing: true });
  if (opened.ok && opened.warning) store.setState({ notice: opened.warning });
}

function open(app: LinkOpenerDeps, opened: OpenRunResult, options: OpenOptions): boolean {
  app.store.setState({ notice: opened.ok ? null : opened.notice });
  if (opened.ok) openLinkValue(app, opened.link, options);
  return opened.ok;
}

/**
 * Opens a decoded link. If the link contains protocol code, first asks the user for permission to
 * run the code.
 */
function openLinkValue(app: LinkOpenerDeps, link: LinkContent, options: OpenOptions = {}): void {
  const { ownRun, actions, opener, store } = app;
  if (!opener.hasRun && protocolSourcesIn(link).length > 0) opener.showOwn();
  openAfterCodeConsent(app, link, () => {
    const { ownRunId, guided, page, run } = store.getState();
    // Add no history entry if the same link is already open. With a duplicate entry, Back would
    // lead to the link again instead of to the screen before it.
    const isAgain =
      ownRunId === null &&
      !guided &&
      !page &&
      isSameRun(run, { ...link.run, engineRevision: run.engineRevision });
    if (options.addsEntry && opener.hasRun && !isAgain) actions.pushHistoryEntry();
    const id = link.lesson || !canBeOwnRun(link) ? null : (options.ownRunId ?? null);
    ownRun.switchTo(id, () => showLink(app, link, id, options.left));
    options.onShown?.();
  });
}

function showLink(app: LinkOpenerDeps, link: LinkContent, id: number | null, left?: State): void {
  const { store, replays, session, opener } = app;
  const savesBranch = !inOpening(store.getState());
  opener.clearStage();
  const { title, lock, lesson } = link;
  store.setState({ playing: false, title, lock });
  if (lesson && hasPanel('learn')) app.player.play(lessonPlaceholder(lesson));
  // Use the current engine revision, even if another revision created the share link.
  const run = { ...link.run, engineRevision: ENGINE_REVISION };
  app.linkRestore.setPending(link, run);
  const { savedTunableSettings = [] } = left ?? link;
  const branches = left?.branches ?? opener.branchesFor(id);
  replays.replaceRun('run', { run, savedTunableSettings }, link.playhead, {
    savesBranch,
    hidesMetrics: true,
    branches,
    playedUntil: Math.max(link.playhead, link.playedUntil ?? 0, left?.playedUntil ?? 0),
  });
  // `left` is the state of the user's own run when they left it for a visit. Restore its undo
  // history, so that Undo does not lead back into the visit.
  if (left) store.setState({ undoHistory: left.undoHistory });
  app.actions.compare(link.comparedRuns.map((run) => ({ run, savedTunableSettings: [] })));
  if (link.branches.length > 0)
    session.setBranches(withLinkBranches(store.getState().branches, link.branches));
}
