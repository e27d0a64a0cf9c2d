import { act, fireEvent, screen, waitFor } from '@testing-library/react';
import { expect, test } from 'vitest';
import { tunableOf } from '../../src/store/run/tunable.ts';
import { renderApp } from './render-app.tsx';
import type { RenderedApp } from './render-app.tsx';

const LATE = { timeout: 20_000 };

async function openSystem(name: string): Promise<RenderedApp> {
  const house = await renderApp({ free: true });
  act(() => house.theatre.app.actions.openStage(name));
  house.until(({ slice, scenario }) => scenario.name === name && slice.traceHash !== '');
  return house;
}

test('the trains scenario offers look-up and announce actions and no payment wording', async () => {
  const house = await openSystem('trains');
  const announce = await screen.findByRole('button', { name: /^Announcer: Announce 11/ }, LATE);
  expect(screen.getByRole('button', { name: 'Kabir: Look up' })).toBeVisible();
  expect(screen.queryByRole('button', { name: /^Kabir: Announce/ })).toBeNull();
  house.until(({ slice }) => slice.leader !== null && slice.time > 1_000_000);
  fireEvent.click(announce);
  house.until(({ slice }) => slice.phones.some(({ last }) => last?.outcome === 'ok'));
  const said = house.state().slice.phones.find(({ last }) => last?.outcome === 'ok');
  expect(said).toMatchObject({ client: 'announcer', key: 'expected', balance: 11 });
  expect(document.body.textContent).not.toMatch(/₹|balance/);
});

test('viewing another service shows its clients without changing the run', async () => {
  const house = await openSystem('merging');
  const seats = await screen.findByRole<HTMLOptionElement>('option', { name: 'Seats' }, LATE);
  const { run } = house.state();
  fireEvent.change(seats.closest('select')!, { target: { value: seats.value } });
  house.until(({ slice }) => slice.phones.some(({ client }) => client === 'priya'));
  await waitFor(() => expect(screen.getAllByText('90 seats').length).toBeGreaterThan(0), LATE);
  expect(house.state().run).toBe(run);
  act(() => house.theatre.app.actions.setMode('cp'));
  const modes = (): unknown[] =>
    ['likes', 'seats'].map((id) => house.state().scenario.services[id]?.mode);
  await waitFor(() => {
    house.settle();
    expect(modes()).toEqual(['ap', 'cp']);
  }, LATE);
});

test('the mode selector and quorum settings apply to the service being viewed', async () => {
  const house = await openSystem('merging');
  const { actions } = house.theatre.app;
  act(() => actions.lookAt({ service: 'shared', key: 'list' }));
  house.until(({ slice }) => slice.phones.some(({ client }) => client === 'meera'));
  expect(await screen.findByText('Mode for list and page', {}, LATE)).toBeInTheDocument();
  const modes = (): unknown[] =>
    ['likes', 'shared'].map((id) => house.state().scenario.services[id]?.mode);
  act(() => actions.setMode('cp'));
  await waitFor(() => {
    house.settle();
    expect(modes()).toEqual(['ap', 'cp']);
  }, LATE);
  const { run, parked, scenario } = house.state();
  expect(tunableOf(run, parked, scenario.shown)).toMatchObject({ service: 'shared', mode: 'cp' });
  act(() => actions.tune([{ path: 'services.shared.read', value: 'ALL' }], 'tunable'));
  await waitFor(() => {
    house.settle();
    expect(modes()).toEqual(['ap', 'tunable']);
  }, LATE);
});

test('CRDT data is judged by convergence instead of linearizability', async () => {
  const house = await openSystem('merging');
  await screen.findByRole('button', { name: 'Sunita: Like' }, LATE);
  house.until(({ slice }) => slice.operations.length > 20);
  expect(screen.getByLabelText('Consistency')).toHaveTextContent(/Converged|\d replicas? behind/);
  expect(screen.getByLabelText('Consistency')).not.toHaveTextContent(/linearizable|violation/i);
  act(() => house.theatre.app.actions.lookAt({ service: 'shared', key: 'list' }));
  house.until(({ slice }) => slice.phones.some(({ client }) => client === 'meera'));
  expect(await screen.findByRole('button', { name: 'Meera: Look up' }, LATE)).toBeVisible();
  expect(screen.queryByRole('button', { name: /^Meera: Like/ })).toBeNull();
});
