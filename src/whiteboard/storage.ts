/**
 * Saves and restores whiteboards. A board that the user has changed is saved in "My work" as a run
 * file. A board that was only opened, for example from a link, is kept in this tab's session
 * storage.
 */
import { tryOrNull } from '../app/my-work/library.ts';
import { lastOpenedItem, setLastOpenedItem } from '../app/my-work/resume.ts';
import { readStoredText, writeStoredText } from '../app/persistence/saved.ts';
import type { App } from '../app/state/app.ts';
import type { WorkItemHandle, WorkItem } from '../app/state/work.ts';
import { isBoardRun, isSameRun, resolveScenario } from '../engine/internal.ts';
import type { Run, TimedRun } from '../engine/internal.ts';
import { readRunFile, runFileText } from '../formats/scenario/run-file.ts';
import { parsePuzzleId } from './puzzles/index.ts';
import type { PuzzleId } from './puzzles/index.ts';

const OPENED_KEY = 'cap-local-opened-board';
/** The key under which an earlier release stored the opened board's memory. */
const RELEASED_MEMORY_KEY = 'cap-local-opened-board-memory';
/** The key of the id of the puzzle that is on screen. Its value is empty for any other board. */
const SHOWN_PUZZLE_KEY = 'cap-local-shown-puzzle';
const tryKey = (puzzle: string): string => `cap-local-puzzle-${puzzle}`;

export const boardFileText = ({ run, until }: TimedRun): string => runFileText(run, until);

export function parseBoardRun(text: string): Run | null {
  // The whiteboard does not load the built-in systems, so reading a file that names one may throw.
  // Such a file is not a board.
  const read = tryOrNull(() => readRunFile(text));
  const run = read?.ok && read.file.run;
  return run && isBoardRun(run) && resolveScenario(run).ok ? run : null;
}

interface StoredBoard {
  readonly run: Run;
  /** The memory that an earlier release stored beside the run, if any. */
  readonly releasedMemory: unknown;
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
  save(whole: TimedRun, title: string, document: WorkItemHandle | null): void {
    const { store, storage, tabStorage } = this.app;
    if (store.getState().embedded) return;
    const text = boardFileText(whole);
    writeStoredText(tabStorage, document ? '' : text, OPENED_KEY);
    writeStoredText(tabStorage, '', RELEASED_MEMORY_KEY);
    writeStoredText(tabStorage, '', SHOWN_PUZZLE_KEY);
    if (!document) return;
    // The empty `place` replaces the memory that an earlier release may have stored there.
    document.save({ kind: 'board', title, text, place: {} });
    setLastOpenedItem(storage, 'board', document.id());
  }

  /** Saves an attempt at a puzzle in this tab's session storage, so that it survives a reload. */
  saveTry(puzzle: string, whole: TimedRun): void {
    writeStoredText(this.app.tabStorage, boardFileText(whole), tryKey(puzzle));
    writeStoredText(this.app.tabStorage, puzzle, SHOWN_PUZZLE_KEY);
  }

  /** Returns the board or the attempt at a puzzle that this tab showed last. */
  lastShown(): { readonly run: Run; readonly puzzle: PuzzleId | undefined } | null {
    const puzzle = parsePuzzleId(readStoredText(this.app.tabStorage, SHOWN_PUZZLE_KEY));
    const run = puzzle ? this.lastTry(puzzle) : this.last()?.run;
    return run ? { run, puzzle } : null;
  }

  lastTry(puzzle: string): Run | null {
    return parseBoardRun(readStoredText(this.app.tabStorage, tryKey(puzzle)));
  }

  private opened(): StoredBoard | null {
    const { tabStorage } = this.app;
    const run = parseBoardRun(readStoredText(tabStorage, OPENED_KEY));
    const releasedMemory = tryOrNull((): unknown =>
      JSON.parse(readStoredText(tabStorage, RELEASED_MEMORY_KEY)),
    );
    return run && { run, releasedMemory };
  }

  private own(): StoredBoard | null {
    const item = lastOpenedItem(this.app, 'board');
    const run = item && parseBoardRun(item.text);
    return run ? { run, releasedMemory: item.place, item } : null;
  }
}
