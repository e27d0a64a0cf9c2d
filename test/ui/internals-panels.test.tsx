import { act, fireEvent, screen, within } from '@testing-library/react';
import { describe, expect, it, vi } from 'vitest';
import type { State } from '../../src/store/state/state.ts';
import { PANEL_LABELS } from '../../src/i18n/panels/labels.ts';
import { renderApp, openMenu } from './render-app.tsx';
import type { RenderedApp } from './render-app.tsx';

vi.setConfig({ testTimeout: 120_000 });

/** Generous timeout, because lazy chunks load slowly on a busy machine. */
const SOON = { timeout: 60_000 };

const press = (key: string): void => {
  fireEvent.keyDown(document.body, { key });
};
const click = (name: string | RegExp): void => {
  fireEvent.click(screen.getByRole('button', { name }));
};
const answered = (house: RenderedApp, count: number): void =>
  house.until(
    ({ slice }) => slice.operations.filter(({ outcome }) => outcome !== null).length >= count,
  );

async function open(house: RenderedApp, row: RegExp, title: string | RegExp): Promise<HTMLElement> {
  openMenu(house);
  click(row);
  const panel = await screen.findByRole('dialog', { name: title }, SOON);
  house.settle();
  return panel;
}

const lines = (panel: HTMLElement): string[] =>
  within(panel)
    .queryAllByRole('listitem')
    .map((line) => line.textContent ?? '');

/** Partitions South Mumbai, lets Asha request ₹400 and Ravi ₹300, then pauses. */
function crisis(house: RenderedApp): void {
  house.settle();
  press('1');
  house.until(({ slice }) => slice.time > (slice.cutSince ?? Infinity) + 1_500_000);
  press('q');
  answered(house, 1);
  press('w');
  answered(house, 2);
  // Gives the last write time to replicate.
  const [{ finishedAt } = { finishedAt: 0 }] = house.state().slice.operations.slice(-1);
  house.until(({ slice }) => slice.time > finishedAt + 300_000);
  press(' ');
  house.settle();
}

