import { act, cleanup, fireEvent, screen, within } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import { LESSONS } from '../../../../src/course/content/lessons/index.ts';
import { LINK_LANGUAGES, encodeLink } from '../../../../src/formats/link/link.ts';
import { lessonStepFragment } from '../../../../src/course/lesson/links.ts';
import { isControlRevealed } from '../../../../src/app/player/guided.ts';
import { builtInLesson, stepsOfTalk } from '../../../../src/course/lesson/talks.ts';
import { INTERVIEW_DEMOS } from '../../../../src/course/learn/interview-page.tsx';
import { loadLessonText } from '../../../../src/course/lesson/views/text/load.ts';

import { EXAMPLE, lessonOf } from '../../model/lesson/example.ts';
import solutions from '../../content/lessons/solutions.json' with { type: 'json' };
import { lessonMainButton, renderLessonApp } from '../render-lesson.ts';
import { ISLAND, ms, pay, runOf } from '../../../ui/shell/runs.ts';
import { click, find, get } from '../../../ui/shell/user.ts';
import { sample } from '../../../tiers.ts';

const said = () => document.querySelector('.story-step > div')?.textContent;
const press = (key: string) => fireEvent.keyDown(document.activeElement!, { key });

const pending = builtInLesson('pending')!;

describe('stepping through a lesson and choosing every answer option', () => {
  const cases = LESSONS.flatMap((lesson, index) =>
    sample(
      LINK_LANGUAGES.map((language) => ({ lesson, language, id: lesson.id })),
      (_, which) => which === index % 3 && ['pending', 'beat', 'down'].includes(lesson.id),
    ),
  );

  it.each(cases)(
    'every step shows its text with all placeholders filled in (lesson $id, language $language)',
    async ({ lesson, language }) => {
      const { ui, now, settle, skip, start, text } = await renderLessonApp({ language });
      const words = (text.lessons as Record<string, Record<string, string>>)[lesson.id]!;
      await start(lesson);
      const heard = new Set<string>();
      const hear = () => {
        heard.add(now().lesson!.steps[now().stepIndex]!.caption!);
        expect(said()).not.toMatch(/[{}…]/);
        expect(said()).not.toContain(text.lesson.otherwise);
      };
      while (now().lesson === lesson && ui.state().panel === null) {
        const { stepIndex, phase } = now();
        const { bet, caption } = lesson.steps[stepIndex]!;
        expect(said()).toContain(words[caption!]!.split('{')[0]);
        hear();
        for (const [index, option] of (bet?.options ?? []).entries()) {
          if (index > 0) await start(lesson, stepIndex);
          const group = get.group(words[bet!.question!]!);
          click(`${index + 1} ${words[option.label!]}`, group);
          fireEvent.click(lessonMainButton());
          skip();
          const [right] = now().stepResults[stepIndex]!.right;
          expect(said()).toContain(words[bet!.question!]);
          expect(said()).toContain(
            `${ui.words.stage.runResult}: ${words[bet!.options[right!]!.label!]}`,
          );
          expect(said()).toContain(
            index === right ? ui.words.stage.right : words[option.feedback!],
          );
          if (index === right) expect(said()).toContain(words[option.explanation!]);
          hear();
        }
        if (!bet && phase === 'waiting') fireEvent.click(lessonMainButton());
        skip();
        // A task's answer comes first.
        while (now().stepIndex === stepIndex && lessonMainButton().matches('.quiet')) {
          fireEvent.click(lessonMainButton());
          await settle();
          await settle();
          hear();
        }
        if (now().stepIndex === stepIndex) fireEvent.click(lessonMainButton());
        await settle();
      }
      expect([...heard]).toEqual(lesson.steps.map(({ caption }) => caption));
    },
  );
});

describe('a lesson’s prediction question', () => {
  it('can be answered by keyboard, then shows the actual outcome and how many random seeds give that outcome', async () => {
    const { ui, now, settle, start } = await renderLessonApp({ seeds: true });
    await start(pending, 2);
    press(' ');
    ui.settle();
    expect(ui.state().playhead).toBe(ms(1000));
    expect(lessonMainButton()).toHaveTextContent('Just show me');
    press('1');
    expect(get.button('1 ₹600, as before')).toHaveAttribute('aria-pressed', 'true');
    expect(screen.getByText(/^To go on, press Enter again/)).toHaveAttribute('data-announced');
    expect(ui.state().run.interventions).toHaveLength(3);
    press('Enter');
    ui.until(() => now().phase === 'done');
    await settle();
    expect(ui.state()).toMatchObject({ playhead: ms(2500), playing: false });
    expect(said()).toMatch(
      /You said: ₹600, as before.*The run says: ₹400.*polite No.*Ravi sees: ₹400.*same in 20 of 20/,
    );
  });

  it('the user cannot cut network links during a scripted step of the lesson', async () => {
    const { ui, app, start, text } = await renderLessonApp();
    await start(pending);
    act(() => app.actions.cut(['airoli']));
    expect(ui.state().notice).toEqual({ key: 'told', parameters: { story: text.lesson.led } });
    act(() => app.actions.restart());
    ui.settle();
    expect(ui.state().run.interventions).toHaveLength(3);
    click('Leave lesson');
    await find.button('What if?');
    expect(ui.state()).toMatchObject({ guided: null });
  });
});

