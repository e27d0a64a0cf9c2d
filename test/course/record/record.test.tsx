import { act, fireEvent, screen, waitFor } from '@testing-library/react';
import { migrateLesson } from '../../../src/engine/migrations/index.ts';
import { expect, it } from 'vitest';
import { parseLesson, evaluateLessonSteps } from '../../../src/course/model.ts';
import { scenesOf } from '../../../src/formats/lesson/scenes.ts';
import type { Lesson } from '../../../src/formats/lesson/types.ts';
import { isPlayingRecording } from '../../../src/app/player/guided.ts';
import { parseDemoFile } from '../../../src/course/record/demo-file.ts';
import { recorderOf } from '../../../src/course/record/recorder.ts';
import { EMPTY_STEP, mergeSteps, stepOfInterventions } from '../../../src/course/record/steps.ts';
import { demoWorkItemOpener } from '../../../src/course/record/work-form.ts';
import { decodeLink } from '../../../src/formats/link/link.ts';
import releasedLesson from '../../released/edbeb77c/lesson.json' with { type: 'json' };
import storage from '../../released/edbeb77c/storage.json' with { type: 'json' };
import { ISLAND } from '../../ui/shell/runs.ts';
import { change, click, find, get } from '../../ui/shell/user.ts';
import { renderLessonApp } from '../learn/render-lesson.ts';

const CUT = 'Cut off: South Mumbai';
const write = (label: string, value: string) => change(screen.getByLabelText(label), value);
const names = () =>
  [...document.querySelectorAll('.record-name > span')].slice(1).map((one) => one.textContent);

async function startRecording() {
  const rendered = await renderLessonApp();
  const { ui, app, settle } = rendered;
  await ui.openPanel('teach');
  fireEvent.click(await find.button('Start recording'));
  await settle();
  await find.button(CUT);
  const perform = (action: () => void): void => {
    act(action);
    ui.settle();
    act(() => app.player.finish());
    ui.until(({ guided }) => guided?.phase === 'done');
  };
  const press = (name: string | RegExp) => perform(() => click(name));
  const kinds = () => ui.state().run.interventions.map(({ kind }) => kind);
  return { ...rendered, perform, press, kinds, recorder: recorderOf(app) };
}

async function sharedLesson(): Promise<Lesson> {
  click('Share demo');
  const { value } = await screen.findByRole<HTMLInputElement>('textbox', { name: 'Link' });
  const link = decodeLink(value.split('#')[1]!);
  const lesson = parseLesson(link.ok && link.value.lesson?.source);
  if (!lesson.ok) throw new Error(lesson.problem.path);
  return lesson.value;
}

it('each step of the link ends in the very run that its author saw', async () => {
  const { ui, perform } = await startRecording();
  const { actions } = ui;
  const hashes = [
    () => click(CUT),
    () => click(/^Both pay/),
    () => actions.setMode('ap'),
    () => actions.intervene({ kind: 'pause', host: 'bkc' }),
    actions.repairAll,
    () => actions.setMode('tunable'),
  ].map((action) => {
    perform(action);
    ui.settle();
    return ui.state().summary.traceHash;
  });
  expect(names().slice(2, 4)).toEqual(['Replay under AP', 'BKC’s pause']);
  // Choosing Tunable and then W is one step.
  const lowerW = await find.button('Lower W');
  perform(() => fireEvent.click(lowerW));
  ui.settle();
  expect(ui.state().summary.traceHash).not.toBe(hashes.pop());
  const results = [...evaluateLessonSteps(await sharedLesson())];
  expect(results.slice(1).map(({ hash }) => hash)).toEqual([
    ...hashes,
    ui.state().summary.traceHash,
  ]);
});

it('steps are reordered, inserted, joined and deleted with their captions, and Undo takes each back', async () => {
  const { ui, app, perform, press, kinds } = await startRecording();
  press(CUT);
  perform(() => ui.actions.pay('asha', 100));
  write('Caption of step 3', 'Refused.');
  press('Move earlier');
  expect(kinds()).toEqual(['invoke']);
  expect(screen.getByLabelText('Caption of step 2')).toHaveValue('Refused.');
  expect(screen.getByText(/Check their captions/)).toBeVisible();
  perform(() => ui.actions.read('ravi'));
  const { run } = ui.state();
  press('Join with step 2');
  expect(ui.state().run).toEqual(run);
  press('Delete the step');
  expect(names()).toEqual([CUT]);
  press('Undo');
  perform(ui.actions.undo);
  expect(names()).toEqual(['Asha: pay ₹100', 'Ravi: check', CUT]);
  perform(ui.actions.redo);
  expect(names()).toEqual(['Asha: pay ₹100 · Ravi: check', CUT]);
  expect(app.work.list().map(({ text }) => parseDemoFile(text)?.steps.length)).toEqual([3]);
});

it('joining two steps keeps the pause between them', () => {
  const first = stepOfInterventions([{ kind: 'cut', at: 1, fibres: ISLAND }]);
  const second = { ...stepOfInterventions([{ kind: 'heal', at: 1, fibres: ISLAND }]), delay: 500 };
  const times = mergeSteps(first, second)?.interventions.map(({ after }) => after);
  expect(times).toEqual([0, first.duration + 500]);
});

