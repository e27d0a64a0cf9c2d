import { act, fireEvent, within } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import * as fc from 'fast-check';
import { SessionState } from '../../../../src/engine/checker/session-state.ts';
import { sessionStatusOf } from '../../../../src/playground/inspect/why/sessions.tsx';
import { renderApp, renderPlayed, renderRun } from '../../../ui/shell/render-app.tsx';
import type { RenderedApp } from '../../../ui/shell/render-app.tsx';
import {
  CUT,
  DOUBLE_SPEND,
  ISLAND,
  check,
  ms,
  pay,
  runOf,
  simulated,
} from '../../../ui/shell/runs.ts';
import { change, click, get, openPhone, textsByRole, textsOf } from '../../../ui/shell/user.ts';
import { findInspect, inspect, listedRequests } from '../inspect.ts';
import { chosenSettings } from '../../../app/chosen-settings.ts';

const expectMatchesEngine = (ui: RenderedApp): void => {
  ui.settle();
  const { summary, run } = ui.state();
  const simulation = simulated(run, summary.time);
  const { formal, freshness, epoch } = simulation.measures();
  expect({
    formal: summary.formalAvailability,
    freshness: summary.freshness,
    epoch: summary.epoch,
  }).toEqual({
    formal,
    freshness,
    epoch,
  });
};

const openNumbers = (ui: RenderedApp) => inspect(ui, 'Metrics');

describe('total, sticky and majority availability in the Metrics panel', () => {
  it('a refusal on the minority side violates total and sticky availability, but not majority availability', async () => {
    const ui = await renderPlayed(runOf({ mode: 'cp', interventions: DOUBLE_SPEND }), ms(3500));
    expectMatchesEngine(ui);
    const dialog = await openNumbers(ui);
    const terms = textsOf(dialog.querySelectorAll('dt'));
    const counts = textsOf(dialog.querySelectorAll('dd'));
    expect(terms).toEqual([
      'Total availability: every running replica answers every request (the A of CAP)',
      'Sticky availability: a client that keeps to one running replica is answered',
      'Majority availability: a client that can reach a majority is answered',
    ]);
    expect(counts).toEqual([
      '1 of 2 answered: not each time',
      '1 of 2 answered: not each time',
      '1 of 1 answered: yes, so far',
    ]);
  });

  it('the panel shows “not tried yet” for all three until a request has been made', async () => {
    const ui = await renderApp({ free: true });
    const dialog = await openNumbers(ui);
    expect(textsOf(dialog.querySelectorAll('dd'))).toEqual([
      'not tried yet',
      'not tried yet',
      'not tried yet',
    ]);
  });
});

describe('the counts of fresh reads and of violations in the Metrics panel', () => {
  it('the panel counts recent fresh reads, and counts the violations that occurred after convergence', async () => {
    const interventions = [
      CUT,
      pay(ms(2600), 'asha', 400),
      pay(ms(2700), 'ravi', 300),
      check(ms(2900), 'asha'),
      { kind: 'heal', at: ms(3500), fibres: ISLAND } as const,
      check(ms(6500), 'asha'),
      check(ms(6500), 'ravi'),
    ];
    const ui = await renderPlayed(runOf({ mode: 'ap', interventions }), ms(7500));
    expectMatchesEngine(ui);
    const dialog = await openNumbers(ui);
    expect(dialog).toHaveTextContent('2 of 3 reads of the last 10 seconds were fresh, not stale.');
    // The only violation is client Asha's read after the partition heals, which reveals that her payment was lost.
    expect(dialog).toHaveTextContent(/Since the replicas converged at 3\.6 s: 1 violation\./);
    click(/^2 of 3 reads/, dialog);
    expect(await listedRequests(ui)).toHaveLength(3);
    const again = await openNumbers(ui);
    click(/^Since the replicas converged/, again);
    expect(await listedRequests(ui)).toEqual([expect.stringContaining('Ashacheck')]);
  });
});

/** Clients Asha and Ravi both pay while South Mumbai is partitioned; then the partition heals. */
const crisis = [
  pay(ms(1200), 'asha', 100),
  CUT,
  pay(ms(2600), 'asha', 400),
  pay(ms(2700), 'ravi', 300),
  check(ms(2900), 'asha'),
  { kind: 'heal', at: ms(3500), fibres: ISLAND } as const,
];

