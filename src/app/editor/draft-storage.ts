/** Keeps topologies and system files in the user's work. */
import { isSameRunPart } from '../../engine/index.ts';
import type { Run, Scenario } from '../../engine/index.ts';
import { openText, openTextFile } from '../persistence/documents.ts';
import type { OpenResult } from '../persistence/documents.ts';
import type { App } from '../state/app.ts';
import { isPlayground } from '../state/destinations.ts';
import type { TextFile } from '../state/state.ts';
import type { WorkItem, WorkLibrary } from '../state/work.ts';
import { scenarioContent } from '../my-work/scenario-content.ts';
import { draftFromRun, draftText, problemsOf, unfinishedDraft } from './draft.ts';

/** Opens a file, and keeps it if it brings its own topology. */
export async function openAndSave(file: TextFile, work: WorkLibrary): Promise<OpenResult> {
  const opened = await openTextFile(file);
  const draft =
    opened.ok && typeof opened.link.run.scenario !== 'string' && draftFromRun(opened.link.run);
  if (draft) work.add(scenarioContent(draft));
  return opened;
}

/** True if the run was started from this draft, whatever was done to the run since. */
export function isRunOf({ scenario }: Run, draft: Scenario | null): boolean {
  if (typeof scenario === 'string' || scenario.name !== draft?.name || problemsOf(draft).length > 0)
    return false;
  const opened = openText(draftText(draft));
  return opened.ok && isSameRunPart(opened.link.run.scenario, scenario);
}

/** The item that the run on screen was started from or, in the playground, the latest one. */
export function itemForRun({ store, work }: App): WorkItem | undefined {
  const { run } = store.getState();
  const items = work.list().filter(({ kind }) => kind === 'topology' || kind === 'system');
  return isPlayground(run)
    ? items[0]
    : items.find(({ text }) => isRunOf(run, unfinishedDraft(text)));
}
