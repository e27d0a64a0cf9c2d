import { act, fireEvent, screen, waitFor } from '@testing-library/react';
import { readFileSync } from 'node:fs';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { getHistoryCheck } from '../../../src/tools/histories/history-check.ts';
import { parseProtocolDraft } from '../../../src/tools/code/protocol-draft.ts';
import { runFileText } from '../../../src/formats/scenario/run-file.ts';
import { WORK_KINDS } from '../../../src/app/state/work.ts';
import type { WorkItem } from '../../../src/app/state/work.ts';
import { createSimulation } from '../../../src/engine/internal.ts';
import { getHomeworkController } from '../../../src/course/homework/state.ts';
import { itemFileText } from '../../../src/playground/my-work/export.ts';
import { listenForFileDrops } from '../../../src/playground/my-work/file-drop-listener.ts';
import { en as text } from '../../../src/playground/my-work/text/en.ts';
import { serializeRunHistories } from '../../../src/formats/history/run-histories.ts';
import { SHIVIZ_PARSER } from '../../../src/formats/history/shiviz.ts';
import { historyWorkContent } from '../../../src/whiteboard/history/formats.ts';
import { renderAt } from '../../ui/shell/render-app.tsx';
import type { RenderedApp } from '../../ui/shell/render-app.tsx';
import { runOf } from '../../ui/shell/runs.ts';
import { solutionWorkContent } from '../../../src/course/lesson/saved-solution.ts';
import { TASK_LINK, linkOf, solutionAt } from '../../course/homework/formats/class.ts';
import { oneIn, sample } from '../../tiers.ts';

const released = (path: string): string => readFileSync(`test/released/${path}`, 'utf8');
const BACKUP = released('3ac960a0f/my-work.json');
const ITEMS = [BACKUP, released('00d30214f/my-work.json')].flatMap(
  (file) => (JSON.parse(file) as { items: WorkItem[] }).items,
);
const HISTORY = { ...ITEMS[0]!, ...historyWorkContent('P1: W(x)a') };
const SOLUTION = {
  ...ITEMS[0]!,
  ...solutionWorkContent({
    title: 'Homework',
    task: TASK_LINK.split('#')[1]!,
    link: linkOf(solutionAt(2_000_000)).split('#')[1]!,
  }),
};
const itemOf = (kind: string): WorkItem =>
  [...ITEMS, HISTORY, SOLUTION].find((item) => item.kind === kind)!;
const RUN = runOf({ seed: 77 });
const simulation = createSimulation(RUN);
simulation.runUntil(1_500_000);

/** Throws unless the file called `name` has been opened. */
type Check = (ui: RenderedApp, name: string) => void;

const showsPage =
  (page: string): Check =>
  (ui) =>
    expect(ui.state().page).toBe(page);
const runsScenario =
  (name: string): Check =>
  (ui) =>
    expect([ui.state().page, ui.state().scenario.name]).toEqual([null, name]);
const runsSeed: Check = (ui) => expect([ui.state().page, ui.state().run.seed]).toEqual([null, 77]);
const editsCode: Check = (ui) => expect(ui.state().codeEditor).not.toBeNull();
const checksHistory: Check = (ui, name) => {
  expect(ui.state().page).toBe('histories');
  expect(getHistoryCheck(ui.harness.app).store.getState().file?.name).toBe(name);
};
const isForOtherPrograms: Check = (_, name) =>
  expect(screen.getByRole('alert').textContent).toBe(text.unknownFile({ name }));

const CHECK_BY_KIND: Record<string, Check> = {
  topology: runsScenario('pune'),
  system: runsScenario('bank'),
  decision: showsPage('decide'),
  targets: (ui) => expect(ui.state().panel).toBe('alerts'),
  demo: (ui) => {
    expect(ui.state().page).toBeNull();
    expect(ui.harness.app.work.list().map(({ kind }) => kind)).toContain('demo');
  },
  task: showsPage('homework'),
  solution: (ui) => expect(ui.state().run.interventions).toEqual(solutionAt(2_000_000)),
  protocol: editsCode,
  board: showsPage('whiteboard'),
  history: showsPage('typed-history'),
  run: (ui) => expect(ui.state().run.interventions).not.toEqual([]),
};

const FILES: [name: string, content: string, check: Check][] = [
  // A damaged item is exported as it is stored, so that it can be repaired by hand.
  ...WORK_KINDS.filter((kind) => kind !== 'damaged').map((kind): (typeof FILES)[number] => [
    `${kind}.json`,
    itemFileText(itemOf(kind)),
    CHECK_BY_KIND[kind]!,
  ]),
  [
    'cap-local-work.json',
    BACKUP,
    () => screen.getByText('Added 8 items. Added your progress in Learn.'),
  ],
  ['mumbai-at-2s.json', runFileText(RUN, 2_000_000), runsSeed],
  ['renamed.txt', `\uFEFF${JSON.stringify(RUN, null, 2).replaceAll('\n', '\r\n')}`, runsSeed],
  ['always-answer.js', parseProtocolDraft(itemOf('protocol').text)!.source, editsCode],
  ['raft-election.js', 'function onStart(node) {}', editsCode],
  [
    'lesson.json',
    readFileSync('src/docs/example-lesson.json', 'utf8'),
    (ui) => expect(ui.state().guided?.script.kind).toBe('lesson'),
  ],
  ['history.jsonl', serializeRunHistories(simulation, 'jsonl'), checksHistory],
  ['history.json', serializeRunHistories(simulation, 'jsonl'), checksHistory],
  ['history.edn', serializeRunHistories(simulation, 'edn'), checksHistory],
  [
    'grades.csv',
    released('1b45c7b0a/task-class.csv'),
    (ui) =>
      expect(getHomeworkController(ui.harness.app).store.getState().grading.status).toBe('waiting'),
  ],
  ['mumbai-at-2s.csv', 'Measure,Value\r\nRequests,12', isForOtherPrograms],
  ['report.html', '<!doctype html><title>Report</title>', isForOtherPrograms],
  ['out.json', '{"traceEvents":[{"name":"process_name"}]}', isForOtherPrograms],
  ['mumbai-seed-1.trace.log', `${SHIVIZ_PARSER}\n\n`, isForOtherPrograms],
];

function drop(ui: RenderedApp, file: File): void {
  const listen = vi.spyOn(window, 'addEventListener');
  listenForFileDrops(ui.harness.app);
  const listeners = [...listen.mock.calls];
  listen.mockRestore();
  onTestFinished(() => listeners.forEach(([type, take]) => removeEventListener(type, take)));
  fireEvent.drop(document.body, { dataTransfer: { types: ['Files'], files: [file] } });
}

async function choose(ui: RenderedApp, file: File): Promise<void> {
  act(() => ui.actions.openPanel('work'));
  fireEvent.change(await screen.findByLabelText('Open a file'), { target: { files: [file] } });
}

describe.each<[string, (ui: RenderedApp, file: File) => Promise<void> | void]>([
  ['a drop', drop],
  ['Open a file', choose],
])('%s', (_, open) => {
  // Both ways lead to the same code, so CI drops every file, and chooses only every fourth.
  it.each(sample(FILES, oneIn(open === drop ? 1 : 4)))(
    'takes %s to its own reader',
    async (name, content, check) => {
      const ui = await renderAt('?tools');
      getHistoryCheck(ui.harness.app, () => ({ ask: () => undefined, close: () => undefined }));
      await open(ui, new File([content], name));
      await waitFor(() => {
        act(() => ui.harness.frame());
        check(ui, name);
      });
    },
  );
});
