import { screen, within } from '@testing-library/react';
import { expect, it } from 'vitest';
import { diagramStoreOf } from '../../src/store/jobs/diagram-store.ts';
import { PANELS } from '../../src/store/state/panels.ts';
import { en as lanes } from '../../src/i18n/compare/en.ts';
import { openDiagramHarness } from '../worker/diagram-harness.ts';
import { renderApp, openMenu } from './render-app.tsx';
import { click, find, get, press } from './user.ts';

const titles = (within_: HTMLElement): string[] =>
  Array.from(within_.querySelectorAll('.panel-row b'), (row) => row.textContent);

it('the More menu lists every panel in one flat list', async () => {
  const house = await renderApp({ free: true });
  openMenu(house);
  const menu = get.dialog('More');
  const listed = Array.from(menu.querySelectorAll('[data-panel]'), (row) =>
    row.getAttribute('data-panel'),
  );
  const placed = Object.entries(PANELS).filter(
    ([, one]) => 'place' in one && one.place !== 'destination',
  );
  expect(new Set(listed)).toEqual(new Set(placed.map(([id]) => id)));
  expect(titles(menu)[0]).toBe('Break more');
  expect(titles(get.region('This page'))).toContain('Show it to a room');
  expect(get.radio('Dark', menu)).toBeVisible();
});

it('the More menu includes the header’s links when the page is embedded', async () => {
  const house = await renderApp({ embedded: true });
  expect(screen.queryByRole('navigation', { name: 'Main' })).toBeNull();
  await find.button('More');
  openMenu(house);
  expect(titles(screen.getByRole('dialog')).slice(0, 2)).toEqual(['Systems', 'Learn']);
});

it('the Back button returns from a panel to the More menu, and focuses that panel’s menu item', async () => {
  const house = await renderApp({ free: true });
  diagramStoreOf(house.theatre.app, openDiagramHarness().open, () => 0);
  openMenu(house);
  click(/^Event log/);
  const panel = await find.dialog('Event log');
  // Switching views within a panel adds no history entry, so one press of Back still returns to the menu.
  click('Space-time diagram', panel);
  await within(panel).findByRole('group', { name: 'What is shown' });
  click('Back');
  expect(get.dialog('More')).toBeVisible();
  expect(get.button(/^Event log/)).toHaveFocus();
  expect(screen.queryByRole('button', { name: 'Back' })).toBeNull();
});

it('the menu remembers the last used panel', async () => {
  const saved = new Map([['cap-local', '{"language":"en","theme":"dark","openingSeen":true}']]);
  const house = await renderApp({ free: true, saved });
  expect(house.state()).toMatchObject({ theme: 'dark', used: '' });
  openMenu(house);
  expect(screen.queryByRole('region', { name: 'Used last' })).toBeNull();
  click(/^Laboratory/);
  await find.dialog('Laboratory');
  openMenu(house);
  expect(titles(get.region('Used last'))).toEqual(['Laboratory']);
  expect(screen.getAllByRole('button', { name: /^Laboratory/ })).toHaveLength(1);
  expect(JSON.parse(saved.get('cap-local')!)).toMatchObject({ theme: 'dark', used: 'laboratory' });
});

it('the S key toggles the side-by-side comparison, and the O key opens the scenario editor', async () => {
  const house = await renderApp({ free: true });
  house.until(({ playhead }) => playhead > 2_500_000);
  click('Side by side');
  await screen.findByRole('region', { name: lanes.title });
  expect(get.button('Side by side')).toHaveAttribute('aria-pressed', 'true');
  press('s');
  house.settle();
  expect(screen.queryByRole('region', { name: lanes.title })).toBeNull();
  press('o');
  expect(await find.dialog('Own system')).toBeVisible();
});
