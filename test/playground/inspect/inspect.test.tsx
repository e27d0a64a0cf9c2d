import { act, fireEvent, screen } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import { MUMBAI_FIBRE_IDS } from '../../../src/course/content/systems/bank/scenario.ts';
import { simTimeToHundredths } from '../../../src/ui/text/format.ts';
import { findInspect, inspect, listedRequests } from './inspect.ts';
import { renderFreePlay, renderOpened, renderStage } from '../../ui/shell/render-app.tsx';
import type { RenderedApp } from '../../ui/shell/render-app.tsx';
import { ISLAND, SECOND, partition, pay, runOf } from '../../ui/shell/runs.ts';
import { click, get, press } from '../../ui/shell/user.ts';
import { fakeTaskWorkers, stubTaskWorkers } from '../../ports/task-workers.ts';

// The diagram has tests of its own, so here no worker answers.
stubTaskWorkers(fakeTaskWorkers().open);

const [CUT, HEAL] = partition(ISLAND, 2 * SECOND, 24 * SECOND);

/** Over 200 requests in the window, which is more than the page holds at once. */
async function afterPartition(): Promise<RenderedApp> {
  const ui = await renderFreePlay();
  const interventions = [CUT!, pay(3 * SECOND, 'asha', 100), HEAL!];
  act(() => {
    ui.actions.showRun(
      runOf({ mode: 'ap', settings: [{ path: 'traffic', value: 'light' }], interventions }),
      26 * SECOND,
    );
    ui.actions.play(false);
  });
  ui.settleAfter(({ summary, seekStatus }) => seekStatus === null && summary.time === 26 * SECOND);
  await inspect(ui, 'Requests');
  await listedRequests(ui);
  return ui;
}

const grid = () => screen.getByRole('grid');
const total = () => Number(grid().getAttribute('aria-rowcount')) - 1;
const selectedRow = () => screen.getByRole('row', { selected: true });
const selectedTab = () => screen.getByRole('tab', { selected: true });

test('each released panel id opens its tab', async () => {
  const ui = await renderFreePlay();
  for (const [tab, ...ids] of [
    ['Why', 'why', 'ladder', 'cases', 'bill'],
    ['Requests', 'operations', 'payments'],
    ['Replicas', 'inspector'],
    ['Messages', 'feed'],
    ['Metrics', 'measures', 'series'],
    ['Incident', 'incident'],
  ] as const) {
    for (const id of ids) {
      await ui.openPanel(id, 'Inspect');
      await act(() => vi.dynamicImportSettled());
      expect(selectedTab(), id).toHaveTextContent(tab);
    }
  }
});

test('arrow keys move between the tabs, and the drawer opens again where it was closed', async () => {
  const ui = await renderFreePlay();
  await inspect(ui, 'Requests');
  press('ArrowRight', selectedTab());
  expect(screen.getByRole('tab', { name: 'Replicas' })).toHaveFocus();
  press('Escape', selectedTab());
  expect(screen.queryByRole('dialog')).toBeNull();
  click('Inspect');
  await findInspect();
  await ui.eventually(() => expect(get.table(/^All logs/)).toBeVisible());
});

test('each count lists as many requests as the whole run has, with those that wait, also after a seek and in another mode', async () => {
  const ui = await afterPartition();
  const sent = () => ui.state().summary.operations.length;
  expect(ui.state().summary.wholeRun.waiting).toBeGreaterThan(0);
  for (const figure of ['anomalies', 'staleRead', 'lostWrite', 'waiting', 'requests'] as const) {
    const count = figure === 'requests' ? sent() : ui.state().summary.wholeRun[figure];
    click(ui.words.outcomes.count[figure]({ count }), get.group('Show only'));
    await listedRequests(ui);
    expect(total(), figure).toBe(count);
  }
  const all = total();
  act(() => ui.actions.seekAndPause(10 * SECOND));
  await ui.eventually(() => expect(total()).toBeLessThan(all));
  expect(total()).toBe(sent());
  fireEvent.click(get.radio(/^CP/, get.dialog('Inspect')));
  await ui.eventually(() => expect(grid()).toHaveTextContent('Refused'));
  expect(total()).toBe(sent());
  expect(get.region('Headline figures')).toHaveTextContent('Linearizable');
});

test('the keyboard reaches both ends of a long list, of which few rows are drawn', async () => {
  const ui = await afterPartition();
  const { operations } = ui.state().summary;
  for (const ids of [[], operations.map(({ id }) => id)]) {
    act(() => ui.actions.openPanel('operations', ids));
    expect((await listedRequests(ui)).length).toBeLessThan(30);
    expect(total()).toBeGreaterThan(200);
    const second = operations[1]!;
    press('Home', grid());
    press('ArrowDown', grid());
    ui.settle();
    expect(selectedRow().firstChild?.textContent).toBe(simTimeToHundredths(second.invokedAt));
    expect(grid()).toHaveAttribute('aria-activedescendant', selectedRow().id);
    press('End', grid());
    ui.settle();
    expect(selectedRow()).toHaveAttribute('aria-rowindex', String(total() + 1));
  }
});

test('a figure selects the user’s own request, whose client’s requests can be listed alone', async () => {
  const ui = await afterPartition();
  await inspect(ui, 'Metrics');
  click(/^South: /, await screen.findByRole('region', { name: 'Totals' }));
  await listedRequests(ui);
  expect(get.region('Selected request')).toHaveTextContent('Asha: pay ₹100');
  click('Only this client');
  expect(await listedRequests(ui)).toEqual([expect.stringContaining('Ashapay ₹100')]);
});

test('Replicas has every service, also those that only other services call', async () => {
  const ui = await renderStage('upi');
  const panel = await inspect(ui, 'Replicas');
  click('Delhi bank', get.group('Service', panel));
  await ui.eventually(() => get.button('Delhi bank 3', get.group('Replica', panel)));
  expect(ui.state().inspectedHost).toBe(ui.state().scenario.services['bank-delhi']!.hosts[0]);
});

test('in a split brain, Requests counts the old primary’s writes as at risk, as the bank’s table does', async () => {
  const ui = await renderOpened('bank');
  const settings = [{ path: 'strategy', value: 'async' }];
  const interventions = [{ kind: 'cut' as const, at: SECOND, fibres: MUMBAI_FIBRE_IDS }];
  act(() => {
    ui.actions.openRun(runOf({ scenario: 'bank', settings, interventions }), 12 * SECOND);
    ui.actions.play(false);
  });
  ui.settleAfter(({ summary, seekStatus }) => seekStatus === null && summary.time === 12 * SECOND);
  await inspect(ui, 'Requests');
  const { count } = ui.words.outcomes;
  const atRisk = count.atRisk({ count: ui.state().summary.wholeRun.lostWrite });
  await ui.eventually(() =>
    expect(document.querySelector('.headline-figures')).toHaveTextContent(atRisk),
  );
  const counts = document.querySelector('.request-counts');
  expect(counts).toHaveTextContent(atRisk);
  expect(counts).not.toHaveTextContent(/\d lost/);
});
