/**
 * Saves the run on screen. Every run with work in it is an item of My work from its first change, so nothing needs
 * rescuing when it is replaced. Two keys only say which run a reload, and a new tab, return to.
 */
import { isAlike } from '../../formats/lesson/exercise-rules.ts';
import { boardLinkOf } from '../state/board.ts';
import { newItem } from '../my-work/library.ts';
import type { App } from '../state/app.ts';
import type { RunSession } from '../run/session.ts';
import type { PersistencePorts } from '../persistence/ports.ts';
import type { ReceivedAddress } from '../received-address.ts';
import type { Opener, RunOwnership } from '../roles.ts';
import { OWN_RUN_KEY, UNFINISHED_KEY, readRunText, writeRunText } from '../persistence/saved.ts';
import { offerOf } from '../persistence/sharing.ts';
import { currentLessonPlace, inAnswer } from '../player/guided.ts';
import { perApp } from '../state/per-app.ts';
import type { State } from '../state/state.ts';
import type { Storage } from '../state/storage.ts';
import { limitBranches } from './branch-limit.ts';
import { importReleasedRuns } from './released-runs.ts';
import { alertOf, dropOldestRuns, itemOfRun, keepRun, runItems } from './run-items.ts';
import {
  changeableOf,
  hasOwnActions,
  hasWork,
  isWorthKeeping,
  momentsOf,
  readStoredRun,
  runOfItem,
  storedText,
} from './stored-run.ts';
import type { StoredRun } from './stored-run.ts';

export interface SavedRunsParts extends Pick<App, 'store' | 'player' | 'tabStorage' | 'work'> {
  readonly session: RunSession;
  readonly ports: PersistencePorts;
  readonly receivedAddress: ReceivedAddress;
  readonly opener: Pick<Opener, 'hasRun'>;
  readonly ownRun: Pick<RunOwnership, 'lastShown' | 'isVisitChanged'>;
}

const VISIT_KEY = 'cap-local-visit';
/** Holds the ids of the damaged items that the user has been told of. */
const DAMAGED_KEY = 'cap-local-damaged';
/** Holds the last few addresses of the tab's own run. */
const ADDRESSES_KEY = 'cap-local-own-addresses';
const ADDRESSES_MAX = 4;
const STORED = ['branches', 'comparedRuns', 'title', 'lock', 'savedTunableSettings'] as const;

class SavedRuns {
  private readonly app: SavedRunsParts;
  /** This tab's own run. It is held here too, since storage may be blocked or full. */
  private tabRun: StoredRun | null;
  /** By id, the text that this tab last opened or saved: the version that its next change replaces. */
  private readonly texts = new Map<number, string>();
  /** The id of the run that was opened from storage, until it has been saved. */
  private openedId: number | null = null;
  private readonly encoded = new WeakMap<State['run'], { parts: unknown[]; text: string }>();

  constructor(app: SavedRunsParts) {
    this.app = app;
    const { work, store, ports } = app;
    const { storage, tabStorage } = ports;
    const [inTab, shared] = [tabStorage, storage].map((place) =>
      importReleasedRuns(work, place, storage),
    );
    this.tabRun = this.readOwn(tabStorage) ?? inTab ?? (this.readOwn(storage) ? null : shared!);
    if (!ports.embedded) this.reportDamagedItems();
    work.status.setState({ ownRunText: this.lastOwn?.text });
    this.offerEarlier();
    work.status.subscribe(() => store.getState().page && this.offerEarlier());
  }

  /** The user's own run, as far as it was played: this tab's or, until it has shown one, the one changed last. */
  get own(): StoredRun | null {
    this.saveLeft(this.app.ownRun.lastShown);
    return this.lastOwn;
  }

  private get lastOwn(): StoredRun | null {
    return this.tabRun ?? this.readOwn(this.app.ports.storage);
  }

  /** The run that the user's own has replaced last. */
  get earlier(): StoredRun | undefined {
    const ownText = this.lastOwn?.text;
    const runs = runItems(this.app.work).map(runOfItem);
    return runs.find(({ id, text }) => id !== 0 && text !== ownText);
  }

