import { fireEvent, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it, vi } from 'vitest';
import { SECOND } from '../engine/runs.ts';
import type { Run } from '../../src/engine/index.ts';
import { builtInSystem } from '../../src/engine/internal.ts';
import { renderApp } from './render-app.tsx';
import type { RenderedApp } from './render-app.tsx';

vi.setConfig({ testTimeout: 120_000 });
const SOON = { timeout: 15_000 };

async function openSystem(name: string, stage: Run['scenario'] = name): Promise<RenderedApp> {
  const house = await renderApp({ free: true });
  const { actions } = house.theatre.app;
  actions.openStage(stage);
  house.until(({ scenario, replaying }) => scenario.name === name && replaying === null);
  await screen.findByRole('list', { name: 'Scoreboard' }, SOON);
  await screen.findByRole('region', { name: 'Live metrics' }, SOON);
  house.settle();
  return house;
}

function advance(house: RenderedApp, seconds: number): void {
  const { actions } = house.theatre.app;
  const end = house.state().playhead + seconds * SECOND;
  actions.setSpeed(seconds > 5 ? 10 : 1);
  actions.play(true);
  house.until(({ playhead }) => playhead > end);
  actions.play(false);
  house.settle();
}

/** Delivers worker messages until the assertions pass. */
const eventually = (house: RenderedApp, check: () => void) =>
  waitFor(() => {
    house.settle();
    check();
  }, SOON);

const press = (key: string) => fireEvent.keyDown(document.body, { key });
const radio = (name: RegExp | string) => screen.getByRole('radio', { name });
const scores = (name = 'Scoreboard'): string[] =>
  within(screen.getAllByRole('list', { name })[0]!)
    .getAllByRole('button')
    .map(({ textContent }) => textContent.replaceAll('\u00a0', ' '));
const score = (name: RegExp) =>
  within(screen.getByRole('list', { name: 'Scoreboard' })).getByRole('button', { name });
const rowsOf = (name: string): string[] =>
  within(screen.getByRole('table', { name }))
    .getAllByRole('row')
    .slice(1)
    .map(({ textContent }) => textContent);

/** Cuts the north off, and pays ₹200 in the south and ₹150 in the north from a wallet of ₹300. */
function payOnBothSides(house: RenderedApp): void {
  advance(house, 1);
  press('1');
  advance(house, 2);
  press('q');
  advance(house, 0.5);
  press('w');
  advance(house, 1);
}

it('an overdraft on the scoreboard opens a list of the payments that caused it', async () => {
  const user = userEvent.setup();
  const house = await openSystem('paytm');
  payOnBothSides(house);
  await eventually(house, () =>
    expect(scores()).toEqual([
      'Approved, all wallets 100 %',
      'Below zero ₹50, failed',
      'Never debited ₹0, passed',
      'Reconciliation ₹50',
    ]),
  );
  await user.click(score(/^Reconciliation/));
  await eventually(house, () =>
    expect(rowsOf('Reconciliation')).toEqual([
      'Below zero: owed to the wallet (1)',
      expect.stringMatching(
        /^Divya, Bengaluru, .*: ₹200 Kabir, Delhi, .*: ₹150 The wallet had ₹300\. wallet₹50$/,
      ),
      'Sum (1)₹50',
    ]),
  );
  expect(screen.getByRole('group', { name: 'Related readings' })).toHaveTextContent(
    'Rupees approved ₹350Rupees that accounts covered ₹300',
  );
  const [first] = house.state().slice.operations;
  await user.click(screen.getAllByTitle('Go to this moment')[0]!);
  await eventually(house, () => expect(house.state().playhead).toBe(first!.invokedAt));
});

it('calls a wallet overdrawn once its replicas have merged, but not under CP', async () => {
  const user = userEvent.setup();
  const house = await openSystem('paytm');
  payOnBothSides(house);
  press('0');
  advance(house, 3);
  const row = () => screen.getByRole('region', { name: 'Consistency' });
  expect(within(row()).getByRole('button', { name: 'Overdrawn' })).toHaveAttribute(
    'data-grade',
    'bad',
  );
  await user.click(screen.getByRole('button', { name: 'See why' }));
  await eventually(house, () =>
    expect(rowsOf('Reconciliation')[0]).toBe('Below zero: owed to the wallet (1)'),
  );
  await user.click(radio(/^CP/));
  await eventually(house, () => expect(row()).toHaveTextContent('writes in one order'));
  await eventually(house, () => expect(row()).not.toHaveTextContent('Overdrawn'));
});