describe('the list of operations behind a count in the Metrics panel', () => {
  it('clicking an availability count opens the list', async () => {
    const ui = await renderPlayed(runOf({ mode: 'cp', interventions: DOUBLE_SPEND }), ms(3500));
    const drawer = await openNumbers(ui);
    click('1 of 1 answered: yes, so far', drawer);
    expect(await listedRequests(ui)).toEqual([expect.stringContaining('Ravipay ₹300')]);
    const again = await openNumbers(ui);
    fireEvent.click(
      within(again).getAllByRole('button', { name: '1 of 2 answered: not each time' })[0]!,
    );
    expect(await listedRequests(ui)).toEqual([
      expect.stringContaining('Ashapay ₹400'),
      expect.stringContaining('Ravipay ₹300'),
    ]);
  });
});

describe('the Metrics panel', () => {
  it('shows the run’s latencies, and clicking one lists the operations at least that slow', async () => {
    const ui = await renderPlayed(runOf({ mode: 'ap', interventions: crisis }), ms(5500));
    const drawer = await openNumbers(ui);
    const { latency } = ui.state().summary.meters;
    const table = get.table('Latency', drawer);
    const payments = get.row(/^Write/, table);
    expect(payments).toHaveTextContent(`Write3${Math.round((latency.write.p50 ?? 0) / 1000)}`);
    // The count, p50 and the maximum: three writes are too few for a p99.
    const links = within(payments).getAllByRole('button');
    expect(links).toHaveLength(3);
    fireEvent.click(links[2]!);
    const max = ui
      .state()
      .summary.operations.filter(({ op, outcome }) => op.f !== 'read' && outcome === 'ok')
      .filter(
        (operation) => operation.finishedAt - operation.invokedAt >= (latency.write.max ?? 0),
      );
    expect(await listedRequests(ui)).toHaveLength(max.length);
  });

  it('counts a payment declined for insufficient funds as answered, but excludes it from write latency', async () => {
    const ui = await renderPlayed(
      runOf({ mode: 'ap', interventions: [pay(500, 'asha', 900)] }),
      ms(1500),
    );
    const drawer = await openNumbers(ui);
    const table = get.table('Latency', drawer);
    expect(get.row(/^Write/, table)).toHaveTextContent(/^Write0/);
    expect(drawer).toHaveTextContent('1 payment was told no: an answer as well');
  });

  it('reports message cost and convergence after a partition in AP mode', async () => {
    const ui = await renderPlayed(runOf({ mode: 'ap', interventions: crisis }), ms(5500));
    const drawer = await openNumbers(ui);
    const { traffic } = ui.state().summary.meters;
    expect(drawer).toHaveTextContent(
      `${(traffic.sent / traffic.answered).toFixed(1)} of every kind`,
    );
    expect(drawer).toHaveTextContent(/after the repair the replicas had converged/);
    expect(drawer).toHaveTextContent(
      'None: every running replica holds the newest version of every key.',
    );
    expect(drawer).toHaveTextContent('None are waiting.');
  });

  it('reports lagging replicas and pending hinted handoffs during a partition', async () => {
    const ui = await renderPlayed(
      runOf({ mode: 'ap', interventions: crisis.slice(0, -1) }),
      ms(4200),
    );
    const drawer = await openNumbers(ui);
    const { divergence, hints } = ui.state().summary.meters;
    expect(drawer).toHaveTextContent(`${divergence.replicas} of 5 replicas are behind, on 1 key.`);
    expect(within(drawer).getAllByRole('button', { name: /^Inspect/ })).toHaveLength(hints.length);
    expect(drawer).toHaveTextContent(
      'The network is still partitioned: convergence is measured from the repair.',
    );
  });

  it('shows each client’s session guarantees, with evidence for a violation', async () => {
    const others = ['nariman-point', 'worli', 'andheri', 'vashi'];
    const interventions = [
      ...others.map((host, i) => {
        return { kind: 'block', at: ms(1600) + i, pairs: [[host, 'bkc']] } as const;
      }),
      pay(ms(2600), 'asha', 100),
      check(ms(3000), 'asha'),
      { kind: 'move', at: ms(4000), client: 'asha', host: 'bkc' } as const,
      check(ms(4500), 'asha'),
    ].map((intervention) => JSON.parse(JSON.stringify(intervention)));
    const ui = await renderPlayed(runOf({ mode: 'ap', interventions }), ms(5500));
    const name = 'A session guarantee was violated';
    expect(within(openPhone('Ravi')).queryByRole('button', { name })).toBeNull();
    click(name, openPhone('Asha'));
    const drawer = await findInspect();
    const asha = within(await within(drawer).findByRole('table', { name: 'Asha' }));
    const own = asha.getByRole('row', { name: /^Read-your-writes/ });
    expect(own).toHaveTextContent('Violated, 1 of the 2 times it was put to the test');
    expect(own).toHaveTextContent(
      /Asha had been told “Paid”\. At 4\.\d\d s the answer was ₹600, from before that\./,
    );
    expect(asha.getByRole('row', { name: /^Monotonic writes/ })).toHaveTextContent(
      'Not put to the test yet, so this says nothing',
    );
    click('Show these 2 operations', own);
    expect(await listedRequests(ui)).toEqual([
      expect.stringContaining('Ashapay ₹100'),
      expect.stringContaining('Ashacheck'),
    ]);
  });

  it('shows the checker’s verdict for a session guarantee, including `unknown`', async () => {
    await fc.assert(
      fc.property(fc.nat(5), fc.nat(5), fc.nat(5), (violations, readsUndecided, fresh) => {
        const session = new SessionState();
        const readsChecked = violations + readsUndecided + fresh;
        Object.assign(session.guarantees['monotonic-reads'], {
          readsChecked,
          readsUndecided,
          violations,
        });
        const status = session.status('monotonic-reads');
        const painted = { broken: 'violated', held: 'ok', vacuous: 'unknown', unknown: 'unknown' };
        expect(painted[sessionStatusOf(status)]).toBe(status.verdict);
      }),
    );
  });

  it('shows up-to-date request counts when playback is paused, even after thousands of requests', async () => {
    const ui = await renderApp({ free: true });
    const { actions } = ui;
    const settings = [{ path: 'crowd.size', value: 200 }];
    actions.openFile(JSON.stringify(runOf({ mode: 'ap', settings })));
    ui.until(({ run }) => chosenSettings(run).length === 1);
    const drawer = await openNumbers(ui);
    actions.setSpeed(1);
    actions.play(true);
    ui.until(({ summary }) => summary.operations.length > 2500);
    const counted = (): number[] => {
      const table = get.table('Latency', drawer);
      return within(table)
        .getAllByRole('row')
        .slice(1)
        .map((row) => Number(row.children[1]?.textContent?.replaceAll(',', '')));
    };
    expect(counted()[0]).toBeGreaterThan(500);
    act(() => actions.play(false));
    ui.settle();
    const { read, write } = ui.state().summary.meters.latency;
    expect(counted()).toEqual([read.count, write.count]);
  });

  it('gives the same chart values through the keyboard slider and the table view', async () => {
    const ui = await renderRun(runOf({ mode: 'ap', interventions: crisis }), ms(5500));
    const drawer = await openNumbers(ui);
    const title = 'Divergence over time';
    const chart = within(drawer).getByRole('figure', { name: title });
    const moment = within(chart).getByRole('slider', { name: title });
    change(moment, '2');
    expect(moment).toHaveAttribute(
      'aria-valuetext',
      expect.stringMatching(/^2–3 s, .*, partition$/),
    );
    for (const other of within(drawer).getAllByRole('slider')) {
      expect(other.getAttribute('aria-valuetext')).toMatch(/^2–3 s, /);
    }
    const said = moment.getAttribute('aria-valuetext') ?? '';
    click(`Read as a table: ${title}`, chart);
    const table = get.table(title, chart);
    const heads = textsByRole('columnheader', table);
    expect(heads).toEqual(['When', 'replicas behind', 'keys that differ', 'Faults']);
    const cells = textsOf(get.row(/^2–3 s/, table).children);
    expect(said).toBe(
      `${cells[0]}, replicas behind ${cells[1]}, keys that differ ${cells[2]}, ${cells[3]}`,
    );
    click(`Show as a chart: ${title}`, chart);
    click('Back to now', chart);
    expect(within(chart).getByRole('slider').getAttribute('aria-valuetext')).toMatch(/^5–6 s/);
  });

  it.each(['hi-Latn', 'hi'] as const)('is translated into %s', async (language) => {
    const ui = await renderApp({ free: true, language });
    const drawer = await openNumbers(ui);
    ui.settle();
    expect(within(drawer).getAllByRole('figure')).toHaveLength(3);
    expect(drawer.textContent).not.toMatch(/undefined|\bheld\b|answered|per second/);
  });
});