describe('a lesson exercise', () => {
  it('is solved once the user’s partitions meet its goal, and becomes unsolved after undo', async () => {
    const { settle, start } = await renderLessonApp();
    await start(builtInLesson('refuse')!, 4);
    const line = () => screen.getByText(/goal:/).closest('li')!.textContent;
    expect(line()).toBe('Not met: Replicas on the largest side: 5 (goal: at most 2)');
    for (const side of ['South Mumbai', 'Navi Mumbai']) {
      click(`Cut off: ${side}`);
      await settle();
    }
    expect(line()).toBe('Met: Replicas on the largest side: 2 (goal: at most 2)');
    expect(screen.getByText('Solved.')).toBeVisible();
    click('Undo');
    await settle();
    await settle();
    expect(line()).toMatch(/^Not met: .*: 3/);
    expect(screen.queryByText('Solved.')).toBeNull();
  });

  it('is not solved by a share link whose run uses a different seed from the exercise', async () => {
    const { app, now, settle, text } = await renderLessonApp({
      fragment: solutions['pending twice'],
    });
    expect(screen.getByText('Solved.')).toBeVisible();
    const { run, playhead } = now().solution!;
    const forged = { run: { ...run, seed: 8 }, playhead };
    act(() => app.actions.openLink(lessonStepFragment({ lesson: pending, stepIndex: 3 }, forged)));
    await settle();
    await settle();
    expect(screen.getByText(text.task.notFree)).toBeVisible();
    expect(screen.queryByText('Solved.')).toBeNull();
  });

  it('does not count as solved if its goal is met while a request is still pending', async () => {
    const run = runOf({
      mode: 'cp',
      interventions: [pay(ms(1100), 'asha', 200), pay(ms(1500), 'asha', 200)],
    });
    const fragment = lessonStepFragment(
      { lesson: pending, stepIndex: 3 },
      { run, playhead: ms(1570) },
    );
    const { now } = await renderLessonApp({ fragment });
    expect(now().latestJudgement).toMatchObject({
      readings: { 'asha.debited': 400, 'asha.confirmed': 200 },
      conduct: { foul: null },
    });
    expect(screen.queryByText('Solved.')).toBeNull();
  });

  it.each([
    [15, /^Too early/],
    [40, /^₹200 was taken, and she sees Pending/],
    [200, /^She was told Paid/],
  ])(
    'explains a payment’s outcome when a partition begins %i ms after the payment is sent',
    async (after, note) => {
      const cut = { kind: 'cut' as const, at: ms(1100 + after), fibres: ISLAND };
      const run = runOf({ mode: 'cp', interventions: [pay(ms(1100), 'asha', 200), cut] });
      await renderLessonApp({
        fragment: lessonStepFragment(
          { lesson: pending, stepIndex: 3 },
          { run, playhead: ms(2500) },
        ),
      });
      expect(said()).toMatch(note);
    },
  );

  it('starts by playing its scripted setup when opened from a share link', async () => {
    const { now } = await renderLessonApp({
      fragment: lessonStepFragment({ lesson: builtInLesson('down')!, stepIndex: 6 }),
    });
    expect(now().phase).toBe('playing');
  });

  it('if no choice of R and W meets the goal, the learner completes the exercise by trying them all', async () => {
    const { ui, settle, start } = await renderLessonApp();
    await start(builtInLesson('quorum')!, 5);
    expect(lessonMainButton()).toHaveTextContent('Just show me');
    click('Try all 25');
    const panel = await find.dialog('All settings');
    await settle();
    expect(panel).toHaveTextContent('25 settings tried, none reaches the goal.');
    click(/^W\s4 R\s1/, panel);
    await settle();
    expect(ui.state().run.settings.map(({ value }) => value)).toEqual([4, 1]);
    expect(lessonMainButton()).toHaveTextContent('Next');
  });

  it('in the lesson on trying to beat CAP, every choice of replies during a partition loses consistency or availability', async () => {
    const { start } = await renderLessonApp();
    await start(builtInLesson('beat')!, 4);
    const answer = (who: string, name: string) => click(name, get.group(who));
    const lost = ['Paid', 'Refuses'].flatMap((first) =>
      ['₹500', '₹100', 'Refuses'].map((second) => {
        answer('Mumbai tells Asha', first);
        answer('Delhi tells Ravi', second);
        const worlds = [...document.querySelectorAll('.lesson-worlds button')];
        return worlds
          .map(
            ({ textContent }) =>
              textContent.match(/[CA](?=(?:onsistency|vailability) is lost)/g)?.join('') ?? '-',
          )
          .join(' ');
      }),
    );
    expect(lost).toEqual(['C -', '- C', 'A A', 'A -', 'CA C', 'A A']);
    expect(screen.getByText('Each loses C or A in at least one world.')).toBeVisible();
  });

  it('in the “beat CAP” exercise, a read that reflects a payment is a violation only if nobody made the payment', async () => {
    const { ui, app, start } = await renderLessonApp();
    await start(builtInLesson('beat')!, 4);
    click('Paid');
    click('₹100');
    const outcome = () => {
      ui.settleAfter(({ playhead, guided }) => playhead === guided?.stopAt);
      const { operations, verdict } = ui.state().summary;
      return [verdict, ...operations.map(({ data, seen }) => data ?? seen?.data)];
    };
    expect(get.button(/If Asha does not/)).toHaveAttribute('aria-pressed', 'true');
    expect(outcome()).toEqual(['violated', 100]);
    click(/If Asha pays/);
    expect(outcome()).toEqual(['ok', 100, 100]);
    act(() => app.save());
    const { fragment } = ui.harness.address;
    cleanup();
    await renderLessonApp({ fragment });
    for (const name of ['Paid', '₹100', /If Asha pays/])
      expect(get.button(name)).toHaveAttribute('aria-pressed', 'true');
  });
});

