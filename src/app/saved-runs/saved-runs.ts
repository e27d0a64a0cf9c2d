/**
 * Saves the run on screen to browser storage and to the URL.
 *
 * A run is either the user's own or a visit. The user's own run is identified by `ownRunId`. A
 * visit is a temporary run, such as a lesson or a received link, and is stored with id 0.
 *
 * As soon as the user changes a run, it is saved as an item of My work (the user's library).
 * Replacing the run on screen therefore never loses work. `OWN_RUN_KEY` only selects which run to
 * reopen. A reload reads that key from the tab's storage, and a new tab reads it from the shared
 * storage.
 *
 * Several tabs may hold the same run. To find the item to update, a tab therefore looks for the
 * text that it last saved, and not for the run's id. If another tab has changed the item, nothing
 * matches, and both versions are kept.
 */
import { isEqualIgnoringKeyOrder } from '../../formats/lesson/exercise-rules.ts';
import { boardLinkStoreOf } from '../state/board.ts';
import { newWorkItem } from '../my-work/library.ts';
import type { App } from '../state/app.ts';
import type { RunSession } from '../run/session.ts';
import type { PersistencePorts } from '../persistence/ports.ts';
import type { ReceivedUrlGuard } from '../received-address.ts';
import type { RunStarter, RunOwnership } from '../roles.ts';
import {
  OWN_RUN_KEY,
  UNFINISHED_LESSON_KEY,
  readStoredText,
  writeStoredText,
} from '../persistence/saved.ts';
import { buildShareLink } from '../persistence/sharing.ts';
import { currentLessonPosition, isPlayingScriptedAnswer } from '../player/guided.ts';
import { perApp } from '../state/per-app.ts';
import type { State } from '../state/state.ts';
import type { Storage } from '../state/storage.ts';
import { limitBranches } from './branch-limit.ts';
import { importLegacyRuns } from './released-runs.ts';
import {
  addWorkAlerts,
  dropOldestRuns,
  workItemOfRun,
  saveRunItem,
  savedRunItems,
} from './run-items.ts';
import {
  editableContentOf,
  hasUserActions,
  hasUserWork,
  isWorthKeeping,
  playbackPositionOf,
  readStoredRun,
  storedRunOfItem,
  encodeForStorage,
} from './stored-run.ts';
import type { StoredRun } from './stored-run.ts';

export interface SavedRunsDeps extends Pick<App, 'store' | 'player' | 'tabStorage' | 'work'> {
  readonly session: RunSession;
  readonly ports: PersistencePorts;
  readonly receivedAddress: ReceivedUrlGuard;
  readonly opener: Pick<RunStarter, 'hasRun'>;
  readonly ownRun: Pick<RunOwnership, 'lastShown' | 'isVisitChanged'>;
}

const VISIT_KEY = 'cap-local-visit';
/** The storage key for the ids of the damaged items that have already been reported to the user. */
const DAMAGED_KEY = 'cap-local-damaged';
/** The storage key for the last few URL fragments of this tab's own run. */
const ADDRESSES_KEY = 'cap-local-own-addresses';
const ADDRESSES_MAX = 4;
const STORED_FIELDS = [
  'branches',
  'comparedRuns',
  'title',
  'lock',
  'savedTunableSettings',
] as const;

class SavedRuns {
  private readonly app: SavedRunsDeps;
  /** This tab's own run. A copy is kept in memory, since storage may be blocked or full. */
  private tabRun: StoredRun | null;
  /**
   * For each run id, the run's text when this tab last opened or saved it. When the run changes,
   * this text identifies the item of My work to replace.
   */
  private readonly texts = new Map<number, string>();
  /**
   * The id of the run that was just opened from storage. The field is reset to null when the run is
   * next saved.
   */
  private openedId: number | null = null;
  private readonly encoded = new WeakMap<State['run'], { parts: unknown[]; text: string }>();