it('the M key cycles through the case study’s strategy options', async () => {
  const user = userEvent.setup();
  const house = await openSystem('paytm');
  payOnBothSides(house);
  press('0');
  advance(house, 2);
  press('m');
  await eventually(house, () => expect(radio(/^LWW/)).toBeChecked());
  await eventually(house, () => expect(scores()).toContain('Never debited ₹200, failed'));
  await user.click(radio(/^Escrow/));
  await eventually(house, () => expect(scores()[0]).toBe('Approved, all wallets 0 %'));
  expect(house.state().run.settings).toEqual([{ path: 'strategy', value: 'shared-out' }]);

  await user.click(radio('Card'));
  await eventually(house, () => expect(scores()).toContain('Declined later ₹0, passed'));
  expect(screen.queryByRole('radio', { name: /^Escrow/ })).toBeNull();
  expect(screen.getByRole('region', { name: 'Consistency' })).toHaveTextContent('Not checked');
});

it('the saved panel id `bill` opens the reconciliation of payments with balances', async () => {
  const user = userEvent.setup();
  const house = await openSystem('paytm');
  await user.click(radio(/^LWW/));
  await eventually(house, () => expect(radio(/^LWW/)).toBeChecked());
  press('1');
  advance(house, 24);
  press('0');
  advance(house, 2);
  house.theatre.app.actions.openPanel('bill');
  await eventually(house, () => expect(rowsOf('Reconciliation').length).toBeGreaterThan(5));
  // The column must sum to its last row, whether the list is collapsed or expanded.
  const addsUp = (): void => {
    const column = screen
      .getAllByRole('cell')
      .filter((cell) => cell.previousElementSibling)
      .map(({ textContent }) => Number(textContent.replaceAll(/[₹,]/g, '').replace('−', '-')));
    expect(column.slice(0, -1).reduce((a, b) => a + b)).toBe(column.at(-1));
  };
  addsUp();
  await user.click(screen.getByRole('button', { name: /^Show \d+ more/ }));
  addsUp();
  const [key] = screen.getAllByRole('button', { name: /^Show wallet-\d+ on the map/ });
  await user.click(key!);
  await eventually(house, () => expect(house.state().scenario.shown?.key).toBe(key!.textContent));
  await user.click(radio('Wallet'));
  await eventually(house, () => expect(house.state().scenario.shown?.key).toBe('wallet'));
});

it('never calls payments linearizable, and compares the rupees created with and without the bug', async () => {
  const user = userEvent.setup();
  const house = await openSystem('upi');
  advance(house, 2);
  press('2');
  advance(house, 0.5);
  press('q');
  advance(house, 17);
  expect(screen.getByRole('region', { name: 'Consistency' })).toHaveTextContent('Not checked');
  await eventually(house, () => expect(scores()).toContain('Phones on Pending 1'));
  expect(scores()[0]).toBe('Rupees created ₹0, passed');

  await user.click(score(/^Were Pending/));
  const rate = await screen.findByRole('spinbutton', { name: /^Assumed cost/ }, SOON);
  await user.clear(rate);
  expect(rate).toBeInvalid();
  await user.type(rate, '35');
  await eventually(house, () => expect(screen.getByText('1 × ₹35 = ₹35')).toBeVisible());
  await user.keyboard('{Escape}');

  await user.click(screen.getByRole('button', { name: 'Settings' }));
  await user.click(await screen.findByRole('radio', { name: /^Refund on timeout/ }, SOON));
  await eventually(house, () => expect(scores()[0]).toBe('Rupees created ₹300, failed'));
  await user.click(screen.getByRole('button', { name: 'Compare side by side: Injected bug' }));
  await eventually(house, () => {
    expect(scores('Scoreboard: Refund on timeout')[0]).toBe('Rupees created ₹300, failed');
    expect(scores('Scoreboard: No bug')[0]).toBe('Rupees created ₹0, passed');
  });
});