describe('the event log', () => {
  it('lists events newest first, each with a timestamp', async () => {
    const house = await renderApp({ free: true });
    crisis(house);
    const panel = await open(house, /^Event log/, 'Event log');
    const events = lines(panel);
    const at = (part: string): number => events.findIndex((line) => line.includes(part));
    expect(at('Ravi is told: Paid, ₹300 left.')).toBeGreaterThanOrEqual(0);
    expect(at('Nariman Point refuses Asha’s payment of ₹400')).toBeGreaterThan(at('Ravi is told'));
    expect(at('Cut: the Mahim causeway cable')).toBeGreaterThan(at('Nariman Point refuses'));
    expect(at('is elected leader with 3 of 5 votes')).toBeGreaterThan(at('Cut: '));
    for (const line of events) expect(line).toMatch(/^\d+\.\d{3}\u00a0s/);
  });

  it('seeks to a clicked event and back without changing the run', async () => {
    const house = await renderApp({ free: true });
    crisis(house);
    const { run, branches, playhead } = house.state();
    const panel = await open(house, /^Event log/, 'Event log');
    const before = lines(panel);
    fireEvent.click(within(panel).getByRole('button', { name: /Cut: the Mahim causeway cable/ }));
    house.settle();
    const cut = run.interventions[0];
    expect(house.state().playhead).toBe(cut?.at);
    // Messages in flight on the cut links are logged as lost at the same instant.
    expect(lines(panel).findIndex((line) => line.includes('Cut: '))).toBeLessThan(3);
    expect(lines(panel).some((line) => line.includes('Ravi is told'))).toBe(false);
    expect(lines(panel).length).toBeLessThan(before.length);
    fireEvent.click(within(panel).getByRole('button', { name: /^Back to/ }));
    house.settle();
    expect(house.state().playhead).toBe(playhead);
    expect(lines(panel)).toEqual(before);
    expect(house.state().run).toEqual(run);
    expect(house.state().branches).toEqual(branches);
    expect(within(panel).queryByRole('button', { name: /^Back to/ })).toBeNull();
  });

  it('filters by event kind and by site', async () => {
    const house = await renderApp({ free: true });
    crisis(house);
    const panel = await open(house, /^Event log/, 'Event log');
    const all = lines(panel).length;
    const votes = within(panel).getByRole('button', { name: 'Elections' });
    fireEvent.click(votes);
    expect(votes).toHaveAttribute('aria-pressed', 'true');
    expect(lines(panel).every((line) => /vote|leads|leader/.test(line))).toBe(true);
    fireEvent.click(within(panel).getByRole('button', { name: 'Verdicts' }));
    fireEvent.click(votes);
    expect(panel).toHaveTextContent('Nothing of this kind so far.');
    fireEvent.click(within(panel).getByRole('button', { name: 'Verdicts' }));
    expect(lines(panel).length).toBe(all);
    fireEvent.change(within(panel).getByRole('combobox', { name: 'Place' }), {
      target: { value: 'andheri' },
    });
    const here = lines(panel);
    expect(here.length).toBeLessThan(all);
    expect(here.some((line) => line.includes('Ravi asks Andheri to pay ₹300.'))).toBe(true);
    expect(here.some((line) => line.includes('Nariman Point refuses'))).toBe(false);
  });

  it('updates live while the run continues', async () => {
    const house = await renderApp({ free: true });
    house.settle();
    const panel = await open(house, /^Event log/, 'Event log');
    expect(panel.matches('[data-modeless]')).toBe(true);
    press('1');
    house.until(({ slice }) => slice.groups.length === 2);
    house.settle();
    expect(lines(panel).some((line) => line.includes('Cut: '))).toBe(true);
    expect(document.querySelector('.side')).toHaveAttribute('inert');
    fireEvent.keyDown(panel, { key: 'Escape' });
    house.settle();
    expect(screen.queryByRole('dialog')).toBeNull();
    expect(house.state().feed).toBeNull();
    expect(document.querySelector('.side')).not.toHaveAttribute('inert');
  });

  it('freezes while hovered during playback and offers to show the newer events', async () => {
    const house = await renderApp({ free: true });
    house.settle();
    const panel = await open(house, /^Event log/, 'Event log');
    fireEvent.pointerMove(within(panel).getByRole('list'), { pointerType: 'mouse' });
    const before = lines(panel);
    press('1');
    house.until(({ slice }) => slice.groups.length === 2);
    house.settle();
    expect(lines(panel)).toEqual(before);
    fireEvent.click(within(panel).getByRole('button', { name: /newer: show/ }));
    expect(lines(panel).length).toBeGreaterThan(before.length);
  });

  it.each(['hi-Latn', 'hi'] as const)('is translated into %s', async (language) => {
    const house = await renderApp({ free: true, language });
    crisis(house);
    openMenu(house);
    fireEvent.click(
      screen.getByRole('button', { name: new RegExp(PANEL_LABELS.feed[language].title) }),
    );
    const panel = await screen.findByRole('dialog', {}, SOON);
    house.settle();
    expect(lines(panel).length).toBeGreaterThan(10);
    for (const line of lines(panel)) expect(line).not.toMatch(/undefined| was lost | votes for /);
  });
});

