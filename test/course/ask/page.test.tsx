import { act, screen, waitFor, within } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { describe, expect, it, vi } from 'vitest';
import { lessonControllerOf } from '../../../src/course/lesson/lessons.ts';
import { currentLessonPosition, inOpening } from '../../../src/app/player/guided.ts';
import { en as text } from '../../../src/course/ask/text/en.ts';
import { hi as hindi } from '../../../src/course/ask/text/hi.ts';
import { en as card } from '../../../src/course/learn/text/card/en.ts';
import { en as databases } from '../../../src/course/learn/databases/text/settings/en.ts';
import { fakeLessonWorkers } from '../../ports/task-workers.ts';
import { renderApp, renderAt } from '../../ui/shell/render-app.tsx';
import type { RenderedApp } from '../../ui/shell/render-app.tsx';
import { change, find, get, press } from '../../ui/shell/user.ts';

const LOADED = { timeout: 60_000 };

const searchFor = (query: string, language: 'en' | 'hi' = 'en') =>
  renderAt(`?ask=${encodeURIComponent(query)}`, {
    language,
    prepare: ({ app }) => void lessonControllerOf(app, fakeLessonWorkers().open),
  });

const result = (name: RegExp) => screen.findByRole('button', { name }, LOADED);

async function open(ui: RenderedApp, name: RegExp): Promise<void> {
  await userEvent.click(await result(name));
  for (let round = 0; round < 3; round++) await act(() => vi.dynamicImportSettled());
  ui.settle();
}

describe('the search', () => {
  it('leads from the opening to a database that favours consistency, and its setting, in two presses', async () => {
    const ui = await renderAt('');
    expect(inOpening(ui.state())).toBe(true);
    await userEvent.click(get.link('Search'));
    await userEvent.click(await result(new RegExp(`^${databases.title}$`)));
    await find.page(databases.title);
    expect(screen.getByText(databases.databases.kafka.summary, { exact: false })).toBeVisible();
  });

  it('opens on / with the focus in its field, and the arrows reach the results', async () => {
    await renderApp({ free: true });
    press('/');
    const field = await screen.findByRole('searchbox', { name: text.prompt }, LOADED);
    await waitFor(() => expect(field).toHaveFocus());
    await userEvent.keyboard('split vote');
    const first = await result(/A split vote/);
    await userEvent.keyboard('{ArrowDown}');
    expect(first).toHaveFocus();
    await userEvent.keyboard('/');
    expect(field).toHaveFocus();
    await waitFor(() => expect(location.search).toBe('?ask=split+vote'));
    history.replaceState(null, '', '/');
  });

  it('shows a match in another language in the one on screen', async () => {
    await searchFor('The match result', 'hi');
    const list = await screen.findByRole('list', { name: hindi.results }, LOADED);
    await waitFor(
      () =>
        expect(within(list).getAllByRole('button')[0]).toHaveTextContent(
          new RegExp(`${hindi.kinds.scene}.*मैच`),
        ),
      LOADED,
    );
  });

  it('opens a lesson at the step that fits', async () => {
    const ui = await searchFor('AP clock ahead');
    const step = Number(/step (\d+)/.exec((await result(/AP: always answer/)).textContent)![1]);
    await open(ui, /AP: always answer/);
    expect(step).toBeGreaterThan(1);
    expect(currentLessonPosition(ui.state())).toMatchObject({ source: 'always', step: step - 1 });
  });

  it('opens an interview card with its answer', async () => {
    const [question, answer] = card.interview.questions.acid;
    await open(await searchFor(question!), /Is it the C of ACID/);
    await waitFor(() => expect(document.activeElement).toHaveTextContent(question!));
    expect(document.activeElement!.closest('details[open]')).toHaveTextContent(answer!);
  });

  it('shows how long a question’s run is, and plays it', async () => {
    const ui = await searchFor('is a failed quorum write rolled back');
    await open(ui, /^Question · a run of \d+\ss Is a failed quorum write rolled back/);
    expect(ui.state().page).toBeNull();
    expect(location.search).toContain('question=failed-write');
  });

  it('plays a safeguard’s run', async () => {
    const ui = await searchFor('pre-vote');
    await open(ui, /a run of \d+\ss PreVote/);
    expect(ui.state().page).toBeNull();
    expect(currentLessonPosition(ui.state())?.source).toBe('q-safeguard-pre-vote');
  });

  it('says that a neighbouring subject is not covered, above the nearest entries', async () => {
    await searchFor('postgres deadlock');
    await screen.findByText(text.notCovered, {}, LOADED);
    expect(screen.getByRole('list', { name: text.nearest })).toHaveTextContent('PostgreSQL');
  });

  it('says that nothing fits, keeps markup as text, and offers topics that have results', async () => {
    await searchFor('<img src=x onerror=alert(1)>');
    await screen.findByText(text.notCovered, {}, LOADED);
    change(screen.getByRole('searchbox'), 'can a slow disk cause a leader election <b>zebra</b>');
    expect(screen.getByRole('list', { name: text.results })).toBeVisible();
    expect(document.querySelector('main img')).toBeNull();
    change(screen.getByRole('searchbox'), '');
    await userEvent.click(get.button('Quorums'));
    expect(await result(/Glossary Quorum$/)).toBeVisible();
  });
});
