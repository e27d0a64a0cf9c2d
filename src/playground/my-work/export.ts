import { draftText, draftProblems, parseDraft } from '../../app/my-work/draft.ts';
import { parseRunFileText } from '../../app/persistence/documents.ts';
import { runFileText } from '../../formats/scenario/run-file.ts';
import { decodeStoredRun, storedRunOfItem } from '../../app/saved-runs/stored-run.ts';
import type { WorkItem } from '../../app/state/work.ts';
import { saveFile } from '../../ui/kit/save-file.ts';
import { serializeWorkItems } from './backup.ts';

/**
 * Serializes a saved run. Prefers the run file format, because the command line can read it too. If
 * that format cannot hold everything in the item, returns a backup that contains just this item.
 */
function runText(item: WorkItem): string {
  const link = decodeStoredRun(storedRunOfItem(item));
  const isOneRun =
    link &&
    !link.isCutShort &&
    link.title === null &&
    !link.savedTunableSettings?.length &&
    link.branches.length + link.comparedRuns.length === 0;
  const file = isOneRun && runFileText(link.run, link.playhead);
  return file && parseRunFileText(file).ok ? file : serializeWorkItems([item]);
}

/**
 * Returns the contents of the file to which an item is exported. A draft with errors, or a damaged
 * item, is written exactly as it is stored, so that nothing is lost.
 */
export function itemFileText(item: WorkItem): string {
  const { kind, text } = item;
  if (kind === 'run') return runText(item);
  const draft = (kind === 'topology' || kind === 'system') && parseDraft(text);
  return draft && draftProblems(draft).length === 0 ? draftText(draft) : text;
}

export function exportItem(name: string, item: WorkItem): void {
  const words = name.match(/[\p{L}\p{M}\p{N}]+/gu)?.join('-') ?? item.kind;
  saveFile(
    `${words.slice(0, 60)}.json`,
    new Blob([itemFileText(item)], { type: 'application/json' }),
  );
}
