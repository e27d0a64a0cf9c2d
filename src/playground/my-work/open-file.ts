/**
 * Opens a file of any kind, whether it was dropped on the page or chosen with _Open a file_.
 *
 * A file with a history of operations can be hundreds of megabytes long. Such a file is recognized
 * by its name or its first bytes, and only a worker reads all of it.
 *
 * Any other file is read in full, and is passed to the first reader that accepts it. If no reader
 * accepts the file, the error comes from the reader for its most likely format.
 */
import { createStore } from 'zustand/vanilla';
import { parseRunFileText, readFileText } from '../../app/persistence/documents.ts';
import type { App } from '../../app/state/app.ts';
import { perApp } from '../../app/state/per-app.ts';
import { decodeFileText } from '../../formats/scenario/decode.ts';
import type { OpenWorkError } from '../../ui/kit/feature.ts';
import { findFeatureService } from '../../ui/kit/registry.ts';
import { isBackup, restoreBackup } from './backup.ts';
import type { RestoreResult } from './backup.ts';
import { loadItemOpeners } from './open.ts';

/**
 * What the My work page reports after opening a file: an error, or the item counts of a restored
 * backup. A file that opens on another page has no such outcome.
 */
type FileOutcome = OpenWorkError | 'unknownFile' | RestoreResult;

/**
 * Returns the app's store for the last opened file. The store holds the file's name and its
 * outcome, which the My work page reports.
 */
export const lastFileStoreOf = perApp(() =>
  createStore<{ readonly name: string; readonly outcome: FileOutcome | null }>(() => ({
    name: '',
    outcome: null,
  })),
);

const BEGINNING_BYTES = 4096;
const HISTORY_NAME = /\.(?:jsonl|ndjson|edn|log)$/i;
const HISTORY_TEXT =
  /\binvoke\b|\bjepsen\b|[":](?:process|events|sessions|valid\?|input|clientid)["\s]/i;
const JSON_NAME = /\.json[c5]?$/i;
const SCENARIO_TEXT = /(?:^|[{,])\s*["“']?(?:scenario|sites|scoreboard|readings)["”']?\s*:/m;
/**
 * Matches the names of exported tables, reports, images and traces. The app writes these files for
 * other programs, and does not open them as runs.
 */
const RESULT_NAME = /\.(?:csv|html?|svg|png|pdf|pptx|trace(?: \(\d+\))?\.\w+)$/i;

export async function openFile(app: App, file: File): Promise<void> {
  const lastFile = lastFileStoreOf(app);
  lastFile.setState({ outcome: null });
  // The read fails for a folder, and for a file that was moved after it was chosen.
  const beginning = await file
    .slice(0, BEGINNING_BYTES)
    .arrayBuffer()
    .catch(() => null);
  const outcome = beginning
    ? await openByKind(app, file, await decodeFileText(new Uint8Array(beginning)))
    : 'unreadable';
  if (outcome === null) return;
  lastFile.setState({ name: file.name, outcome });
  if (app.store.getState().page !== 'work') app.actions.openPanel('work');
}

async function openByKind(app: App, file: File, beginning: string): Promise<FileOutcome | null> {
  if (await isBackup(file)) return (await restoreBackup(app, file)) ?? 'unreadable';
  const isResult = RESULT_NAME.test(file.name) || beginning.includes('"traceEvents"');
  if (HISTORY_NAME.test(file.name) && !isResult) return checkHistory(app, file);

  const read = await readFileText(file);
  const text = typeof read === 'string' ? read : '';
  if (parseRunFileText(text).ok) return openRun(app, file);
  const forms = await loadItemOpeners();
  for (const form of forms) {
    const content = form.readFile(text);
    if (content) return form.open(app, app.work.add(content));
  }
  for (const { kinds, openInvalidFile } of forms) {
    const namesKind = new RegExp(`"kind"\\s*:\\s*"(${kinds.join('|')})"`).test(text);
    if (openInvalidFile && namesKind) return openInvalidFile(app, text);
  }
  if (forms.some(({ openOtherFile }) => openOtherFile?.(app, file, text))) return null;

  if (!isResult && SCENARIO_TEXT.test(beginning)) return openRun(app, file);
  if (app.store.getState().page === 'histories') return checkHistory(app, file);
  if (isResult) return 'unknownFile';
  if (HISTORY_TEXT.test(beginning)) return checkHistory(app, file);
  return JSON_NAME.test(file.name) ? openRun(app, file) : 'unknownFile';
}

/**
 * Opens the file as a run or a scenario. If the file has an error, a notice shows the error and its
 * line.
 */
async function openRun({ actions }: App, file: File): Promise<null> {
  actions.openPanel(null);
  await actions.openTextFile(file);
  return null;
}

async function checkHistory(app: App, file: File): Promise<FileOutcome | null> {
  const checkFile = findFeatureService('checkHistoryFile');
  if (!checkFile) return 'unknownFile';
  await checkFile(app, file);
  return null;
}
