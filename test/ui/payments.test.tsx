/** The page of a switch between banks, on the real engine. */
import { fireEvent, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it, vi } from 'vitest';
import { resolveScenario } from '../../src/engine/index.ts';
import type { Run } from '../../src/engine/index.ts';
import { changesTo, setupOf } from '../../src/store/run/payment-settings.ts';
import { tuned } from '../../src/store/run/tuning.ts';
import type { Language } from '../../src/store/state/state.ts';
import { loadPayments } from '../../src/words/load-payments.ts';
import { openHouse } from './house.tsx';
import type { House } from './house.tsx';

vi.setConfig({ testTimeout: 120_000 });
const SOON = { timeout: 60_000 };
const SECOND = 1_000_000;

async function openUpi(language: Language = 'en'): Promise<House> {
  const house = await openHouse({ free: true, language });
  const { actions } = house.theatre.app;
  actions.openStage('upi');
  house.until(({ scenario, replaying }) => scenario.name === 'upi' && replaying === null);
  actions.setSpeed(10);
  actions.play(true);
  house.until(({ playhead }) => playhead > 2 * SECOND);
  await screen.findByRole('region', { name: (await loadPayments(language)).way.title }, SOON);
  return house;
}

const press = (key: string) => fireEvent.keyDown(document.body, { key });
const phone = () => screen.getByRole('region', { name: /^Meera’s phone/ });
const way = () => screen.getByRole('region', { name: 'What the phone cannot see' });
const board = () => screen.getByRole('region', { name: 'Verdict' });
const caption = (): string => document.querySelector('p.caption')?.textContent ?? '';
const followed = ({ slice }: ReturnType<House['state']>) => slice.payments?.phones['meera'];

it('by keys alone: a payment is Pending, the phone knows less than the switch, and it ends as paid', async () => {
  const house = await openUpi();
  press('1');
  house.until(({ slice }) => slice.groups.length > 1);
  expect(caption()).toBe('Network partition: Bengaluru bank is cut off. The others go on.');
  press('q');
  house.until((state) => followed(state)?.learned?.last != null);
  expect(phone()).toHaveTextContent(
    /Pending · ₹300 to Divya · don’t pay again Debited\. The credit to Divya is not confirmed\. Next check in \d+\ss\./,
  );
  expect(way()).toHaveTextContent(/debited ₹300.*timeout; retry in.*credited nothing/);
  expect(board()).toHaveTextContent(/Every rupee adds up\.₹14,700 on accounts, ₹300 in flight/);
  house.until((state) => followed(state)!.way[1]!.attempts === 3);
  press('0');
  house.until(({ slice }) => slice.groups.length === 1);
  expect(caption()).toBe('All is repaired. The switch learns that at its next retry.');
  house.until((state) => followed(state)?.stage === 'paid');
  expect(way()).toHaveTextContent(/heard at 4\d\.\d\ss: paid.*credited ₹300/);
  expect(phone()).toHaveTextContent('Pending');
  expect(caption()).toBe('The switch knows how it ended. The phone has yet to ask.');
  house.until((state) => followed(state)?.learned?.told === 'ok');
  expect(phone()).toHaveTextContent(/Paid after 46\.\d\ss/);
});

it('refunding at once makes money where only the answers are lost, and another flow ends that', async () => {
  const user = userEvent.setup();
  const house = await openUpi();
  press('2');
  house.until(({ slice }) => slice.faults.blocked.length > 0);
  expect(caption()).toBe('One-way partition: Bengaluru bank gets calls, but its replies are lost.');
  await user.click(screen.getByRole('button', { name: 'Meera: Pay Divya ₹300' }));
  house.until((state) => followed(state)?.stage === 'deemed');
  await user.click(screen.getByRole('button', { name: 'Retries, circuit breaker' }));
  const panel = await screen.findByRole('dialog', { name: 'Where the money is' }, SOON);
  expect(within(panel).getByRole('row', { name: /Bengaluru bank: credit ₹300/ })).toHaveTextContent(
    'none yet',
  );
  await user.click(within(panel).getByRole('checkbox', { name: /^Injected bug: refund at once/ }));
  await waitFor(() => expect(house.state().run.settings).toHaveLength(1), SOON);
  house.until(({ slice }) => slice.payments?.money?.made === 300);
  await user.keyboard('{Escape}');
  expect(board()).toHaveTextContent('₹300 came from nowhere.');
  await user.click(screen.getByRole('radio', { name: /^Compensate/ }));
  house.until((state) => followed(state)?.stage === 'cancelling');
  expect(board()).toHaveTextContent('Every rupee adds up.');
});

it('shows the circuit breaker beside the phone, and tells the phone that nothing was taken', async () => {
  const house = await openUpi();
  const { actions } = house.theatre.app;
  const breaker = { after: 1, pause: 30 * SECOND };
  actions.tune(
    Object.entries(breaker).map(([name, value]) => ({
      path: `services.switch.raft.breaker.${name}`,
      value,
    })),
  );
  await waitFor(() => expect(house.state().run.settings).toHaveLength(2), SOON);
  const becomes = (state: string) => {
    house.until(({ slice }) => slice.payments?.banks.at(-1)?.breaker === state);
    expect(phone()).toHaveTextContent(`Circuit breaker ${state}:`);
  };
  becomes('closed');
  press('1');
  house.until(({ slice }) => slice.groups.length > 1);
  press('q');
  becomes('open');
  house.until((state) => followed(state)?.outcome === 'unknown');
  press('q');
  house.until((state) => followed(state)?.outcome === 'failed');
  expect(phone()).toHaveTextContent(
    /Failed.*Nothing was debited\. The circuit breaker.*Pending: 1\./,
  );
  becomes('half-open');
  press('0');
  becomes('closed');
});

it.each(['hi-Latn', 'hi'] as const)('says a payment in %s', async (language) => {
  const house = await openUpi(language);
  press('q');
  house.until((state) => followed(state)?.outcome === 'ok');
  const { way: says } = await loadPayments(language);
  const text = screen.getByRole('region', { name: says.title }).textContent;
  expect(text).toContain(says.gave({ amount: 300 }));
  expect(text).not.toMatch(/bank-|undefined/);
});

it('takes back one part of a strategy, and keeps the others', () => {
  const settings = [{ path: 'strategy', value: 'storm-breaker' }];
  const run: Run = { scenario: 'upi', settings, seed: 1, interventions: [], engineRevision: 4 };
  const scenarioOf = (of: Run) => {
    const resolved = resolveScenario(of);
    if (!resolved.ok) throw new Error(resolved.problem.path);
    return resolved.value;
  };
  const changes = changesTo({ run, scenario: scenarioOf(run) }, { breaker: false });
  expect(setupOf(scenarioOf(tuned({ run, parked: [] }, changes).run))).toMatchObject({
    checks: 'storm',
    breaker: false,
  });
  // The same where a file says so itself.
  const filed = { ...run, scenario: scenarioOf(run), settings: [] };
  const off = changesTo({ run: filed, scenario: filed.scenario }, { breaker: false });
  expect(setupOf(scenarioOf(tuned({ run: filed, parked: [] }, off).run)).breaker).toBe(false);
});
