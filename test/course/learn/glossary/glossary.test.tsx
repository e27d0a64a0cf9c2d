import { act, screen, within } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { describe, expect, it, vi } from 'vitest';
import { LESSONS } from '../../../../src/course/content/lessons/index.ts';
import { mumbai } from '../../../../src/engine/internal.ts';
import type { Language } from '../../../../src/engine/internal.ts';
import { lessonControllerOf } from '../../../../src/course/lesson/lessons.ts';
import { builtInLesson } from '../../../../src/course/lesson/talks.ts';
import { currentLessonPosition } from '../../../../src/app/player/guided.ts';
import { GLOSSARY_ENTRIES } from '../../../../src/course/learn/glossary/entries.ts';
import { en as says } from '../../../../src/course/learn/glossary/text/en.ts';
import { GLOSSARY_TERMS, findTerms } from '../../../../src/ui/text/glossary-terms.ts';
import { loadGlossaryText } from '../../../../src/course/learn/glossary/text/load.ts';
import { loadLessonText } from '../../../../src/course/lesson/views/text/load.ts';
import { renderApp } from '../../../ui/shell/render-app.tsx';
import { runOf } from '../../../ui/shell/runs.ts';
import { find, get, textsOf } from '../../../ui/shell/user.ts';
import { fakeLessonWorkers } from '../../../ports/task-workers.ts';

async function openPage(language: Language = 'en') {
  const ui = await renderApp({
    free: true,
    language,
    prepare: ({ app }) => void lessonControllerOf(app, fakeLessonWorkers().open),
  });
  const { app } = ui.harness;
  /** Runs `action`, then waits for the lazy imports and worker messages that it triggers. */
  const run = async (action: () => void) => {
    act(action);
    for (let round = 0; round < 3; round++) await act(() => vi.dynamicImportSettled());
    ui.settle();
    await act(() => vi.dynamicImportSettled());
  };
  await run(() => undefined);
  return { ui, app, run, lessons: lessonControllerOf(app) };
}

/** Outside the playground, the dashboard's headings link to the glossary. */
async function openScripted(...options: Parameters<typeof openPage>) {
  const page = await openPage(...options);
  page.ui.actions.openScenario('mumbai-island-cut');
  page.ui.untilScenario('mumbai-island-cut');
  page.ui.settle();
  return page;
}

const linksIn = (root: ParentNode): string[] =>
  [...root.querySelectorAll<HTMLElement>('a[data-term][href]')].map((it) => it.dataset['term']!);
const listed = (): string[] => textsOf(screen.queryAllByRole('term'));
const entry = (name: RegExp) => find.dialog(name);

describe('the glossary', () => {
  it('opens from the Learn panel and lists every term', async () => {
    const { app, run } = await openPage();
    await run(() => app.actions.openPanel('learn'));
    await run(() => get.link('Glossary').click());
    expect(listed()).toHaveLength(GLOSSARY_TERMS.length);
  });

  it('opens each entry’s example run', async () => {
    const { ui, app, run } = await openPage();
    for (const [term, [name, , example]] of Object.entries(GLOSSARY_ENTRIES)) {
      await run(() => app.actions.openPanel('glossary'));
      const button = screen.queryByLabelText(`${says.show}: ${name}`);
      expect(button !== null, term).toBe(example !== undefined);
      if (!button || !example) continue;
      await run(() => button.click());
      const { panel, scenario, run: shown, notice } = ui.state();
      const lesson = currentLessonPosition(ui.state());
      expect(panel, term).toBe(('run' in example && example.panel) || null);
      if ('lesson' in example)
        expect(lesson).toMatchObject({ source: example.lesson, step: example.step });
      else expect(lesson, term).toBeNull();
      if ('system' in example) expect(scenario.name).toBe(example.system);
      if (!('run' in example)) continue;
      expect(shown.interventions, term).toEqual(example.run.interventions);
      expect(notice?.parameters['story']).toBe(
        says.entries[term as keyof typeof GLOSSARY_ENTRIES][2],
      );
    }
  });

  it.each(['en', 'hi-Latn', 'hi'] as const)(
    'in the language %s, an entry has a “what to watch” hint if and only if it has an example to open',
    async (language) => {
      const { entries } = await loadGlossaryText(language);
      const without = GLOSSARY_TERMS.filter((term) => entries[term][2] === undefined);
      expect(without).toEqual(GLOSSARY_TERMS.filter((term) => !GLOSSARY_ENTRIES[term][2]));
    },
  );

  it('automatic linking recognises the name of every glossary entry except the everyday words “term” and “log”', () => {
    const odd = GLOSSARY_TERMS.filter(
      (term) => findTerms(GLOSSARY_ENTRIES[term][0])[0]?.term !== term,
    );
    // Auto-linking deliberately ignores the bare words "term" and "log", because they are also everyday words.
    expect(odd).toEqual(['term', 'log']);
  });
});