  constructor(app: SavedRunsDeps) {
    this.app = app;
    const { work, store, ports } = app;
    const { storage, tabStorage } = ports;
    const inTab = importLegacyRuns(work, tabStorage, storage);
    const shared = importLegacyRuns(work, storage, storage);
    this.tabRun = this.readOwn(tabStorage) ?? inTab ?? (this.readOwn(storage) ? null : shared);
    if (!ports.embedded) this.reportDamagedItems();
    work.status.setState({ ownRunText: this.lastOwn?.text });
    this.offerEarlier();
    // A page can add or delete saved runs. Reading them all is slow, so wait until the page closes.
    store.subscribe(({ page }, before) => before.page && !page && this.offerEarlier());
  }

  /**
   * The user's own run, including its latest playhead. Normally this is the run of this tab. If
   * this tab has not shown one yet, it is the run most recently changed in any tab.
   */
  get own(): StoredRun | null {
    this.saveLeft(this.app.ownRun.lastShown);
    return this.lastOwn;
  }

  private get lastOwn(): StoredRun | null {
    return this.tabRun ?? this.readOwn(this.app.ports.storage);
  }

  /** The user's most recently saved run, not counting their current one. */
  get earlier(): StoredRun | undefined {
    const ownText = this.lastOwn?.text;
    const runs = savedRunItems(this.app.work).map(storedRunOfItem);
    return runs.find(({ id, text }) => id !== 0 && text !== ownText);
  }

  /**
   * Returns the stored run for a browser history entry. The user's own runs are looked up by
   * `ownRunId` rather than by `fragment`, since the user may have changed the run after the entry
   * was written.
   */
  atEntry(fragment: string, ownRunId: number | null): StoredRun | undefined {
    const { own } = this;
    if (own?.id === ownRunId) return own;
    const visit = readStoredRun(this.app.tabStorage, VISIT_KEY);
    const runs = [
      ...(visit ? [visit] : []),
      ...savedRunItems(this.app.work).map(storedRunOfItem),
    ].filter(({ id }) => id === (ownRunId ?? 0));
    const exact = runs.find((run) => run.fragment === fragment);
    return exact ?? (ownRunId === null ? undefined : runs[0]);
  }

  /**
   * Returns true if `fragment` is the URL fragment of the user's own run.
   *
   * After a reload, the run's last few fragments also count, because of a race in Chromium. If the
   * app writes a new fragment after a reload has begun, Chromium loads the older URL without its
   * history state. The user's own run would then look like a link from someone else.
   */
  isOwnAddress(fragment: string): boolean {
    const isReload = this.app.ports.reloaded === true && !this.app.opener.hasRun;
    const addresses = [this.own?.fragment, ...(isReload ? this.ownAddresses : [])];
    return fragment !== '' && addresses.includes(fragment);
  }

  private get ownAddresses(): string[] {
    return readStoredText(this.app.tabStorage, ADDRESSES_KEY).split(' ');
  }

  /** Records that the run on screen was opened from this stored run. */
  opened({ id, text }: StoredRun): void {
    const { ownRunId } = this.app.store.getState();
    this.texts.set(ownRunId ?? 0, text);
    this.openedId = ownRunId;
    if (id === ownRunId) this.tabRun ??= this.lastOwn;
  }

  /** Moves a run that cannot be read to My work, where it can be downloaded. */
  setAside(text: string): void {
    const { work } = this.app;
    for (const item of savedRunItems(work)) if (item.text === text) work.remove(item.id);
    const isKnown = work.list().some((item) => item.text === text);
    const item = newWorkItem({ kind: 'damaged', title: '', text });
    if (!isKnown) work.restore([item]);
    addWorkAlerts(work, 'damaged', isKnown ? [] : [item]);
  }

  /**
   * Clears the saved reference to `stored`, so that a reload or a new tab no longer opens that run.
   */
  forget(stored: StoredRun): void {
    const { storage, tabStorage } = this.app.ports;
    if (this.tabRun?.text === stored.text) this.tabRun = null;
    for (const place of [storage, tabStorage])
      if (readStoredRun(place, OWN_RUN_KEY)?.text === stored.text)
        writeStoredText(place, '', OWN_RUN_KEY);
  }

