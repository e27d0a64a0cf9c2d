import { act, fireEvent, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it } from 'vitest';
import { BUILT_IN_SYSTEMS } from '../../../src/course/content/systems/index.ts';
import { GALLERY_PICTURES } from '../../../src/course/systems/pictures.tsx';
import { en as editorText } from '../../../src/ui/text/editor/en.ts';
import { decodeLink } from '../../../src/formats/link/link.ts';
import { editorOf } from '../../../src/playground/editor/state/editing.ts';
import { SELF_STUDY_LESSONS } from '../../../src/course/lesson/talks.ts';
import { renderApp, renderFreePlay } from './render-app.tsx';
import type { RenderedApp } from './render-app.tsx';
import { renderLessonApp } from '../../course/learn/render-lesson.ts';
import { click, find, get, press } from './user.ts';
import { CONTROLS } from '../../limits.ts';

const sharedLink = async (): Promise<URL> =>
  new URL((await screen.findByRole<HTMLInputElement>('textbox', { name: 'Link' })).value);

async function buildTopology(app: RenderedApp, name: string): Promise<void> {
  await app.openPanel('editor');
  act(() => editorOf(app.harness.app).edit(null, (draft) => ({ ...draft, name })));
}

it('no menu of the header has more than eight entries, and the keyboard reaches them', async () => {
  await renderFreePlay();
  for (const [name, first] of [
    ['Menu: Playground', /^Playground/],
    ['Tools', /^Test a layout/],
  ] as const) {
    const button = get.button(name);
    act(() => button.focus());
    await userEvent.keyboard('{Enter}{Tab}');
    expect(within(button.parentElement!).getAllByRole('link').length).toBeLessThanOrEqual(
      CONTROLS.menu,
    );
    expect(document.activeElement).toHaveAccessibleName(first);
    await userEvent.keyboard('{Escape}');
    expect(button).toHaveFocus();
  }
});

it('without a header, Settings has at most eight entries and leads to pages that can be shared and closed', async () => {
  const app = await renderApp({ embedded: true });
  fireEvent.click(await find.button('Settings'));
  expect(get.dialog('Settings').querySelector('.settings')!.childElementCount).toBeLessThanOrEqual(
    CONTROLS.menu,
  );
  click(/^Menu/);
  fireEvent.click(get.link(/^Tools/));
  click('Share', await find.page('Tools'));
  click('Close', await find.dialog('Share this page'));
  click('Close', get.page('Tools'));
  expect(app.state().page).toBeNull();
});

it('behind a page the run stands still and takes no keys, and afterwards it goes on', async () => {
  const app = await renderFreePlay();
  expect(await app.openPanel('tools')).toHaveFocus();
  app.settle();
  const { playhead, run } = app.state();
  for (const key of ['1', 'q', 'm', ' ']) press(key);
  app.settle();
  expect(app.state()).toMatchObject({ playhead, run });
  expect(screen.queryByRole('button', { name: 'Pause' })).toBeNull();
  fireEvent.click(get.link('Playground'));
  app.settle();
  expect(app.state().playhead).toBeGreaterThan(playhead);
});

it('a sheet opens above a page, and Back and Escape each undo one step', async () => {
  const app = await renderFreePlay();
  const page = await app.openPanel('tools');
  await userEvent.click(get.button('Settings'));
  click('Quick help');
  click('Back', await find.dialog('Quick help'));
  expect(get.button('Quick help')).toHaveFocus();
  press('Escape');
  expect(get.page('Tools')).toBe(page);
  expect(get.button('Settings')).toHaveFocus();
  press('Escape');
  expect(app.state().page).toBeNull();
});

it('the key ? closes its sheet and stays on the page', async () => {
  const app = await renderFreePlay();
  await app.openPanel('tools');
  press('?');
  await find.dialog('Keys');
  press('?');
  expect(app.state()).toMatchObject({ page: 'tools', panel: 'tools' });
});

it('a lesson’s list of steps leads to Inspect', async () => {
  const { ui, start } = await renderLessonApp();
  await start(SELF_STUDY_LESSONS[0]!, 0);
  click('Inspect', await ui.openPanel('parts'));
  expect(await screen.findByRole('tab', { name: 'Replicas' })).toBeVisible();
});

it('Test a layout names and shares the topology that was built, and Playground returns to it', async () => {
  const app = await renderFreePlay();
  await buildTopology(app, 'my-shop');
  click(editorText.run);
  app.untilScenario('my-shop');
  expect(await app.openPanel('operate')).toHaveTextContent('System under test: my-shop · CP');
  click('Share');
  const { search, hash } = await sharedLink();
  expect(search).toBe('?operate');
  expect(decodeLink(hash.slice(1))).toMatchObject({
    value: { run: { scenario: { name: 'my-shop' } } },
  });
  fireEvent.click(get.link('Playground'));
  app.settle();
  expect(app.state()).toMatchObject({ page: null, scenario: { name: 'my-shop' } });
});

it('Share gives a page its own address, and the editor its draft unless that has errors', async () => {
  const app = await renderFreePlay();
  await app.openPanel('tools');
  click('Share');
  expect(await sharedLink()).toMatchObject({ search: '?tools', hash: '' });
  await buildTopology(app, 'not-run-yet');
  click('Share');
  expect(decodeLink((await sharedLink()).hash.slice(1))).toMatchObject({
    value: { run: { scenario: { name: 'not-run-yet' } } },
  });
  await buildTopology(app, '');
  click('Share');
  const sheet = await find.dialog('Share this page');
  expect(sheet).toHaveTextContent('This topology has errors');
  expect(within(sheet).queryByRole('textbox')).toBeNull();
});

it('every system of the gallery has a picture', () => {
  expect(GALLERY_PICTURES.map(({ system }) => system).toSorted()).toEqual(
    BUILT_IN_SYSTEMS.map(({ scenario }) => scenario.name).toSorted(),
  );
});