describe('a glossary term in the UI', () => {
  it.each(['en', 'hi'] as const)(
    'is linked at most once per panel and never inside a control, in the language %s',
    async (language) => {
      const { app, run } = await openScripted(language);
      const page = screen.getByRole('main');
      expect(linksIn(page)).toEqual(expect.arrayContaining(['availability', 'consistency']));
      await run(() => app.actions.openPanel('cap'));
      const panel = screen.getByRole('main');
      const links = linksIn(panel);
      expect(links).toEqual(expect.arrayContaining(['cp', 'ap']));
      expect(links).toEqual([...new Set(links)]);
      expect(document.querySelector(':is(button, label, summary, a) a[data-term]')).toBeNull();
    },
  );

  it('activating the term’s link opens its entry above the current panel, and Escape returns focus to the link', async () => {
    const { ui, app, run } = await openPage();
    const { interview } = await loadLessonText('en');
    await run(() => app.actions.openPanel('interview'));
    const panel = screen.getByRole('main');
    await run(() => {
      for (const button of within(panel).getAllByText(interview.ours)) button.click();
    });
    const text = panel.textContent;
    const link = panel.querySelector<HTMLElement>('a[data-term]')!;
    link.closest('details')!.open = true;
    link.focus();
    await userEvent.keyboard('{Enter}');
    const [name] = GLOSSARY_ENTRIES[link.dataset['term'] as keyof typeof GLOSSARY_ENTRIES];
    const dialog = await screen.findByRole('dialog', { name: (it) => it.startsWith(name) });
    expect(dialog).toContainElement(document.activeElement as HTMLElement);
    await userEvent.keyboard('{Escape}');
    expect(dialog).not.toBeInTheDocument();
    expect(ui.state().panel).toBe('interview');
    expect(panel.textContent).toBe(text);
    expect(link).toHaveFocus();
  });

  it('pauses playback and disables keyboard shortcuts while its glossary entry is open', async () => {
    const { ui } = await openScripted();
    await userEvent.click(screen.getByRole('link', { name: 'Availability' }));
    const dialog = await entry(/^Availability/);
    ui.settle();
    const { playhead, run } = ui.state();
    await userEvent.keyboard('1');
    ui.settle();
    expect(ui.state()).toMatchObject({ playhead, run });
    expect(linksIn(dialog)).toEqual(['replica', 'cap']);
    await userEvent.click(within(dialog).getByRole('link', { name: 'CAP' }));
    await entry(/^CAP theorem/);
    await userEvent.click(get.button(ui.words.buttons.close, dialog));
    ui.until((state) => state.playhead > playhead);
  });

  it('does not advance a lesson when clicked', async () => {
    const { run, lessons } = await openPage();
    const { lessons: lessonTexts } = await loadLessonText('en');
    // Finds a lesson step that contains a glossary term and does not advance simulated time.
    const [stop] = LESSONS.flatMap((lesson) =>
      lesson.steps.flatMap(({ caption, duration, bet, exercise }, stepIndex) => {
        const text = (lessonTexts as Record<string, Record<string, string>>)[lesson.id]![caption!]!;
        const isLast = stepIndex === lesson.steps.length - 1;
        return duration || bet || exercise || isLast || findTerms(text).length === 0
          ? []
          : [{ lesson, stepIndex }];
      }),
    );
    await run(() => lessons.start(stop!));
    const link = document.querySelector<HTMLElement>('.story-caption a[href]')!;
    await userEvent.click(link);
    await entry(/./);
    await userEvent.keyboard('{Enter}{Escape}');
    expect(lessons.grader.store.getState().stepIndex).toBe(stop!.stepIndex);
    await userEvent.keyboard('{Enter}');
    expect(lessons.grader.store.getState().stepIndex).toBe(stop!.stepIndex + 1);
  });

  it('does not link to the glossary when it appears in a user-authored lesson', async () => {
    const { run, lessons } = await openPage();
    const words = { en: { own: 'Each replica has a quorum.' } };
    const lesson = {
      ...builtInLesson('refuse')!,
      id: 'own',
      steps: [{ caption: 'own' }],
      text: words,
    };
    await run(() => lessons.start({ lesson, stepIndex: 0 }));
    expect(document.querySelector('.story-caption')!.innerHTML).toBe(words.en.own);
  });

  it('does not link to the glossary when it is the name of a user-authored scenario', async () => {
    const { app, run } = await openPage();
    await run(() => app.actions.showRun(runOf({ scenario: { ...mumbai, name: 'saga' } }), 0));
    await run(() => app.actions.openPanel('model'));
    expect(within(screen.getByRole('dialog')).getByText('saga').innerHTML).toBe('saga');
  });
});
