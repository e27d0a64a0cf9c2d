import { act, fireEvent, screen, within } from '@testing-library/react';
import { expect, it } from 'vitest';
import type { Intervention } from '../../../src/engine/index.ts';
import { totals } from '../../../src/features/share/export/metrics.ts';
import { en as lanes } from '../../../src/i18n/compare/en.ts';
import { en as meters } from '../../../src/i18n/meters/en.ts';
import { renderApp } from '../../shell/render-app.tsx';
import type { RenderedApp } from '../../shell/render-app.tsx';
import { click, get } from '../../shell/user.ts';
import { openSettings } from './protocol-settings.ts';

const NOW = 'Switch mid-run';

const switches = (house: RenderedApp): Intervention[] =>
  house.state().run.interventions.filter(({ kind }) => kind === 'switch');

async function switchTo(house: RenderedApp, rule: string): Promise<void> {
  await openSettings(NOW);
  click(new RegExp(`^From now on: ${rule}`));
  house.settleAfter(({ summary }) => summary.switchedMode !== null);
}

const selectedMode = (): string | undefined =>
  within(get.group(/^Mode/))
    .getAllByRole<HTMLInputElement>('radio')
    .find(({ checked }) => checked)
    ?.closest('label')
    ?.textContent?.trim();

it('the user can switch from CP to AP in the middle of a run, and undo the switch', async () => {
  const house = await renderApp({ free: true });
  house.until(({ summary }) => summary.time > 500_000);
  expect(selectedMode()).toMatch(/^CP/);
  await switchTo(house, 'AP');
  expect(switches(house)).toMatchObject([{ service: 'main', mode: 'ap' }]);
  expect(house.state().mode).toBe('cp');
  expect(selectedMode()).toMatch(/^AP/);
  const notice = await screen.findByText('The mode from now on: AP.');
  expect(notice.closest('[role="status"], [aria-live]')).not.toBeNull();
  // Uses the toolbar's Undo, because the toast's button disappears with the toast.
  fireEvent.click(
    screen.getAllByRole('button', { name: 'Undo' }).find((one) => !one.closest('.toast'))!,
  );
  house.settle();
  const undone = 'Undone: the mode switch. As if it never happened.';
  expect(await screen.findByText(undone)).toBeInTheDocument();
  house.settleAfter(({ summary }) => summary.switchedMode === null);
  expect(switches(house)).toEqual([]);
  expect(selectedMode()).toMatch(/^CP/);
});

it('after a mid-run switch from CP to AP, “About this run” and the exports name the new mode', async () => {
  const house = await renderApp({ free: true });
  house.until(({ summary }) => summary.time > 500_000);
  const { openPanel } = house.actions;
  act(() => openPanel('about'));
  await screen.findByText(/a Raft cluster runs in this page/);
  act(() => openPanel(null));
  await switchTo(house, 'AP');
  act(() => openPanel('about'));
  await screen.findByText(/a Dynamo-style cluster runs in this page/);
  const { words } = house;
  const rule = totals({ words, metricsText: meters, state: house.state() }).find(
    ([name]) => name === 'rule',
  );
  expect(rule).toContain('ap');
});

it('the side-by-side view compares three different modes even if the run switched mode partway through', async () => {
  const house = await renderApp({ free: true });
  house.until(({ summary }) => summary.time > 500_000);
  await switchTo(house, 'AP');
  click(house.words.bar.beside);
  await screen.findByRole('region', { name: lanes.title });
  house.settle();
  const modeSelects = screen.getAllByRole<HTMLSelectElement>('combobox', {
    name: /^Mode of system/,
  });
  // There are four selectors for three runs, because the main run has a second one for narrow screens.
  expect(modeSelects.map(({ value }) => value)).toEqual(['ap', 'ap', 'cp', 'tunable']);
});

it('choosing a consistency mode for the whole run removes mid-run mode switches', async () => {
  const house = await renderApp({ free: true });
  house.until(({ summary }) => summary.time > 500_000);
  await switchTo(house, 'AP');
  fireEvent.click(get.radio(/^CP/));
  house.until(
    ({ run, summary }) => run.interventions.length === 0 && summary.switchedMode === null,
  );
  expect(house.state().mode).toBe('cp');
});