  /** What an entry of the browser's history stands for. The entry may hold a run as it was before later changes. */
  atEntry(fragment: string, ownRunId: number | null): StoredRun | undefined {
    const { own } = this;
    if (own?.id === ownRunId) return own;
    const visit = readStoredRun(this.app.tabStorage, VISIT_KEY);
    const runs = [...(visit ? [visit] : []), ...runItems(this.app.work).map(runOfItem)].filter(
      ({ id }) => id === (ownRunId ?? 0),
    );
    const exact = runs.find((run) => run.fragment === fragment);
    return exact ?? (ownRunId === null ? undefined : runs[0]);
  }

  /**
   * True if `fragment` is the address of the user's own run. A reload takes the address that it began with, and Chromium
   * forgets whose that was if the run is saved before the page has gone.
   */
  isOwnAddress(fragment: string): boolean {
    const isReload = this.app.ports.reloaded === true && !this.app.opener.hasRun;
    const addresses = [this.own?.fragment, ...(isReload ? this.ownAddresses : [])];
    return fragment !== '' && addresses.includes(fragment);
  }

  private get ownAddresses(): string[] {
    return readRunText(this.app.tabStorage, ADDRESSES_KEY).split(' ');
  }

  /** Records that the run on screen has come from `stored`. */
  opened({ id, text }: StoredRun): void {
    const { ownRunId } = this.app.store.getState();
    this.texts.set(ownRunId ?? 0, text);
    this.openedId = ownRunId;
    if (id === ownRunId) this.tabRun ??= this.lastOwn;
  }

  /** Moves a run that cannot be read to My work, where it can be downloaded. */
  setAside(text: string): void {
    const { work } = this.app;
    for (const item of runItems(work)) if (item.text === text) work.remove(item.id);
    const isKnown = work.list().some((item) => item.text === text);
    const item = newItem({ kind: 'damaged', title: '', text });
    if (!isKnown) work.restore(item);
    alertOf(work, 'damaged', isKnown ? [] : [item]);
  }

  /** The plain address no longer opens `stored`. */
  forget(stored: StoredRun): void {
    const { storage, tabStorage } = this.app.ports;
    if (this.tabRun?.text === stored.text) this.tabRun = null;
    for (const place of [storage, tabStorage])
      if (readStoredRun(place, OWN_RUN_KEY)?.text === stored.text)
        writeRunText(place, '', OWN_RUN_KEY);
  }

  /** Saves what is on screen, in storage and in the address, so that a reload shows it again. */
  save(): void {
    const { store, session, ports, ownRun } = this.app;
    limitBranches(this.app);
    const shown = { ...store.getState(), playhead: session.playhead };
    const { fragment } = offerOf(store.getState(), session.playhead, session.traceHash, {});
    if (shown.ownRunId === null) this.saveVisit(shown, fragment);
    else this.saveOwn((ownRun.lastShown = shown), fragment);
    if (this.app.receivedAddress.isKept) return;
    ports.address.write(boardLinkOf(store).getState().fragment ?? fragment, shown.ownRunId);
  }

  /** Saves the user's own run, which may have left the screen since it was last saved. */
  saveLeft(state: State | null): void {
    if (!state) return;
    const { id, playhead, text } = this.tabRun ?? {};
    if (id !== state.ownRunId || playhead !== state.playhead || text !== this.textOf(state))
      this.saveOwn(state, offerOf(state, state.playhead, null, {}).fragment);
  }

  /** Call before another run takes the place of a visit. */
  leaveVisit(state: State): void {
    if (this.isChangedVisit(state))
      this.saveVisit(state, offerOf(state, state.playhead, null, {}).fragment);
    this.texts.delete(0);
  }

  private isChangedVisit(state: State): boolean {
    const isFree = !state.guided && !state.codeEditor && !state.embedded;
    return isFree && this.app.ownRun.isVisitChanged && hasOwnActions(state);
  }

  private textOf(state: State): string {
    const encoded = this.encoded.get(state.run);
    const parts = STORED.map((field) => state[field]);
    if (encoded?.parts.every((part, i) => part === parts[i])) return encoded.text;
    const text = storedText(changeableOf(state));
    this.encoded.set(state.run, { parts, text });
    return text;
  }

