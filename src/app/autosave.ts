/** Keeps the preferences in storage, for this tab and for the next one. */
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

const holdsRun = (place: Storage): boolean =>
  readRunText(place, OWN_RUN_KEY) !== '' || readSaved(place).fragment !== null;

export class Autosave {
  readonly saved: Saved;
  readonly isFirstVisit: boolean;
  /** Storage for runs and drafts saved as text. */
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

  /** True if storage holds a run of the user's own. */
  get hasRun(): boolean {
    return [this.ports.tabStorage, this.ports.storage].some(holdsRun);
  }

  savePreferences(state: State, openingSeen: boolean): void {
    const { storage } = this.ports;
    const now = { ...this.lastSaved, ...savedFrom(state, openingSeen) };
    writeSaved(storage, mergeSaved(readSaved(storage), this.lastSaved, now));
    this.lastSaved = now;
  }
}
