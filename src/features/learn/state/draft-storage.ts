/** Keeps a demo in the user's work: the draft of a lesson, with the run that it was written for. */
import { createStore } from 'zustand/vanilla';
import type { StoreApi } from 'zustand/vanilla';
import { isLessonDraft, isSameRunPart } from '../../../engine/index.ts';
import type { LessonDraft, Micros, Run } from '../../../engine/index.ts';
import { openFragment, openText } from '../../../app/persistence/documents.ts';
import type { App } from '../../../app/state/app.ts';
import type { WorkItem } from '../../../app/state/work.ts';
import { orNull } from '../../../app/my-work/library.ts';
import { resumedItem, setResumed } from '../../../app/my-work/resume.ts';

interface Recording {
  readonly run: Run;
  readonly playhead: Micros;
}

interface StoredRecording {
  readonly of: string;
  readonly draft: LessonDraft;
  /** Null for a draft of an earlier release whose run is gone. */
  readonly recording: Recording | null;
}

interface OpenDemo extends Pick<StoredRecording, 'of'> {
  /** As last saved. */
  recording: StoredRecording['recording'];
  readonly store: StoreApi<LessonDraft>;
  readonly save: (recording: Recording, change?: Partial<LessonDraft>) => void;
}

const EMPTY: LessonDraft = { title: '', acts: {}, task: null, closing: '' };

/** Identifies a run across further interventions. */
const keyOf = ({ seed, interventions }: Run): string => `${seed} ${interventions[0]?.at}`;

const isFor = (run: Run, { of, recording }: Pick<StoredRecording, 'of' | 'recording'>): boolean =>
  of === keyOf(run) && (!recording || isSameRunPart(recording.run.scenario, run.scenario));

/** Files, links and the map order an intervention's fields differently. */
const sortedJson = (value: unknown): string =>
  JSON.stringify(value, (_, part: unknown) =>
    typeof part === 'object' && part !== null
      ? Object.fromEntries(Object.entries(part).sort(([a], [b]) => a.localeCompare(b)))
      : part,
  );

/** True if saving this run over the demo would lose none of its steps. */
const continues = (run: Run, { recording }: Pick<StoredRecording, 'recording'>): boolean =>
  (recording?.run.interventions ?? []).every(
    (intervention, at) => sortedJson(intervention) === sortedJson(run.interventions[at]),
  );

export function readDemo(text: string): StoredRecording | null {
  const { of, draft, run, playhead, fragment } =
    orNull(() => JSON.parse(text) as Record<string, unknown>) ?? {};
  if (typeof of !== 'string' || !isLessonDraft(draft)) return null;
  const opened =
    typeof fragment === 'string'
      ? openFragment(fragment)
      : openText(JSON.stringify({ ...(run as object), playhead }));
  return { of, draft, recording: opened.ok && keyOf(opened.link.run) === of ? opened.link : null };
}

const openDemos = new WeakMap<App, OpenDemo>();

export function openDemo(
  app: App,
  { of, draft, recording }: StoredRecording,
  item?: WorkItem,
): OpenDemo {
  const store = createStore(() => draft);
  const document = app.work.open(item);
  const save: OpenDemo['save'] = ({ run, playhead }, change = {}) => {
    demo.recording = { run, playhead };
    store.setState(change);
    const file = { version: 1, kind: 'demo', of, draft: store.getState(), run, playhead };
    document.save({ kind: 'demo', title: file.draft.title, text: JSON.stringify(file) });
    setResumed(app.storage, 'demo', document.id());
  };
  if (item) setResumed(app.storage, 'demo', item.id);
  const demo: OpenDemo = { of, recording, store, save };
  openDemos.set(app, demo);
  return demo;
}

/** The demo that is being written for this run, or a new one. If the run departs from a demo's steps, the new one copies its texts. */
export function demoOf(app: App, recording: Recording): OpenDemo {
  const { run } = recording;
  const current = openDemos.get(app);
  const isCurrent = current !== undefined && isFor(run, current);
  if (isCurrent && continues(run, current)) return current;
  let draft = isCurrent ? current.store.getState() : undefined;
  for (const item of [resumedItem(app, 'demo'), ...app.work.list()]) {
    const demo = item?.kind === 'demo' && readDemo(item.text);
    if (!demo || !isFor(run, demo)) continue;
    if (continues(run, demo)) return openDemo(app, demo, item);
    draft ??= demo.draft;
  }
  return openDemo(app, { of: keyOf(run), draft: draft ?? EMPTY, recording });
}