  private saveOwn(state: State, fragment: string): void {
    const { work, ports } = this.app;
    const run = {
      id: state.ownRunId!,
      fragment,
      ...momentsOf(state),
      text: this.textOf(state),
    };
    const before = this.lastOwn;
    const isChanged = this.texts.get(run.id) !== run.text;
    const isReplacing = before?.id !== run.id;
    // Undo has returned to a run as it once was, which must not replace what the run has become since.
    if (isReplacing && this.openedId !== run.id && this.texts.has(run.id))
      this.texts.set(run.id, run.text);
    this.openedId = null;
    if (isReplacing && before && isWorthKeeping(before)) keepRun(work, before, before.text);
    const isAdded = this.saveItem(run, hasWork(state), state.playing);
    // Playing is no change, so it never takes the place of a run that another tab has changed.
    const isShared = isReplacing || isChanged || this.readOwn(ports.storage)?.text === run.text;
    const json = JSON.stringify(run);
    for (const place of isShared ? [ports.storage, ports.tabStorage] : [ports.tabStorage])
      if (readRunText(place, OWN_RUN_KEY) !== json) writeRunText(place, json, OWN_RUN_KEY);
    const addresses = new Set([fragment, ...(isReplacing ? [] : this.ownAddresses)]);
    writeRunText(ports.tabStorage, [...addresses].slice(0, ADDRESSES_MAX).join(' '), ADDRESSES_KEY);
    this.tabRun = run;
    if (work.status.getState().ownRunText !== run.text)
      work.status.setState({ ownRunText: run.text });
    if (isReplacing || isAdded) this.dropOldest();
  }

  private saveVisit(state: State, fragment: string): void {
    const { storage, tabStorage } = this.app.ports;
    // The address holds the rest, unless the run is too large for it.
    const isWhole = fragment !== '' && (state.guided || state.codeEditor || state.embedded);
    const run = !isWhole && { id: 0, fragment, ...momentsOf(state), text: this.textOf(state) };
    if (run) writeRunText(tabStorage, JSON.stringify(run), VISIT_KEY);
    if (run && this.isChangedVisit(state) && this.saveItem(run, true, state.playing))
      this.dropOldest();
    // Making slides goes through a lesson in place of the learner.
    const isStudied = !state.embedded && !inAnswer(state) && !this.app.player.isStepping;
    if (!isStudied || !currentLessonPlace(state)) return;
    const { index, script } = state.guided!;
    writeRunText(storage, index < script.steps.length - 1 ? fragment : '', UNFINISHED_KEY);
  }

  /** Brings the run's item up to date. Returns true if it added one. */
  private saveItem(run: StoredRun, isWanted: boolean, isPlaying: boolean): boolean {
    const { work } = this.app;
    const earlierText = this.texts.get(run.id);
    this.texts.set(run.id, run.text);
    const isChanged = earlierText !== run.text;
    if (!isChanged && isPlaying) return false;
    const item = runItems(work).find(({ text }) => text === earlierText);
    // An unchanged run has no item if storage was full, or if another tab has changed the item.
    if (isChanged ? isWanted || item?.name : isWanted && !item)
      return keepRun(work, run, earlierText);
    if (item && isChanged) work.remove(item.id);
    else if (item && !isAlike(runOfItem(item), run))
      work.restore({ ...item, place: itemOfRun(run).place! });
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
    const text = readRunText(place, OWN_RUN_KEY);
    const run = readStoredRun(place, OWN_RUN_KEY);
    if (text !== '' && !run) {
      writeRunText(place, '', OWN_RUN_KEY);
      this.setAside(text);
    }
    return run;
  }

  private reportDamagedItems(): void {
    const { work, ports } = this.app;
    const known = readRunText(ports.storage, DAMAGED_KEY).split(' ');
    // Those that were set aside have a time, and were reported then.
    const damaged = work.list().filter(({ kind, savedAt }) => kind === 'damaged' && savedAt === 0);
    const unknown = damaged.filter(({ id }) => !known.includes(id));
    if (unknown.length > 0)
      writeRunText(ports.storage, damaged.map(({ id }) => id).join(' '), DAMAGED_KEY);
    alertOf(work, 'damaged', unknown);
  }
}

export const savedRuns = perApp((app: SavedRunsParts) => new SavedRuns(app));