describe('the replica inspector', () => {
  it('shows Raft logs side by side, with the minority missing the majority’s committed entry', async () => {
    const house = await renderApp({ free: true });
    crisis(house);
    const panel = await open(house, /Replica inspector/, /^Replica inspector: /);
    fireEvent.click(within(panel).getByRole('button', { name: 'Nariman Point' }));
    house.settle();
    const logs = within(panel).getByRole('table', { name: 'All logs, side by side' });
    const last = (place: string): string =>
      within(within(logs).getByRole('rowheader', { name: place }).closest('tr')!)
        .getAllByRole('cell')
        .at(-1)?.textContent ?? '';
    expect(last('Nariman Point')).toBe('missing');
    expect(last('Andheri')).toContain('Ravi’s payment of ₹300, committed');
    const state = within(panel).getByRole('table', { name: 'Raft state' });
    expect(within(state).getByRole('row', { name: /^Known leader/ })).toHaveTextContent('nobody');
  });

  it('shows a Dynamo replica’s versions, hints, peer liveness and sync status', async () => {
    const house = await renderApp({ free: true });
    house.settle();
    fireEvent.click(screen.getByRole('radio', { name: /^AP/ }));
    house.until(({ mode, rewinding }) => mode === 'ap' && !rewinding);
    crisis(house);
    const panel = await open(house, /Replica inspector/, /^Replica inspector: Nariman Point/);
    const versions = within(panel).getByRole('table', { name: 'Stored versions' });
    expect(versions).toHaveTextContent('wallet₹200Asha’s payment of ₹400');
    const notes = within(panel).getByRole('table', { name: 'Hints for unreachable replicas' });
    expect(within(notes).getAllByRole('row')).toHaveLength(4);
    const others = within(panel).getByRole('table', { name: /Is it in sync/ });
    expect(within(others).getByRole('row', { name: /^Worli/ })).toHaveTextContent('alivethe same');
    expect(within(others).getByRole('row', { name: /^Andheri/ })).toHaveTextContent(
      'downdifferent',
    );
  });

  it('replaces the Raft tables with Dynamo tables after a mode change', async () => {
    const house = await renderApp({ free: true });
    house.settle();
    const panel = await open(house, /Replica inspector/, /^Replica inspector: /);
    expect(within(panel).getByRole('table', { name: /All logs/ })).toBeVisible();
    act(() => house.theatre.app.actions.setMode('ap'));
    house.until(({ mode, rewinding }) => mode === 'ap' && !rewinding);
    house.settle();
    expect(within(panel).queryByRole('table', { name: /All logs/ })).toBeNull();
    expect(within(panel).getByRole('table', { name: 'Stored versions' })).toBeVisible();
  });
});