describe('a share link to a lesson step', () => {
  it('is saved in the address bar, so that a reload returns to the same step', async () => {
    const first = await renderLessonApp();
    await first.start(pending, 2, 20);
    act(() => first.app.save());
    const { fragment } = first.ui.harness.address;
    cleanup();
    const { now } = await renderLessonApp({ fragment });
    expect(now()).toMatchObject({
      lesson: pending,
      stepIndex: 2,
      talkMinutes: 20,
      phase: 'waiting',
    });
  });

  it.each([
    [
      EXAMPLE.replace(/"is", 400\]\],\s+"feedback"/, '"is", 1]], "feedback"'),
      /Step 3: exactly one .* 0\. .*Ravi sees: ₹400/,
    ],
    [
      EXAMPLE.replace(/"is", 600\]\],\s+"feedback"/, '">=", 1]], "feedback"'),
      /Right in this run: 2/,
    ],
  ])(
    'shows an error if a multiple-choice question in the lesson has no correct option, or more than one',
    async (text, why) => {
      await renderLessonApp({
        fragment: lessonStepFragment({ lesson: lessonOf(text), stepIndex: 0 }),
      });
      expect(screen.getByRole('alert')).toHaveTextContent(why);
    },
  );

  it('shows a dismissible error if the lesson does not exist', async () => {
    const link = encodeLink({
      run: runOf({}),
      playhead: 0,
      lesson: { source: 'later', step: 0, talkMinutes: 0 },
    });
    const { ui } = await renderLessonApp({ fragment: link.ok ? link.value : '' });
    await screen.findByText(/no lesson called “later”/);
    fireEvent.click(lessonMainButton());
    expect(ui.state().guided).toBeNull();
  });

  it('shows a warning with the measured values if the lesson’s caption contradicts the result of its run', async () => {
    const lesson = lessonOf(EXAMPLE.replace('"15 ms"', '"40 ms"'));
    await renderLessonApp({ fragment: lessonStepFragment({ lesson, stepIndex: 1 }) });
    expect(said()).toMatch(
      /sees ₹400.*This run came out otherwise\. Asha’s payment: Pending · Ravi sees: ₹400/,
    );
  });
});

it('PageDown visits every lesson step of the 10-minute classroom talk in order', async () => {
  const { ui, now, settle } = await renderLessonApp();
  act(() => ui.actions.openPanel('teach'));
  fireEvent.click(await screen.findByLabelText(/^A talk/));
  fireEvent.change(screen.getByLabelText('Length'), { target: { value: '10' } });
  click('Start on the projector');
  await settle();
  await settle();
  expect(await find.dialog('CAP: three terms first')).toHaveTextContent(
    /Consistency.*Linearizability.*Availability.*Partition tolerance/,
  );
  press('PageDown');
  await settle();
  const seen = new Set<string>();
  for (let presses = 0; presses < 40 && ui.state().panel === null; presses++) {
    seen.add(`${now().lesson!.id} ${now().stepIndex}`);
    press('PageDown');
    await settle();
  }
  expect([...seen]).toEqual(
    stepsOfTalk(10).map(({ lesson, stepIndex }) => `${lesson.id} ${stepIndex}`),
  );
  expect(await find.dialog('The theorem')).toHaveTextContent(
    /C or A, not both.*refused Asha.*lost a payment.*PACELC/,
  );
});

