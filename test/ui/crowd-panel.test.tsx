import { act, fireEvent, screen, within } from '@testing-library/react';
import { expect, it, vi } from 'vitest';
import { count } from '../../src/i18n/format.ts';
import { renderApp } from './render-app.tsx';
import { runOf } from './runs.ts';

vi.setConfig({ testTimeout: 120_000 });

/** Generous timeout, because lazy chunks load slowly on a busy machine. */
const SOON = { timeout: 60_000 };

it('the overload panel counts the requests refused for overload and lists them on click', async () => {
  const house = await renderApp({ free: true });
  const { actions } = house.theatre.app;
  const settings = [
    { path: 'crowd.size', value: 200 },
    { path: 'services.main.serviceMicros', value: 1000 },
  ];
  actions.openFile(JSON.stringify(runOf({ mode: 'cp', settings })));
  house.until(({ run }) => run.settings.length === 2);
  actions.play(true);
  house.until(({ slice }) => slice.operations.filter(({ why }) => why === 'overload').length > 60);
  actions.play(false);
  house.settle();
  const { operations } = house.state().slice;
  const load = operations.filter(({ why }) => why === 'overload').length;
  act(() => actions.openPanel('crowd'));
  const panel = await screen.findByRole('dialog', { name: 'Service time and overload' }, SOON);
  expect(panel).toHaveTextContent(
    `${count(load)} of ${count(operations.length)} requests refused for overload.`,
  );
  fireEvent.click(within(panel).getByRole('button', { name: 'Show the refused ones' }));
  await screen.findByRole('dialog', { name: 'The operations behind it' }, SOON);
  expect(house.state().listed).toHaveLength(load);
  fireEvent.click(screen.getByRole('button', { name: 'Back' }));
  await screen.findByRole('dialog', { name: 'Service time and overload' }, SOON);
});

it('the traffic control shows the chosen level at once, before the replay finishes', async () => {
  const house = await renderApp({ free: true, traffic: true });
  const levels = within(screen.getByRole('radiogroup', { name: 'Traffic' }));
  expect(levels.getByRole('radio', { name: 'Light' })).toBeChecked();
  for (const [name, size] of [
    ['Heavy', 200],
    ['Off', 0],
  ] as const) {
    fireEvent.click(levels.getByRole('radio', { name }));
    expect(levels.getByRole('radio', { name })).toBeChecked();
    house.until(({ scenario }) => scenario.crowd?.size === size);
  }
  act(() => house.theatre.app.actions.openStage('mumbai-island-cut'));
  house.until(({ scenario }) => scenario.name === 'mumbai-island-cut');
  expect(levels.getByRole('radio', { name: 'Scripted' })).toBeChecked();
});
