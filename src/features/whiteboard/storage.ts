/** Keeps the user's board in My work, as a run file. A board that was only opened, as from a link, stays in this tab. */
import { resumedItem, setResumed } from '../../app/my-work/resume.ts';
import { openText, runFileText } from '../../app/persistence/documents.ts';
import { readRunText, writeRunText } from '../../app/persistence/saved.ts';
import type { App } from '../../app/state/app.ts';
import type { WorkDocument, WorkItem } from '../../app/state/work.ts';
import { isBoardRun, isSameRun } from '../../engine/internal.ts';
import type { Run, TimedRun } from '../../engine/internal.ts';

const OPENED_KEY = 'cap-local-opened-board';
const tryKey = (puzzle: string): string => `cap-local-puzzle-${puzzle}`;

export const boardFileText = ({ run, until }: TimedRun): string => runFileText(run, until);

export function boardRunIn(text: string): Run | null {
  const opened = text !== '' && openText(text);
  return opened && opened.ok && isBoardRun(opened.link.run) ? opened.link.run : null;
}

export class BoardStorage {
  private readonly app: App;

  constructor(app: App) {
    this.app = app;
  }

  /** The board that this tab showed last, or else the user's own. `item` is set for their own. */
  last(): { readonly run: Run; readonly item?: WorkItem } | null {
    if (this.app.store.getState().embedded) return null;
    const opened = boardRunIn(readRunText(this.app.tabStorage, OPENED_KEY));
    return opened ? { run: opened } : this.own();
  }

  /** The user's own item, if it holds this very run. */
  itemWith(run: Run): WorkItem | undefined {
    const own = this.own();
    return own && isSameRun(own.run, run) ? own.item : undefined;
  }

  /** Without a document, the board is not the user's own. */
  save(whole: TimedRun, document: WorkDocument | null): void {
    const { store, storage, tabStorage } = this.app;
    if (store.getState().embedded) return;
    const text = boardFileText(whole);
    writeRunText(tabStorage, document ? '' : text, OPENED_KEY);
    if (!document) return;
    document.save({ kind: 'board', title: '', text });
    setResumed(storage, 'board', document.id());
  }

  /** A try at a puzzle stays in this tab, so that it outlasts a reload. */
  saveTry(puzzle: string, whole: TimedRun): void {
    writeRunText(this.app.tabStorage, boardFileText(whole), tryKey(puzzle));
  }

  lastTry(puzzle: string): Run | null {
    return boardRunIn(readRunText(this.app.tabStorage, tryKey(puzzle)));
  }

  private own() {
    const item = resumedItem(this.app, 'board');
    const run = item && boardRunIn(item.text);
    return run ? { run, item } : null;
  }
}
