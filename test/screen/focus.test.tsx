import { act, fireEvent, screen, waitFor } from '@testing-library/react';
import { expect, test } from 'vitest';
import { tunableOf } from '../../src/app/run/tunable.ts';
import { renderStage } from '../shell/render-app.tsx';
import type { RenderedApp } from '../shell/render-app.tsx';
import { change, find, get } from '../shell/user.ts';

async function openSystem(name: string): Promise<RenderedApp> {
  const house = await renderStage(name);
  house.until(({ summary, scenario }) => scenario.name === name && summary.traceHash !== '');
  return house;
}

test('the trains system’s buttons say “Look up” and “Announce” instead of using payment wording', async () => {
  const house = await openSystem('trains');
  const announce = await find.button(/^Announcer: Announce 11/);
  expect(get.button('Kabir: Look up')).toBeVisible();
  expect(screen.queryByRole('button', { name: /^Kabir: Announce/ })).toBeNull();
  house.until(({ summary }) => summary.leader !== null && summary.time > 1_000_000);
  fireEvent.click(announce);
  house.until(({ summary }) =>
    summary.phones.some(({ lastOperation }) => lastOperation?.outcome === 'ok'),
  );
  const said = house
    .state()
    .summary.phones.find(({ lastOperation }) => lastOperation?.outcome === 'ok');
  expect(said).toMatchObject({ client: 'announcer', key: 'expected', balance: 11 });
  expect(document.body.textContent).not.toMatch(/₹|balance/);
});

test('in a scenario with several services, selecting one shows its clients without changing the run', async () => {
  const house = await openSystem('merging');
  const seats = await screen.findByRole<HTMLOptionElement>('option', { name: 'Seats' });
  const { run } = house.state();
  change(seats.closest('select')!, seats.value);
  house.until(({ summary }) => summary.phones.some(({ client }) => client === 'priya'));
  await waitFor(() => expect(screen.getAllByText('90 seats').length).toBeGreaterThan(0));
  expect(house.state().run).toBe(run);
  act(() => house.actions.setMode('cp'));
  const modes = (): unknown[] =>
    ['likes', 'seats'].map((id) => house.state().scenario.services[id]?.mode);
  await house.eventually(() => expect(modes()).toEqual(['ap', 'cp']));
});

test('the mode selector and quorum settings apply to the service being viewed', async () => {
  const house = await openSystem('merging');
  act(() => house.actions.setFocus({ service: 'shared', key: 'list' }));
  house.until(({ summary }) => summary.phones.some(({ client }) => client === 'meera'));
  expect(await screen.findByText('Mode for list and page')).toBeInTheDocument();
  const modes = (): unknown[] =>
    ['likes', 'shared'].map((id) => house.state().scenario.services[id]?.mode);
  act(() => house.actions.setMode('cp'));
  await house.eventually(() => expect(modes()).toEqual(['ap', 'cp']));
  const { run, savedTunableSettings, scenario } = house.state();
  expect(tunableOf(run, savedTunableSettings, scenario.shown)).toMatchObject({
    serviceId: 'shared',
    mode: 'cp',
  });
  act(() =>
    house.actions.changeSettings([{ path: 'services.shared.read', value: 'ALL' }], 'tunable'),
  );
  await house.eventually(() => expect(modes()).toEqual(['ap', 'tunable']));
});

test('CRDT data is judged by convergence instead of linearizability', async () => {
  const house = await openSystem('merging');
  await find.button('Sunita: Like');
  house.until(({ summary }) => summary.operations.length > 20);
  expect(screen.getByLabelText('Consistency')).toHaveTextContent(/Converged|\d replicas? behind/);
  expect(screen.getByLabelText('Consistency')).not.toHaveTextContent(/linearizable|violation/i);
  act(() => house.actions.setFocus({ service: 'shared', key: 'list' }));
  house.until(({ summary }) => summary.phones.some(({ client }) => client === 'meera'));
  expect(await find.button('Meera: Look up')).toBeVisible();
  expect(screen.queryByRole('button', { name: /^Meera: Like/ })).toBeNull();
});
