import type { WorkMessages } from './text/en.ts';
import { draftText, problemsOf, unfinishedDraft } from '../../app/my-work/draft.ts';
import type { WorkItem } from '../../app/state/work.ts';
import { saveFile } from '../../kit/save-file.ts';

export function nameOf(text: WorkMessages, item: WorkItem): string {
  const name = item.name || item.title.trim() || text.kinds[item.kind];
  return item.isCopy ? text.copy({ name }) : name;
}

/** A draft with errors is written as it is stored, so that nothing is left out. */
function fileText({ kind, text }: WorkItem): string {
  const draft = (kind === 'topology' || kind === 'system') && unfinishedDraft(text);
  return draft && problemsOf(draft).length === 0 ? draftText(draft) : text;
}

export function exportItem(text: WorkMessages, item: WorkItem): void {
  const name =
    nameOf(text, item)
      .match(/[\p{L}\p{M}\p{N}]+/gu)
      ?.join('-') ?? item.kind;
  saveFile(`${name.slice(0, 60)}.json`, new Blob([fileText(item)], { type: 'application/json' }));
}