  /** Saves what is on screen to storage and to the URL, so that a reload shows it again. */
  save(): void {
    const { store, session, ports, ownRun } = this.app;
    limitBranches(this.app);
    const shown = { ...store.getState(), playhead: session.playhead };
    const { fragment } = buildShareLink(store.getState(), session.playhead, session.traceHash, {});
    if (shown.ownRunId === null) this.saveVisit(shown, fragment);
    else this.saveOwn((ownRun.lastShown = shown), fragment);
    if (this.app.receivedAddress.isKept) return;
    ports.address.write(boardLinkStoreOf(store).getState().fragment ?? fragment, shown.ownRunId);
  }

  /**
   * Saves the user's own run from `state`, the last state in which that run was on screen. Does
   * nothing if the run has not changed since the last save.
   */
  saveLeft(state: State | null): void {
    if (!state) return;
    const { id, playhead, text } = this.tabRun ?? {};
    if (id !== state.ownRunId || playhead !== state.playhead || text !== this.textOf(state))
      this.saveOwn(state, buildShareLink(state, state.playhead, null, {}).fragment);
  }

  /**
   * Saves the visit in `state` if the user has changed it. Call before another run replaces a
   * visit.
   */
  leaveVisit(state: State): void {
    if (this.isChangedVisit(state))
      this.saveVisit(state, buildShareLink(state, state.playhead, null, {}).fragment);
    this.texts.delete(0);
  }

  private isChangedVisit(state: State): boolean {
    const isFree = !state.guided && !state.codeEditor && !state.embedded;
    return isFree && this.app.ownRun.isVisitChanged && hasUserActions(state);
  }

  private textOf(state: State): string {
    const encoded = this.encoded.get(state.run);
    const parts = STORED_FIELDS.map((field) => state[field]);
    if (encoded?.parts.every((part, i) => part === parts[i])) return encoded.text;
    const text = encodeForStorage(editableContentOf(state));
    this.encoded.set(state.run, { parts, text });
    return text;
  }

  private saveOwn(state: State, fragment: string): void {
    const { work, ports } = this.app;
    const run = {
      id: state.ownRunId!,
      fragment,
      ...playbackPositionOf(state),
      text: this.textOf(state),
    };
    const before = this.lastOwn;
    const isChanged = this.texts.get(run.id) !== run.text;
    const isReplacing = before?.id !== run.id;
    // Undo can bring back an old version of a run, which must not overwrite the newer version in My
    // work. `saveItem` overwrites the item whose text is in `texts`. Put the old version's text
    // there, so that it is saved as a separate item.
    if (isReplacing && this.openedId !== run.id && this.texts.has(run.id))
      this.texts.set(run.id, run.text);
    this.openedId = null;
    if (isReplacing && before && isWorthKeeping(before)) saveRunItem(work, before, before.text);
    const isAdded = this.saveItem(run, hasUserWork(state), state.playing);
    // A new tab opens the run in shared storage. Write this run there only if it is new, has
    // changed, or is already the one stored. Otherwise merely playing a run in this tab would
    // displace a run that another tab has changed.
    const isShared = isReplacing || isChanged || this.readOwn(ports.storage)?.text === run.text;
    const json = JSON.stringify(run);
    for (const place of isShared ? [ports.storage, ports.tabStorage] : [ports.tabStorage])
      if (readStoredText(place, OWN_RUN_KEY) !== json) writeStoredText(place, json, OWN_RUN_KEY);
    const addresses = new Set([fragment, ...(isReplacing ? [] : this.ownAddresses)]);
    writeStoredText(
      ports.tabStorage,
      [...addresses].slice(0, ADDRESSES_MAX).join(' '),
      ADDRESSES_KEY,
    );
    this.tabRun = run;
    if (work.status.getState().ownRunText !== run.text)
      work.status.setState({ ownRunText: run.text });
    if (isReplacing || isAdded) this.dropOldest();
  }

