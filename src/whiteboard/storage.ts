/**
 * Saves and restores whiteboards. A board that the user has changed is saved in "My work" as a run
 * file. A board that was only opened, for example from a link, is kept in this tab's session
 * storage.
 */
import { tryOrNull } from '../app/my-work/library.ts';
import { lastOpenedItem, setLastOpenedItem } from '../app/my-work/resume.ts';
import { parseRunFileText, runFileText } from '../app/persistence/documents.ts';
import { readStoredText, writeStoredText } from '../app/persistence/saved.ts';
import type { App } from '../app/state/app.ts';
import type { WorkItemHandle, WorkItem } from '../app/state/work.ts';
import { isBoardRun, isSameRun } from '../engine/internal.ts';
import type { Run, TimedRun } from '../engine/internal.ts';
import type { BoardMemory } from './model.ts';
import { labelsOfRun } from './model/labels.ts';

const OPENED_KEY = 'cap-local-opened-board';
const OPENED_MEMORY_KEY = 'cap-local-opened-board-memory';
const tryKey = (puzzle: string): string => `cap-local-puzzle-${puzzle}`;

export const boardFileText = ({ run, until }: TimedRun): string => runFileText(run, until);

export function parseBoardRun(text: string): Run | null {
  const opened = text !== '' && parseRunFileText(text);
  return opened && opened.ok && isBoardRun(opened.link.run) ? opened.link.run : null;
}

/**
 * Validates a stored `BoardMemory`. Returns undefined if it is missing, as in boards from earlier
 * releases, or if it is damaged. The board itself can then still be opened.
 */
export function parseBoardMemory(stored: unknown): BoardMemory | undefined {
  const isWhole = tryOrNull(() => {
    const { requests, orders } = stored as BoardMemory;
    return (
      requests.every(
        ({ kind, request }) => kind === 'request' && typeof request.key === 'string',
      ) &&
      orders.every(
        ({ run, faults }) =>
          parseBoardRun(JSON.stringify(run)) !== null &&
          faults.every(({ kind }) => typeof kind === 'string'),
      )
    );
  });
  return isWhole ? (stored as BoardMemory) : undefined;
}

interface StoredBoard {
  readonly run: Run;
  readonly memory: BoardMemory | undefined;
  /** The board's item in "My work". It is present only if the board is the user's own. */
  readonly item?: WorkItem;
}

export class BoardStorage {
  private readonly app: App;

  constructor(app: App) {
    this.app = app;
  }

  /** Returns the board that this tab last opened, or otherwise the user's own latest board. */
  last(): StoredBoard | null {
    if (this.app.store.getState().embedded) return null;
    return this.opened() ?? this.own();
  }

  /**
   * Finds the stored board that has exactly this run, for example the board that was on screen
   * before a page reload.
   */
  find(run: Run): StoredBoard | undefined {
    return [this.own(), this.opened()]
      .filter((stored) => stored !== null)
      .find((stored) => isSameRun(stored.run, run));
  }

  /**
   * Saves the board to `document` in "My work". If `document` is null, the board is not the user's
   * own and is saved only in this tab.
   */
  save(whole: TimedRun, memory: BoardMemory, document: WorkItemHandle | null): void {
    const { store, storage, tabStorage } = this.app;
    if (store.getState().embedded) return;
    const text = boardFileText(whole);
    writeStoredText(tabStorage, document ? '' : text, OPENED_KEY);
    writeStoredText(tabStorage, document ? '' : JSON.stringify(memory), OPENED_MEMORY_KEY);
    if (!document) return;
    const { title = '' } = labelsOfRun(whole.run);
    document.save({ kind: 'board', title, text, place: memory });
    setLastOpenedItem(storage, 'board', document.id());
  }

  /** Saves an attempt at a puzzle in this tab's session storage, so that it survives a reload. */
  saveTry(puzzle: string, whole: TimedRun): void {
    writeStoredText(this.app.tabStorage, boardFileText(whole), tryKey(puzzle));
  }

  lastTry(puzzle: string): Run | null {
    return parseBoardRun(readStoredText(this.app.tabStorage, tryKey(puzzle)));
  }

  private opened(): StoredBoard | null {
    const { tabStorage } = this.app;
    const run = parseBoardRun(readStoredText(tabStorage, OPENED_KEY));
    const memory = tryOrNull((): unknown =>
      JSON.parse(readStoredText(tabStorage, OPENED_MEMORY_KEY)),
    );
    return run && { run, memory: parseBoardMemory(memory) };
  }

  private own(): StoredBoard | null {
    const item = lastOpenedItem(this.app, 'board');
    const run = item && parseBoardRun(item.text);
    return run ? { run, memory: parseBoardMemory(item.place), item } : null;
  }
}
