/** Persists preferences, the run and the playhead across reloads, in storage and in the URL. */
import type { Run } from '../engine/index.ts';
import type { LinkContent } from '../formats/link/link.ts';
import type { AppPorts } from './ports.ts';
import {
  NOTHING_SAVED,
  ownFirst,
  readRunText,
  readSaved,
  isRunUnchanged,
  savedFrom,
  mergeSaved,
  writeRunText,
  writeSaved,
} from './persistence/saved.ts';
import type { Saved } from './persistence/saved.ts';
import type { Storage } from './state/storage.ts';
import type { State } from './state/state.ts';
import type { LazyCode } from './lazy-code.ts';
import type { WorkLibrary } from './state/work.ts';
import { createWorkLibrary } from './my-work/library.ts';
import { importReleasedDrafts } from './my-work/released-drafts.ts';

export class Autosave {
  readonly saved: Saved;
  readonly isFirstVisit: boolean;
  /** Storage for runs and drafts saved as text. */
  readonly storage: Storage;
  readonly work: WorkLibrary;
  private readonly ports: Pick<AppPorts, 'storage' | 'tabStorage' | 'address' | 'lazyCode'>;
  /** The state that this tab last saved. */
  private lastSaved: Saved;
  private savedAsText: Run | null | undefined = undefined;
  /** The URL fragments of runs that the user navigated away from, which Back and Forward can return to. */
  private readonly visitedFragments: Set<string | null>;

  constructor(ports: Autosave['ports']) {
    this.ports = ports;
    this.storage = ownFirst(ports.tabStorage, ports.storage);
    this.work = createWorkLibrary(ports.storage);
    for (const place of [ports.storage, ports.tabStorage]) importReleasedDrafts(this.work, place);
    const shared = readSaved(ports.storage);
    const { fragment, playhead } = readSaved(ports.tabStorage);
    this.saved = fragment === null ? shared : { ...shared, fragment, playhead };
    this.lastSaved = this.saved;
    this.isFirstVisit = this.saved === NOTHING_SAVED;
    this.visitedFragments = new Set([this.saved.fragment]);
  }

  pushHistoryEntry(): void {
    this.ports.address.pushEntry?.();
    this.visitedFragments.add(this.lastSaved.fragment);
  }

  isUnvisited(fragment: string): boolean {
    this.visitedFragments.add(this.lastSaved.fragment);
    return !this.visitedFragments.has(fragment);
  }

  /** The run and playhead of the last visit, or null. */
  lastSession(code: LazyCode): LinkContent | null {
    const { fragment, playhead } = this.saved;
    if (fragment === '') return code.openSavedRun(readRunText(this.storage), playhead);
    const opened = fragment === null ? null : code.openFragment(fragment);
    return opened?.ok ? opened.link : null;
  }

  /** Saves the session. `fragmentOf` encodes the run as a URL fragment; pass null during the opening. */
  save(state: State, openingSeen: boolean, fragmentOf: (() => string) | null): void {
    const code = fragmentOf && this.ports.lazyCode.getIfLoaded();
    if (fragmentOf && !code) {
      // The share link encoder has not loaded yet. Start loading it, and keep the previously saved run for now.
      this.ports.lazyCode.load().catch(() => undefined);
      const { fragment, playhead } = this.lastSaved;
      this.write({ ...savedFrom(state, openingSeen, fragment), playhead });
      return;
    }
    const fragment = code && fragmentOf ? fragmentOf() : null;
    const before = this.lastSaved;
    this.write(savedFrom(state, openingSeen, fragment));
    const moved = !isRunUnchanged(before, this.lastSaved);
    this.saveRunText(code && fragment === '' ? code : null, state.run, moved);
    // Update the URL too; a stale one would make a reload open a different run.
    if (fragment !== null) this.ports.address.write(fragment);
  }

  private write(now: Saved): void {
    const { storage, tabStorage } = this.ports;
    writeSaved(storage, mergeSaved(readSaved(storage), this.lastSaved, now));
    writeSaved(tabStorage, now);
    this.lastSaved = now;
  }

  /**
   * Saves a run that is too large for a URL as text in storage. If `code` is null, clears this tab's saved text
   * instead. Overwrites another tab's text only if this tab's run has changed (`moved`).
   */
  private saveRunText(code: LazyCode | null, shown: Run, moved: boolean): void {
    const run = code && shown;
    if (run === null && this.savedAsText === null) return;
    const { storage, tabStorage } = this.ports;
    const isOurs = readRunText(storage) === readRunText(tabStorage);
    if (run === this.savedAsText && (isOurs || !moved)) return;
    this.savedAsText = run;
    const text = code && run ? code.runFileText(run) : '';
    // Write to the per-tab and the shared storage separately, since one may be full while the other is not.
    writeRunText(tabStorage, text);
    if (run || isOurs) writeRunText(storage, text);
  }
}