  private saveVisit(state: State, fragment: string): void {
    const { storage, tabStorage } = this.app.ports;
    // A script, the code editor or an embed can be restored from the URL alone, so store nothing
    // for them unless the run is too large for the URL.
    const isUrlEnough = fragment !== '' && (state.guided || state.codeEditor || state.embedded);
    const run = !isUrlEnough && {
      id: 0,
      fragment,
      ...playbackPositionOf(state),
      text: this.textOf(state),
    };
    if (run) writeStoredText(tabStorage, JSON.stringify(run), VISIT_KEY);
    if (run && this.isChangedVisit(state) && this.saveItem(run, true, state.playing))
      this.dropOldest();
    // Remember an unfinished lesson only if the user is studying it. Skip lessons that are
    // embedded, that answer a single question, or that a program steps through to make slides.
    const isStudied =
      !state.embedded && !isPlayingScriptedAnswer(state) && !this.app.player.isStepping;
    if (!isStudied || !currentLessonPosition(state)) return;
    const { index, script } = state.guided!;
    writeStoredText(
      storage,
      index < script.steps.length - 1 ? fragment : '',
      UNFINISHED_LESSON_KEY,
    );
  }

  /**
   * Updates, adds or removes the run's item in My work. `isWanted` is true if the run is worth
   * keeping. Returns true if an item was added.
   */
  private saveItem(run: StoredRun, isWanted: boolean, isPlaying: boolean): boolean {
    const { work } = this.app;
    const earlierText = this.texts.get(run.id);
    this.texts.set(run.id, run.text);
    const isChanged = earlierText !== run.text;
    if (!isChanged && isPlaying) return false;
    const item = savedRunItems(work).find(({ text }) => text === earlierText);
    // Save the run in two cases:
    // - It has changed, and is worth keeping or has a name.
    // - It is unchanged and worth keeping, but has no item. This happens if storage was full, or if
    //   another tab has changed the item.
    if (isChanged ? isWanted || item?.name : isWanted && !item)
      return saveRunItem(work, run, earlierText);
    if (item && isChanged) work.remove(item.id);
    else if (item && !isEqualIgnoringKeyOrder(storedRunOfItem(item), run))
      work.restore([{ ...item, place: workItemOfRun(run).place! }]);
    return false;
  }

  private dropOldest(): void {
    dropOldestRuns(this.app.work, [this.tabRun?.text, this.texts.get(0)]);
    this.offerEarlier();
  }

  private offerEarlier(): void {
    this.app.store.setState({ hasReplacedRun: this.earlier !== undefined });
  }

  private readOwn(place: Storage): StoredRun | null {
    const text = readStoredText(place, OWN_RUN_KEY);
    const run = readStoredRun(place, OWN_RUN_KEY);
    if (text !== '' && !run) {
      writeStoredText(place, '', OWN_RUN_KEY);
      this.setAside(text);
    }
    return run;
  }

  private reportDamagedItems(): void {
    const { work, ports } = this.app;
    const known = readStoredText(ports.storage, DAMAGED_KEY).split(' ');
    // Damaged items that `setAside` created have already been reported. Only they have a `savedAt`
    // timestamp, so keep just the items without one.
    const damaged = work.list().filter(({ kind, savedAt }) => kind === 'damaged' && savedAt === 0);
    const unknown = damaged.filter(({ id }) => !known.includes(id));
    if (unknown.length > 0)
      writeStoredText(ports.storage, damaged.map(({ id }) => id).join(' '), DAMAGED_KEY);
    addWorkAlerts(work, 'damaged', unknown);
  }
}

/** Returns the app's `SavedRuns`, creating it on first use. */
export const savedRunsOf = perApp((app: SavedRunsDeps) => new SavedRuns(app));
