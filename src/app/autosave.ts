/**
 * Loads the user's preferences and saved work at startup, and writes changed preferences back to
 * the storage that all tabs share.
 */
import type { AppPorts } from './ports.ts';
import {
  NOTHING_SAVED,
  OWN_RUN_KEY,
  ownFirst,
  readRunText,
  readSaved,
  savedFrom,
  mergeSaved,
  writeSaved,
} from './persistence/saved.ts';
import type { Saved } from './persistence/saved.ts';
import type { Storage } from './state/storage.ts';
import type { State } from './state/state.ts';
import type { WorkLibrary } from './state/work.ts';
import { createWorkLibrary } from './my-work/library.ts';
import { importReleasedDrafts } from './my-work/released-drafts.ts';

const hasStoredRun = (storage: Storage): boolean =>
  readRunText(storage, OWN_RUN_KEY) !== '' || readSaved(storage).fragment !== null;

export class Autosave {
  /** The preferences as they were stored at startup. */
  readonly saved: Saved;
  readonly isFirstVisit: boolean;
  /**
   * Storage for runs and drafts saved as text. Reads try this tab's storage first, and writes also
   * go to the shared storage.
   */
  readonly storage: Storage;
  readonly work: WorkLibrary;
  private readonly ports: Pick<AppPorts, 'storage' | 'tabStorage'>;
  /** The preferences that this tab last saved. */
  private lastSaved: Saved;

  constructor(ports: Autosave['ports']) {
    this.ports = ports;
    this.storage = ownFirst(ports.tabStorage, ports.storage);
    this.work = createWorkLibrary(ports.storage);
    for (const place of [ports.storage, ports.tabStorage]) importReleasedDrafts(this.work, place);
    this.saved = this.lastSaved = readSaved(ports.storage);
    this.isFirstVisit = this.saved === NOTHING_SAVED && !this.hasRun;
  }

  /**
   * True if storage holds a run that belongs to the user, as opposed to a lesson or a received
   * link.
   */
  get hasRun(): boolean {
    return [this.ports.tabStorage, this.ports.storage].some(hasStoredRun);
  }

  savePreferences(state: State, openingSeen: boolean): void {
    const { storage } = this.ports;
    const now = { ...this.lastSaved, ...savedFrom(state, openingSeen) };
    writeSaved(storage, mergeSaved(readSaved(storage), this.lastSaved, now));
    this.lastSaved = now;
  }
}