describe('the “Model and limits” panel', () => {
  it('lists the current timeouts and the source of each delay', async () => {
    const house = await renderApp({ free: true });
    house.settle();
    const card = await open(house, /Model and limits/, 'Model and limits');
    const settings = within(card).getByRole('table', { name: /Timeouts/ });
    expect(settings).toHaveTextContent('150–300 ms');
    const delays = within(card).getByRole('table', { name: /Where each delay/ });
    expect(within(delays).getByRole('row', { name: /^Between two places/ })).toHaveTextContent(
      /15–\d\d msassumed/,
    );
    expect(within(delays).getByRole('row', { name: /^One cable/ })).toHaveTextContent(
      'modelled by us',
    );
    expect(within(delays).getByRole('row', { name: /^Write latency/ })).toHaveTextContent(
      'none answered yet',
    );
    expect(card).toHaveTextContent('Sessions never expire');
  });

  it('reflects the run’s mode and settings', async () => {
    const house = await renderApp({ free: true });
    house.settle();
    act(() => house.theatre.app.actions.setMode('tunable'));
    house.until(({ mode, rewinding }) => mode === 'tunable' && !rewinding);
    const card = await open(house, /Model and limits/, 'Model and limits');
    expect(card).toHaveTextContent('Strict quorums');
    expect(card).not.toHaveTextContent('Sloppy quorums');
    const settings = within(card).getByRole('table', { name: /Timeouts/ });
    expect(within(settings).getByRole('row', { name: /^W, the write quorum/ })).toHaveTextContent(
      'QUORUM',
    );
    expect(card).toHaveTextContent('The coordinator timestamps a write by its clock');
    act(() =>
      house.theatre.app.actions.tune([{ path: 'services.main.dynamo.stamp', value: 'client' }]),
    );
    house.until(({ scenario }) => scenario.services['main']?.dynamo?.stamp === 'client');
    expect(card).toHaveTextContent('The client timestamps a write by its wall clock alone');
    expect(card).toHaveTextContent('A client has no clock of its own here');
    expect(card).not.toHaveTextContent('The coordinator timestamps a write by its clock');
    fireEvent.click(within(card).getByRole('button', { name: 'Back' }));
    expect(screen.getByRole('dialog', { name: 'More' })).toBeVisible();
  });

  it('applies the real systems’ default settings in one undoable step', async () => {
    const house = await renderApp({ free: true });
    house.settle();
    press('q');
    answered(house, 1);
    const { interventions } = house.state().run;
    const card = await open(house, /Model and limits/, 'Model and limits');
    const table = (): HTMLElement =>
      within(card).getByRole('table', { name: /^Compared with the original systems/ });
    const heads = (): string[] =>
      within(table())
        .getAllByRole('columnheader')
        .map(({ textContent }) => textContent ?? '');
    const row = (name: RegExp): HTMLElement => within(table()).getByRole('row', { name });
    expect(heads()).toEqual(['What', 'Ours, now', 'etcd']);
    expect(row(/^Election timeout/)).toHaveTextContent(/150–300 ms; 50 ms1.0–2.0 s; 100 ms/);
    expect(within(table()).getAllByRole('rowheader')[0]).toBeVisible();
    const button = within(card).getByRole('button', { name: 'As shipped' });
    button.focus();
    fireEvent.click(button);
    const running = ({ run, scenario }: State): boolean =>
      run.settings.length === 1 && scenario.services['main']?.raft?.heartbeat === 100_000;
    house.until(running);
    expect(house.state().run.interventions).toEqual(interventions);
    expect(heads()).toEqual(['What', 'Ours', 'etcd, now']);
    expect(within(card).getByRole('status')).toHaveTextContent('As shipped is on');
    expect(within(card).getByRole('button', { name: 'Ours again' })).toHaveFocus();
    act(() => house.theatre.app.actions.setMode('ap'));
    house.until(({ mode, rewinding }) => mode === 'ap' && !rewinding);
    house.settle();
    expect(row(/^N; R; W/)).toHaveTextContent(/5; 1; 13; 2; 2 Dynamo/);
    fireEvent.click(within(card).getByRole('button', { name: 'Close' }));
    const said = await screen.findByRole('button', { name: /^As shipped/ }, SOON);
    press('u');
    house.until(({ mode, rewinding }) => mode === 'cp' && !rewinding);
    expect(said).toBeVisible();
    press('u');
    house.until(({ run }) => run.settings.length === 0);
    expect(screen.queryByRole('button', { name: /^As shipped/ })).toBeNull();
  });

  it('keeps the user’s own settings when the real systems’ defaults are switched on and off', async () => {
    const house = await renderApp({ free: true });
    house.settle();
    const { actions } = house.theatre.app;
    const set = [
      { path: 'services.main.raft.heartbeat', value: 60_000 },
      { path: 'asShipped', value: true },
    ];
    act(() => actions.tune(set));
    house.until(({ scenario }) => scenario.services['main']?.raft?.reads === 'follower');
    const card = await open(house, /Model and limits/, 'Model and limits');
    expect(card).toHaveTextContent('keeps them: “Election timeout; heartbeat”.');
    fireEvent.click(within(card).getByRole('button', { name: 'Ours again' }));
    house.until(({ scenario }) => scenario.services['main']?.raft?.reads === undefined);
    expect(house.state().run.settings).toEqual([set[0]]);
  });

  it('hides the “As shipped” button during the guided intro', async () => {
    const house = await renderApp();
    act(() => house.theatre.app.actions.openPanel('model'));
    const card = await screen.findByRole('dialog', { name: 'Model and limits' }, SOON);
    expect(
      within(card).getByRole('table', { name: /^Compared with the original systems/ }),
    ).toBeVisible();
    expect(within(card).queryByRole('button', { name: 'As shipped' })).toBeNull();
  });
});
