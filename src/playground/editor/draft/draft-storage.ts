/**
 * Finds the draft that a run was started from, among the items saved in the user's "My work" list.
 */
import { draftText, draftProblems, parseDraft } from '../../../app/my-work/draft.ts';
import { parseRunFileText } from '../../../app/persistence/documents.ts';
import type { App } from '../../../app/state/app.ts';
import { isPlayground } from '../../../app/state/destinations.ts';
import type { WorkItem } from '../../../app/state/work.ts';
import { isSameRunPart } from '../../../engine/internal.ts';
import type { Run, Scenario } from '../../../engine/internal.ts';

/** Returns true if the run was started from this draft, regardless of later changes to the run. */
export function isRunOfDraft({ scenario }: Run, draft: Scenario | null): boolean {
  if (
    typeof scenario === 'string' ||
    scenario.name !== draft?.name ||
    draftProblems(draft).length > 0
  )
    return false;
  const opened = parseRunFileText(draftText(draft));
  return opened.ok && isSameRunPart(opened.link.run.scenario, scenario);
}

/**
 * Returns the saved draft from which the run on screen was started. For a playground run, returns
 * the latest draft.
 */
export function draftItemForRun({ store, work }: App): WorkItem | undefined {
  const { run } = store.getState();
  const items = work.list().filter(({ kind }) => kind === 'topology' || kind === 'system');
  return isPlayground(run)
    ? items[0]
    : items.find(({ text }) => isRunOfDraft(run, parseDraft(text)));
}
