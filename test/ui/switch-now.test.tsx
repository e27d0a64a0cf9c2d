/** Another rule in mid-run, by roles on the real application: chosen, heard, taken back. */
import { act, fireEvent, screen, within } from '@testing-library/react';
import { expect, it, vi } from 'vitest';
import type { Intervention } from '../../src/engine/index.ts';
import { totals } from '../../src/ui/panels/export/metrics.ts';
import { below } from '../../src/ui/panels/export/picture.ts';
import { en as lanes } from '../../src/words/lanes/en.ts';
import { en as meters } from '../../src/words/meters/en.ts';
import { openHouse, openMenu } from './house.tsx';
import type { House } from './house.tsx';

vi.setConfig({ testTimeout: 120_000 });

/** A chunk is on its way; how long that takes on a busy machine says nothing. */
const SOON = { timeout: 60_000 };
const NOW = 'Switch mid-run';

const switches = (house: House): Intervention[] =>
  house.state().run.interventions.filter(({ kind }) => kind === 'switch');

async function switchTo(house: House, rule: string): Promise<void> {
  openMenu(house);
  fireEvent.click(await screen.findByRole('button', { name: /^Switch mode mid-run/ }, SOON));
  await screen.findByRole('dialog', { name: NOW }, SOON);
  fireEvent.click(screen.getByRole('button', { name: new RegExp(`^From now on: ${rule}`) }));
  house.until(({ slice }) => slice.switched !== null);
  house.settle();
}

/** The rule that is lit. */
const lit = (): string | undefined =>
  within(screen.getByRole('group', { name: /^Mode/ }))
    .getAllByRole<HTMLInputElement>('radio')
    .find(({ checked }) => checked)
    ?.closest('label')
    ?.textContent?.trim();

it('goes on under the other rule from that moment, says so, and can be taken back', async () => {
  const house = await openHouse({ free: true });
  house.until(({ slice }) => slice.time > 500_000);
  expect(lit()).toMatch(/^CP/);
  // Beside the toggle it is offered in a partition only.
  expect(screen.queryByRole('button', { name: NOW })).toBeNull();
  await switchTo(house, 'AP');
  expect(switches(house)).toMatchObject([{ service: 'main', mode: 'ap' }]);
  expect(house.state().mode).toBe('cp');
  expect(lit()).toMatch(/^AP/);
  const told = await screen.findByText('The mode from now on: AP.', {}, SOON);
  expect(told.closest('[role="status"], [aria-live]')).not.toBeNull();
  // The one beside the sentence goes with it.
  fireEvent.click(
    screen.getAllByRole('button', { name: 'Undo' }).find((one) => !one.closest('.toast'))!,
  );
  house.settle();
  const undone = 'Undone: the mode switch. As if it never happened.';
  expect(await screen.findByText(undone, {}, SOON)).toBeInTheDocument();
  house.until(({ slice }) => slice.switched === null);
  house.settle();
  expect(switches(house)).toEqual([]);
  expect(lit()).toMatch(/^CP/);
});

it('is named by all that names the rule: About this run, the totals and the picture', async () => {
  const house = await openHouse({ free: true });
  house.until(({ slice }) => slice.time > 500_000);
  const { openPanel } = house.theatre.app.actions;
  act(() => openPanel('about'));
  await screen.findByText(/a Raft cluster runs in this page/, {}, SOON);
  act(() => openPanel(null));
  await switchTo(house, 'AP');
  act(() => openPanel('about'));
  await screen.findByText(/a Dynamo-style cluster runs in this page/, {}, SOON);
  const { words } = house;
  const rule = totals({ words, meters, state: house.state() }).find(([name]) => name === 'rule');
  expect(rule).toContain('ap');
  expect(below(words, house.state()).at(-1)?.text).toMatch(/^AP/);
});

it('stays in its own run where the other rules stand beside it', async () => {
  const house = await openHouse({ free: true });
  house.until(({ slice }) => slice.time > 500_000);
  await switchTo(house, 'AP');
  fireEvent.click(screen.getByRole('button', { name: house.words.bar.beside }));
  await screen.findByRole('region', { name: lanes.title }, SOON);
  house.settle();
  const rules = screen.getAllByRole<HTMLSelectElement>('combobox', { name: /^Mode of system/ });
  // On a phone the one on screen has its rule above, too.
  expect(rules.map(({ value }) => value)).toEqual(['ap', 'ap', 'cp', 'tunable']);
});

it('is forgotten by whoever chooses a rule for the whole run', async () => {
  const house = await openHouse({ free: true });
  house.until(({ slice }) => slice.time > 500_000);
  await switchTo(house, 'AP');
  fireEvent.click(screen.getByRole('radio', { name: /^CP/ }));
  house.until(({ run, slice }) => run.interventions.length === 0 && slice.switched === null);
  expect(house.state().mode).toBe('cp');
});
