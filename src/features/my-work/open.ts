/** Takes each kind of work to the form that edits it. */
import { ENGINE_REVISION } from '../../engine/index.ts';
import { smallDraft, unfinishedDraft } from '../../app/editor/draft.ts';
import { editItem, editorOf } from '../editor/state/editing.ts';
import { decisionStorageOf, readDecisionContent } from '../decide/state/decision-storage.ts';
import { operateOf } from '../operate/state.ts';
import { openDemo, readDemo } from '../learn/state/draft-storage.ts';
import { openText, textOfFile } from '../../app/persistence/documents.ts';
import type { App } from '../../app/state/app.ts';
import type { PanelId } from '../../app/state/panels.ts';
import type { WorkContent, WorkItem, WorkKind } from '../../app/state/work.ts';
import { scenarioContent } from '../../app/my-work/scenario-content.ts';
import { readTargets } from '../../app/my-work/targets.ts';
import { draft as decisionDraft } from '../decide/jobs.ts';

export type OpenProblem = 'unreadable' | 'noRun';
type FormKind = Exclude<WorkKind, 'demo'>;

const FORMS: Readonly<Record<FormKind, PanelId>> = {
  topology: 'editor',
  system: 'editor',
  decision: 'decide',
  targets: 'alerts',
};

function fillForm(app: App, kind: FormKind, item?: WorkItem): boolean {
  if (kind === 'decision') return decisionStorageOf(app, decisionDraft).open(item);
  if (kind === 'targets') return operateOf(app).openTargets(item);
  if (item) return editItem(app, item);
  editorOf(app).replace(smallDraft());
  return true;
}

export function openNew(app: App, kind: FormKind): void {
  fillForm(app, kind);
  app.actions.openPanel(FORMS[kind]);
}

function resumeDemo(app: App, item: WorkItem): OpenProblem | null {
  const demo = readDemo(item.text);
  if (!demo) return 'unreadable';
  if (!demo.recording) return 'noRun';
  const { run, playhead } = demo.recording;
  const { actions } = app;
  openDemo(app, demo, item);
  actions.openFile(JSON.stringify({ ...run, engineRevision: ENGINE_REVISION, playhead }));
  actions.play(false);
  // The form takes the run as it is on screen, so it waits for the replay.
  actions.afterActions(() => actions.openPanel('maker'));
  return null;
}

export function openItem(app: App, item: WorkItem): OpenProblem | null {
  if (item.kind === 'demo') return resumeDemo(app, item);
  if (!fillForm(app, item.kind, item)) return 'unreadable';
  app.actions.openPanel(FORMS[item.kind]);
  return null;
}

function contentOf(text: string): WorkContent | null {
  const demo = readDemo(text);
  if (demo) return { kind: 'demo', title: demo.draft.title, text };
  if (readTargets(text)) return { kind: 'targets', title: '', text };
  const unfinished = unfinishedDraft(text);
  return unfinished ? scenarioContent(unfinished) : readDecisionContent(text);
}

/** A file that can run is run. Any other exported work joins the list and opens in its form. */
export async function openFile(app: App, file: File): Promise<OpenProblem | null> {
  const text = await textOfFile(file);
  if (typeof text === 'string' && !openText(text).ok) {
    const content = contentOf(text);
    if (content) return openItem(app, app.work.add(content));
    if (/"kind"\s*:\s*"(targets|demo)"/.test(text)) return 'unreadable';
    if (/"kind"\s*:\s*"decision"/.test(text)) {
      // Decide names the faulty field and its line.
      openNew(app, 'decision');
      decisionDraft.read(text);
      return null;
    }
  }
  app.actions.openPanel(null);
  await app.actions.openTextFile(file);
  return null;
}

/** Opens a link to a decision or to a run, whichever site it points at. */
export function openPastedLink(app: App, link: string): void {
  const decision = new URLSearchParams(/\?[^#]*/.exec(link)?.[0]).get('decide');
  if (decision) {
    decisionStorageOf(app, decisionDraft);
    decisionDraft.readLink(decision);
    app.actions.openPanel(FORMS.decision);
  } else {
    app.actions.openPanel(null);
    app.actions.openLink(link.replace(/^[^#]*#/, ''));
  }
}
