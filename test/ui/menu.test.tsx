import { fireEvent, screen, within } from '@testing-library/react';
import { expect, it, vi } from 'vitest';
import { diagramStoreOf } from '../../src/store/jobs/diagram-store.ts';
import { PANELS } from '../../src/store/state/panels.ts';
import { en as lanes } from '../../src/i18n/compare/en.ts';
import { openDiagramHarness } from '../worker/diagram-harness.ts';
import { renderApp, openMenu } from './render-app.tsx';

vi.setConfig({ testTimeout: 120_000 });

const SOON = { timeout: 60_000 };
const titles = (within_: HTMLElement): string[] =>
  Array.from(within_.querySelectorAll('.panel-row b'), (row) => row.textContent);
const press = (name: string | RegExp): void => {
  fireEvent.click(screen.getByRole('button', { name }));
};

it('the More menu lists every panel in one flat list', async () => {
  const house = await renderApp({ free: true });
  openMenu(house);
  const menu = screen.getByRole('dialog', { name: 'More' });
  const listed = Array.from(menu.querySelectorAll('[data-panel]'), (row) =>
    row.getAttribute('data-panel'),
  );
  const placed = Object.entries(PANELS).filter(
    ([, one]) => 'place' in one && one.place !== 'destination',
  );
  expect(new Set(listed)).toEqual(new Set(placed.map(([id]) => id)));
  expect(titles(menu)[0]).toBe('Break more');
  expect(titles(screen.getByRole('region', { name: 'This page' }))).toContain('Show it to a room');
  expect(within(menu).getByRole('radio', { name: 'Dark' })).toBeVisible();
});

it('the More menu includes the header’s links when the page is embedded', async () => {
  const house = await renderApp({ embedded: true });
  expect(screen.queryByRole('navigation', { name: 'Main' })).toBeNull();
  await screen.findByRole('button', { name: 'More' }, SOON);
  openMenu(house);
  expect(titles(screen.getByRole('dialog')).slice(0, 2)).toEqual(['Systems', 'Learn']);
});

it('Back returns from a panel to the menu and focuses the row that opened it', async () => {
  const house = await renderApp({ free: true });
  diagramStoreOf(house.theatre.app, openDiagramHarness().open, () => 0);
  openMenu(house);
  press(/^Event log/);
  const panel = await screen.findByRole('dialog', { name: 'Event log' }, SOON);
  // Switching views within a panel adds no Back step.
  fireEvent.click(within(panel).getByRole('button', { name: 'Space-time diagram' }));
  await within(panel).findByRole('group', { name: 'What is shown' }, SOON);
  press('Back');
  expect(screen.getByRole('dialog', { name: 'More' })).toBeVisible();
  expect(screen.getByRole('button', { name: /^Event log/ })).toHaveFocus();
  expect(screen.queryByRole('button', { name: 'Back' })).toBeNull();
});

it('the menu remembers the last used panel', async () => {
  const saved = new Map([['cap-local', '{"language":"en","theme":"dark","openingSeen":true}']]);
  const house = await renderApp({ free: true, saved });
  expect(house.state()).toMatchObject({ theme: 'dark', used: '' });
  openMenu(house);
  expect(screen.queryByRole('region', { name: 'Used last' })).toBeNull();
  press(/^Laboratory/);
  await screen.findByRole('dialog', { name: 'Laboratory' }, SOON);
  openMenu(house);
  expect(titles(screen.getByRole('region', { name: 'Used last' }))).toEqual(['Laboratory']);
  expect(screen.getAllByRole('button', { name: /^Laboratory/ })).toHaveLength(1);
  expect(JSON.parse(saved.get('cap-local')!)).toMatchObject({ theme: 'dark', used: 'laboratory' });
});

it('the S key toggles the side-by-side comparison, and the O key opens the editor', async () => {
  const house = await renderApp({ free: true });
  house.until(({ playhead }) => playhead > 2_500_000);
  press('Side by side');
  await screen.findByRole('region', { name: lanes.title }, SOON);
  expect(screen.getByRole('button', { name: 'Side by side' })).toHaveAttribute(
    'aria-pressed',
    'true',
  );
  fireEvent.keyDown(document.body, { key: 's' });
  house.settle();
  expect(screen.queryByRole('region', { name: lanes.title })).toBeNull();
  fireEvent.keyDown(document.body, { key: 'o' });
  expect(await screen.findByRole('dialog', { name: 'Own system' }, SOON)).toBeVisible();
});
