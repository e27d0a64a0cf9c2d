/** The page of a wallet, cards and NEFT, on the real engine. */
import { fireEvent, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it, vi } from 'vitest';
import type { State } from '../../src/store/state/state.ts';
import { openHouse } from './house.tsx';
import type { House } from './house.tsx';

vi.setConfig({ testTimeout: 120_000 });
const SOON = { timeout: 60_000 };

async function openPaytm(): Promise<House> {
  const house = await openHouse({ free: true });
  const { actions } = house.theatre.app;
  actions.openStage('paytm');
  house.until(({ scenario, replaying }) => scenario.name === 'paytm' && replaying === null);
  actions.setSpeed(4);
  actions.play(true);
  house.until(({ playhead }) => playhead > 1_000_000);
  await screen.findByRole('radiogroup', { name: 'Pay by' }, SOON);
  return house;
}

const press = (key: string) => fireEvent.keyDown(document.body, { key });
const phone = (name: string) =>
  screen.getByRole('region', { name: new RegExp(`^${name}’s phone`) });
const board = () => screen.getByRole('region', { name: 'Verdict' });
const answered = ({ slice }: State): number =>
  slice.phones.filter(({ last }) => last?.outcome != null).length;
const found = (kind: string) => (state: State) =>
  state.replaying === null && state.slice.meters.bill?.conflicts[0]?.kind === kind;

it('by keys alone both pay from one wallet; the list says who, and its sum is the difference', async () => {
  const user = userEvent.setup();
  const house = await openPaytm();
  press('1');
  house.until(({ slice }) => slice.groups.length > 1);
  press('q');
  press('w');
  house.until((state) => answered(state) === 2);
  expect(board()).toHaveTextContent('₹50 below zero.Approved: ₹350. Covered: ₹300.');
  await user.click(screen.getByRole('button', { name: 'See the list' }));
  const list = await screen.findByRole('table', { name: 'Reconciliation: Wallet' }, SOON);
  const rows = within(list).getAllByRole('row');
  expect(rows.slice(1).map((row) => row.textContent)).toEqual([
    'Below zero: owed to the wallet (1)',
    expect.stringMatching(
      /^Divya, Bengaluru, .*: ₹200 Kabir, Delhi, .*: ₹150 The wallet had ₹300\. ₹50$/,
    ),
    'Sum₹50',
  ]);
  await user.keyboard('{Escape}');

  // The same hands under the other rules.
  press('m');
  house.until(({ scenario }) => scenario.services['wallet']?.keys?.['wallet']?.join !== 'merge');
  house.until((state) => state.replaying === null && answered(state) === 2);
  expect(board()).toHaveTextContent(/^₹(200|150) may be overwritten\./);
  press('0');
  house.until(found('forgotten'));
  expect(board()).toHaveTextContent(/^₹(200|150) paid, never debited\./);
  await user.selectOptions(screen.getByLabelText('The wallet’s mode'), 'Escrow: city shares');
  house.until(({ slice }) => slice.phones.every(({ last }) => last?.outcome === 'failed'));
  expect(phone('Kabir')).toHaveTextContent('Failed over this replica’s share');
  expect(board()).toHaveTextContent('The ledger balances.');
});

it.runIf(process.env['PROVE'])(
  'a terminal that is cut off approves what is small, and the bank declines it afterwards',
  async () => {
    const user = userEvent.setup();
    const house = await openPaytm();
    const pay = async (name: string, amount: number): Promise<void> => {
      await user.selectOptions(within(phone(name)).getByRole('combobox'), String(amount));
      const before = house.state().slice.operations.length;
      await user.click(within(phone(name)).getByRole('button', { name: new RegExp(`₹${amount}`) }));
      house.until(({ slice }) => slice.operations[before]?.outcome != null);
    };
    await user.click(screen.getByRole('radio', { name: 'Card' }));
    house.until(({ slice }) => slice.phones[0]?.client === 'divya-card');
    await pay('Divya', 400);
    expect(phone('Divya')).toHaveTextContent('Paidapproved by the bank');
    press('1');
    house.until(({ slice }) => slice.groups.length > 1);
    await pay('Kabir', 600);
    expect(phone('Kabir')).toHaveTextContent('Needs network');
    await pay('Kabir', 300);
    expect(phone('Kabir')).toHaveTextContent(/Paid offline.*the bank hasn’t heard yet/);
    press('0');
    house.until(({ slice }) => slice.meters.bill?.phones['kabir-card']?.fate === 'refused');
    expect(phone('Kabir')).toHaveTextContent(/Paid offline.*the shop’s loss/);
    expect(board()).toHaveTextContent('₹300 declined afterwards.');

    await user.click(screen.getByRole('radio', { name: 'NEFT' }));
    house.until(({ slice }) => slice.phones[0]?.client === 'divya-neft');
    press('w');
    house.until(found('waiting'));
    house.until(({ slice }) => slice.meters.bill?.phones['kabir-neft']?.fate === 'taken');
    expect(phone('Kabir')).toHaveTextContent(/Accepted.*paid at [12]0\.0\ss/);
  },
);