it('an early action waits for the result of the step before it, unless the author paused', async () => {
  const { ui, recorder, perform } = await startRecording();
  click(CUT);
  ui.settle();
  act(() => ui.actions.pay('asha', 100));
  ui.settle();
  act(() => ui.actions.play(false));
  ui.settle();
  const { playhead } = ui.state();
  perform(ui.actions.repairAll);
  const [, cut, payment] = recorder.store.getState()!.demo.steps;
  expect(cut!.duration).toBe(4_000_000);
  expect(payment!.duration).toBeLessThan(1_200_000);
  expect(ui.state().run.interventions.at(-1)).toMatchObject({ kind: 'heal', at: playhead + 1 });
});

it('cables tapped in quick succession are one step', async () => {
  const { ui } = await startRecording();
  for (const fibre of ISLAND) {
    act(() => ui.actions.cut([fibre]));
    ui.settle();
  }
  expect(names()).toEqual([CUT]);
});

it('there is no link until the question is whole, and then it holds the last keystroke', async () => {
  const { ui, press } = await startRecording();
  const expectRefusal = async (problem: string) => {
    act(() => ui.actions.openPanel('share'));
    expect(await screen.findByRole('alert')).toHaveTextContent(problem);
    expect(screen.queryByDisplayValue(/#/)).toBeNull();
    click('Back to the steps');
  };
  await expectRefusal('no steps yet');
  press(CUT);
  click('Ask a question first');
  await expectRefusal('Step 2: Write the question');
  write('Question', '<b>Who</b> answers? {x}');
  click('Add an option');
  await expectRefusal('is empty');
  for (const [index, label] of ['Nobody', 'South', 'North'].entries())
    write(`Option ${index + 1}`, label);
  await expectRefusal('Mark the correct option');
  fireEvent.click(screen.getByLabelText('Option 3: Correct'));
  click('Remove option 1');
  write('Option 2', 'उत्तर');
  const { steps, text } = await sharedLesson();
  const { question, options, answer } = steps[1]!.bet!;
  expect([question!, options[answer!]!.label!].map((key) => text!.en![key])).toEqual([
    '<b>Who</b> answers? {x}',
    'उत्तर',
  ]);
});

it('a preview returns to the recorder, and a second recording leaves the first as it was', async () => {
  const { ui, app, lessons, settle, perform, press, kinds } = await startRecording();
  perform(() => ui.actions.setMode('ap'));
  press(CUT);
  expect(names()).toEqual([CUT]);
  click('Preview');
  await settle();
  expect(ui.state()).toMatchObject({ mode: 'ap', run: { interventions: [] } });
  perform(() => lessons.leave());
  expect(kinds()).toEqual(['cut']);
  fireEvent.click(await find.button('Save and close'));
  fireEvent.click(await find.button('Start recording'));
  await settle();
  write('Title', 'Tuesday');
  const saved = app.work
    .list()
    .map(({ title, text }) => [title, parseDemoFile(text)?.steps.length]);
  expect(Object.fromEntries(saved)).toEqual({ '': 2, Tuesday: 1 });
});

it('a step beyond the limit is kept, and the author is told to shorten the demo', async () => {
  const { recorder, perform, press } = await startRecording();
  perform(() => Array.from({ length: 24 }).forEach(() => recorder.insert(EMPTY_STEP)));
  expect(screen.getByText(/24 steps at most/)).toBeVisible();
  press('Delete the step');
  expect((await sharedLesson()).steps).toHaveLength(24);
});

it('a released draft opens with its texts, question, reply and task, and makes the runs of the released lesson', async () => {
  const { ui, app, settle } = await renderLessonApp();
  const { of, draft } = JSON.parse(storage['cap-local-lesson']);
  draft.acts['6500002'].bet.replies['ravi.says,is,failed'] = 'He has three of five.';
  const { fragment } = JSON.parse(storage['cap-local']);
  const open = (file: object) =>
    demoWorkItemOpener.open(app, app.work.add(demoWorkItemOpener.readFile(JSON.stringify(file))!));
  expect(open({ of, draft })).toBe('noRun');
  expect(open({ of, draft, fragment })).toBeNull();
  await waitFor(async () => {
    await settle();
    expect(isPlayingRecording(ui.state())).toBe(true);
    get.button('Share demo');
  });
  const lesson = await sharedLesson();
  const old = migrateLesson(releasedLesson) as unknown as Lesson;
  const runsOf = (one: Lesson) => scenesOf(one).map(({ run, from }) => ({ run, from }));
  expect(runsOf(lesson).slice(1)).toEqual(runsOf(old));
  const words = lesson.text!.en!;
  expect(Object.values(words)).toEqual(expect.arrayContaining(Object.values(old.text!.en!)));
  const { options, answer } = lesson.steps[2]!.bet!;
  expect(words[options[answer!]!.label!]).toBe('Paid');
  expect(words[options[1]!.feedback!]).toBe('He has three of five.');
  expect(lesson.steps[3]).toEqual(old.steps[2]);
});