it('the values of a case study’s setting can be selected and compared side by side', async () => {
  const user = userEvent.setup();
  const house = await openSystem('upi');
  await user.click(screen.getByRole('button', { name: 'Settings' }));
  await user.click(await screen.findByRole('radio', { name: /^Retry storm/ }, SOON));
  await eventually(house, () => expect(radio(/^Retry storm/)).toBeChecked());
  await user.click(screen.getByRole('button', { name: 'Compare side by side: Circuit breaker' }));
  await eventually(house, () => {
    expect(scores('Scoreboard: No circuit breaker')).toContain('Phones on Pending 0');
    expect(scores('Scoreboard: With circuit breaker')).toContain('Phones on Pending 0');
  });
  const { checks, raft } = house.theatre.app.comparedApps()[0]!.store.getState().scenario.services[
    'switch'
  ]!;
  expect([checks?.pause, raft?.breaker?.after]).toEqual([SECOND / 2, 5]);
});

it('offers modes and a strategy in one row, with N, R and W under Tunable', async () => {
  const user = userEvent.setup();
  const house = await openSystem('trains');
  for (const name of [/^Tunable/, /^Bounded/, /^AP/, /^CP/]) {
    await user.click(radio(name));
    await eventually(house, () => {
      expect(radio(name)).toBeChecked();
      expect(screen.queryAllByRole('combobox', { name: /^[NRW]\b/ })).toHaveLength(
        name.test('Tunable') ? 3 : 0,
      );
    });
  }
});

it('offers the modes and the ledger’s reconciliation for a scenario that is not a case study', async () => {
  const {
    services,
    clients,
    strategies: _,
    invariants: __,
    ...rest
  } = builtInSystem('paytm')!.scenario;
  const scenario = {
    ...rest,
    name: 'my-wallet',
    timeline: [],
    services: { purse: services['wallet']! },
    clients: clients
      .filter(({ service }) => service === 'wallet')
      .map((one) => ({ ...one, service: 'purse' })),
  };
  const house = await openSystem('my-wallet', scenario);
  payOnBothSides(house);
  await eventually(house, () => expect(scores()).toEqual(['Reconciliation ₹50']));
  expect(radio(/^AP/)).toBeChecked();
});

it('lends a plain copy of a system its controls and names, but not its tries', async () => {
  const house = await openSystem('mine', { ...builtInSystem('upi')!.scenario, name: 'mine' });
  await userEvent.click(await screen.findByRole('radio', { name: /^2PC/ }, SOON));
  await eventually(house, () => expect(radio(/^2PC/)).toBeChecked());
  await eventually(house, () =>
    expect(document.body).toHaveTextContent('The switch logs each step.'),
  );
  expect(screen.queryByText('Show me')).toBeNull();
});

it('pulls the delay down to nothing', async () => {
  const house = await openSystem('whatif');
  const delay = screen.getByRole('slider', { name: /^Delay/ });
  expect(delay).toHaveAttribute('aria-valuetext', '4G');
  fireEvent.change(delay, { target: { value: 0 } });
  await eventually(house, () => expect(house.state().run.settings[0]?.value).toBe('nothing'));
  expect(delay).toHaveAttribute('aria-valuetext', 'No delay');
});

it('offers a view’s own amounts, and counts an edited price in the total', async () => {
  const house = await openSystem('monsoon-2023');
  const [amounts] = await screen.findAllByRole('combobox', { name: /^Asha: / }, SOON);
  expect([...(amounts as HTMLSelectElement).options].map(({ value }) => value).join()).toBe(
    '0,1,2,3',
  );
  advance(house, 48);
  await userEvent.click(score(/^Refused/));
  fireEvent.change(await screen.findByRole('spinbutton', {}, SOON), { target: { value: 7 } });
  await eventually(house, () => {
    const [, refused, , cost] = scores().map((row) => Number(row.replaceAll(/[^0-9]/g, '')));
    expect(refused).toBeGreaterThan(0);
    expect(cost).toBe(7 * refused!);
  });
});