it('a talk does not mark a replica as refusing before or while it asks whether it will', async () => {
  const { ui, app, start } = await renderLessonApp();
  await start(builtInLesson('story')!, 1, 10);
  act(() => app.player.finish());
  expect(isControlRevealed(ui.state(), 'refusals')).toBe(false);
  await start(builtInLesson('story')!, 2, 10);
  expect(ui.state().summary.groups).toHaveLength(2);
  expect(isControlRevealed(ui.state(), 'refusals')).toBe(false);
});

it('an open lesson is presented from its current step', async () => {
  const { ui, now, settle, start } = await renderLessonApp();
  await start(pending, 2);
  act(() => ui.actions.openPanel('teach'));
  fireEvent.click(await find.button('Start on the projector'));
  await settle();
  await settle();
  expect(now()).toMatchObject({ lesson: pending, stepIndex: 2 });
  press('PageUp');
  expect(now().stepIndex).toBe(1);
});

it('a lesson is presented from its menu, and a clicker shows a task’s solution before it goes on', async () => {
  const { now, settle, start } = await renderLessonApp();
  await start(pending, 3);
  click(/^Lesson menu/);
  click('Present', await find.dialog(/^Pending/));
  await find.button('Stop presenting');
  for (const key of ['PageDown', 'PageDown']) {
    press(key);
    await settle();
    await settle();
  }
  expect(screen.getByText('This solution reaches the goal.')).toBeVisible();
  press('PageDown');
  expect(now().stepIndex).toBe(4);
});

it('a clicker’s press does not answer a bet that was not on screen when it was made', async () => {
  const { ui, now, settle, start } = await renderLessonApp();
  await start(builtInLesson('sunny')!, 1);
  click(/^Lesson menu/);
  click('Present', await find.dialog(/^PACELC/));
  await find.button('Stop presenting');
  const queued = new KeyboardEvent('keydown', { key: 'PageDown', bubbles: true });
  press('PageDown');
  expect(ui.state().isSeeking).toBe(true);
  press('PageDown');
  await settle();
  fireEvent(document.body, queued);
  expect(now()).toMatchObject({ stepIndex: 2, phase: 'waiting' });
  press('PageDown');
  expect(now().phase).toBe('playing');
});

it('an interview answer in Hindi has the English one a tap away', async () => {
  const { ui, text } = await renderLessonApp({ language: 'hi' });
  act(() => ui.actions.openPanel('interview'));
  const part = within(
    (await screen.findByText(text.interview.questions.timeout[0]!)).closest('details')!,
  );
  fireEvent.click(part.getByText(text.interview.inEnglish));
  const english = await part.findByText(
    (await loadLessonText('en')).interview.questions.timeout[1]!,
  );
  expect(english.closest('[lang]')).toHaveAttribute('lang', 'en');
});

it('a practice interview question opens a system that illustrates its answer', async () => {
  const { ui, text } = await renderLessonApp();
  act(() => ui.actions.openPanel('interview'));
  const [question] = text.interview.questions.eventual;
  const part = within((await screen.findByText(question!)).closest('details')!);
  fireEvent.click(await part.findByText('Likes and seats'));
  ui.until(({ scenario }) => scenario.name === 'merging');
  expect(ui.state().panel).toBeNull();
});

it('a practice interview question hides its answer until requested', async () => {
  const { ui, now, text } = await renderLessonApp();
  for (const [id, say] of Object.values(INTERVIEW_DEMOS).flatMap((demo) =>
    'system' in demo ? [] : [demo],
  ))
    expect(builtInLesson(id)!.steps.map((step) => step.caption)).toContain(say);
  act(() => ui.actions.openPanel('interview'));
  const [question, answer] = text.interview.questions.timeout;
  const part = within((await screen.findByText(question!)).closest('details')!);
  fireEvent.click(part.getByText('Say it yourself'));
  expect(part.getByText(/Seconds left: 30/)).toBeInTheDocument();
  expect(part.queryByText(answer!)).toBeNull();
  fireEvent.click(part.getByText('Our answer'));
  expect(part.getByText(answer!)).toBeInTheDocument();
  fireEvent.click(part.getByText('Show it'));
  expect(now().lesson).toBe(pending);
});
