import { act, fireEvent, screen, within } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import type { State } from '../../../src/app/state/state.ts';
import { renderApp, renderFreePlay } from '../../ui/shell/render-app.tsx';
import type { RenderedApp } from '../../ui/shell/render-app.tsx';
import { change, click, find, get, press, textsByRole, textsOf } from '../../ui/shell/user.ts';
import { openSettings } from '../what-if/what-if.ts';
import { inspect } from './inspect.ts';
import { messagesTab } from '../../../src/playground/inspect/messages/tab.ts';
import { chosenSettings } from '../../app/chosen-settings.ts';

const lines = (panel: HTMLElement): string[] => textsOf(within(panel).queryAllByRole('listitem'));

/** Partitions South Mumbai, has clients Asha and Ravi request payments of ₹100 and ₹300, then pauses. */
function crisis(ui: RenderedApp): void {
  ui.settle();
  press('1');
  ui.until(({ summary }) => summary.time > (summary.cutSince ?? Infinity) + 1_500_000);
  press('q');
  ui.untilAnswered(1);
  press('w');
  ui.untilAnswered(2);
  // Waits until the last write has had time to replicate.
  const [{ finishedAt } = { finishedAt: 0 }] = ui.state().summary.operations.slice(-1);
  ui.until(({ summary }) => summary.time > finishedAt + 300_000);
  press(' ');
  ui.settle();
}

describe('the event log panel', () => {
  it('lists events newest first, each with a timestamp', async () => {
    const ui = await renderApp({ free: true });
    crisis(ui);
    const panel = await inspect(ui, 'Messages');
    const events = lines(panel);
    const at = (part: string): number => events.findIndex((line) => line.includes(part));
    expect(at('Ravi is told: Paid, ₹700 left.')).toBeGreaterThanOrEqual(0);
    expect(at('Nariman Point refuses Asha’s payment of ₹100')).toBeGreaterThan(at('Ravi is told'));
    expect(at('Cut: the Mahim causeway cable')).toBeGreaterThan(at('Nariman Point refuses'));
    expect(at('is elected leader with 3 of 5 votes')).toBeGreaterThan(at('Cut: '));
    for (const line of events) expect(line).toMatch(/^\d+\.\d{3}\u00a0s/);
  });

  it('seeks to a clicked event and back without changing the run', async () => {
    const ui = await renderApp({ free: true });
    crisis(ui);
    const { run, branches, playhead } = ui.state();
    const panel = await inspect(ui, 'Messages');
    const before = lines(panel);
    click(/Cut: the Mahim causeway cable/, panel);
    ui.settle();
    const cut = run.interventions[0];
    expect(ui.state().playhead).toBe(cut?.at);
    // The log line for the cut may not be first, because messages lost to the cut are logged at the same instant.
    expect(lines(panel).findIndex((line) => line.includes('Cut: '))).toBeLessThan(3);
    expect(lines(panel).some((line) => line.includes('Ravi is told'))).toBe(false);
    expect(lines(panel).length).toBeLessThan(before.length);
    click(/^Back to/, panel);
    ui.settle();
    expect(ui.state().playhead).toBe(playhead);
    expect(lines(panel)).toEqual(before);
    expect(ui.state().run).toEqual(run);
    expect(ui.state().branches).toEqual(branches);
    expect(within(panel).queryByRole('button', { name: /^Back to/ })).toBeNull();
  });

  it('filters by event kind and by site', async () => {
    const ui = await renderApp({ free: true });
    crisis(ui);
    const panel = await inspect(ui, 'Messages');
    const all = lines(panel).length;
    const votes = get.button('Elections', panel);
    fireEvent.click(votes);
    expect(votes).toHaveAttribute('aria-pressed', 'true');
    expect(lines(panel).every((line) => /vote|leads|leader/.test(line))).toBe(true);
    click('Verdicts', panel);
    fireEvent.click(votes);
    expect(panel).toHaveTextContent('Nothing of this kind so far.');
    click('Verdicts', panel);
    expect(lines(panel).length).toBe(all);
    change(within(panel).getByRole('combobox', { name: 'Place' }), 'andheri');
    const here = lines(panel);
    expect(here.length).toBeLessThan(all);
    expect(here.some((line) => line.includes('Ravi asks Andheri to pay ₹300.'))).toBe(true);
    expect(here.some((line) => line.includes('Nariman Point refuses'))).toBe(false);
  });

  it('updates live while the run continues', async () => {
    const ui = await renderFreePlay();
    const panel = await inspect(ui, 'Messages');
    expect(get.dialog('Inspect').matches('[data-modeless]')).toBe(true);
    press('1');
    ui.settleAfter(({ summary }) => summary.groups.length === 2);
    expect(lines(panel).some((line) => line.includes('Cut: '))).toBe(true);
    expect(document.querySelector('.side')).toHaveAttribute('inert');
    press('Escape', panel);
    ui.settle();
    expect(screen.queryByRole('dialog')).toBeNull();
    expect(ui.state().eventLog).toBeNull();
    expect(document.querySelector('.side')).not.toHaveAttribute('inert');
  });

  it('freezes while hovered during playback and offers to show the newer events', async () => {
    const ui = await renderFreePlay();
    const panel = await inspect(ui, 'Messages');
    fireEvent.pointerMove(within(panel).getByRole('list'), { pointerType: 'mouse' });
    const before = lines(panel);
    press('1');
    ui.settleAfter(({ summary }) => summary.groups.length === 2);
    expect(lines(panel)).toEqual(before);
    click(/newer: show/, panel);
    expect(lines(panel).length).toBeGreaterThan(before.length);
  });

  it.each(['hi-Latn', 'hi'] as const)('is translated into %s', async (language) => {
    const ui = await renderApp({ free: true, language });
    crisis(ui);
    const panel = await inspect(ui, messagesTab.name[language]);
    expect(lines(panel).length).toBeGreaterThan(10);
    for (const line of lines(panel)) expect(line).not.toMatch(/undefined| was lost | votes for /);
  });
});

describe('the replica inspector', () => {
  it('shows Raft logs side by side, with the minority missing the majority’s committed entry', async () => {
    const ui = await renderApp({ free: true });
    crisis(ui);
    const panel = await inspect(ui, 'Replicas');
    click('Nariman Point', panel);
    ui.settle();
    expect(within(panel).getAllByRole('table')[0]).toHaveAccessibleName('Log entries');
    const logs = get.table('All logs, side by side', panel);
    const last = (place: string): string =>
      within(within(logs).getByRole('rowheader', { name: place }).closest('tr')!)
        .getAllByRole('cell')
        .at(-1)?.textContent ?? '';
    expect(last('Nariman Point')).toBe('missing');
    expect(last('Andheri')).toContain('Ravi’s payment of ₹300, committed');
    const state = get.table('Raft state', panel);
    expect(get.row(/^Known leader/, state)).toHaveTextContent('nobody');
  });

  it('shows a Dynamo replica’s versions, hints, peer liveness and sync status', async () => {
    const ui = await renderFreePlay();
    fireEvent.click(get.radio(/^AP/));
    ui.until(({ mode, rewinding }) => mode === 'ap' && !rewinding);
    crisis(ui);
    const panel = await inspect(ui, 'Replicas');
    const versions = get.table('Stored versions', panel);
    expect(versions).toHaveTextContent('wallet₹900Asha’s payment of ₹100');
    const notes = get.table('Hints for unreachable replicas', panel);
    expect(within(notes).getAllByRole('row')).toHaveLength(4);
    const others = get.table(/Is it in sync/, panel);
    expect(get.row(/^Worli/, others)).toHaveTextContent('the same');
    expect(get.row(/^Andheri/, others)).toHaveTextContent('different');
    const beliefs = get.table(/What it believes/, panel);
    expect(get.row(/^Worli/, beliefs)).toHaveTextContent('alive');
    expect(get.row(/^Andheri/, beliefs)).toHaveTextContent('down');
  });

  it('replaces the Raft tables with Dynamo tables after a mode change', async () => {
    const ui = await renderFreePlay();
    const panel = await inspect(ui, 'Replicas');
    expect(get.table(/All logs/, panel)).toBeVisible();
    act(() => ui.actions.setMode('ap'));
    ui.settleAfter(({ mode, rewinding }) => mode === 'ap' && !rewinding);
    expect(within(panel).queryByRole('table', { name: /All logs/ })).toBeNull();
    expect(get.table('Stored versions', panel)).toBeVisible();
  });
});

describe('the “Model and limits” panel', () => {
  it('lists the current timeouts and says where each simulated latency figure comes from', async () => {
    await renderFreePlay();
    const card = await openSettings('Model and limits');
    const settings = get.table(/Timeouts/, card);
    expect(settings).toHaveTextContent('150–300 ms');
    const delays = get.table(/Where each delay/, card);
    expect(get.row(/^Between two places/, delays)).toHaveTextContent(/15–\d\d msassumed/);
    expect(get.row(/^One cable/, delays)).toHaveTextContent('modelled by us');
    expect(get.row(/^Write latency/, delays)).toHaveTextContent('none answered yet');
    expect(card).toHaveTextContent('Sessions never expire');
  });

  it('reflects the run’s mode and settings', async () => {
    const ui = await renderFreePlay();
    act(() => ui.actions.setMode('tunable'));
    ui.until(({ mode, rewinding }) => mode === 'tunable' && !rewinding);
    const card = await openSettings('Model and limits');
    expect(card).toHaveTextContent('Strict quorums');
    expect(card).not.toHaveTextContent('Sloppy quorums');
    const settings = get.table(/Timeouts/, card);
    expect(get.row(/^W, the write quorum/, settings)).toHaveTextContent('QUORUM');
    expect(card).toHaveTextContent('The coordinator timestamps a write by its clock');
    act(() =>
      ui.actions.changeSettings([
        { path: 'services.main.dynamo.timestampSource', value: 'client' },
      ]),
    );
    ui.until(({ scenario }) => scenario.services['main']?.dynamo?.timestampSource === 'client');
    expect(card).toHaveTextContent('The client timestamps a write by its wall clock alone');
    expect(card).toHaveTextContent('A client has no clock of its own here');
    expect(card).not.toHaveTextContent('The coordinator timestamps a write by its clock');
    click('Close', card);
    expect(ui.state().panel).toBeNull();
  });

  it('applies the default settings of the real databases (etcd, Dynamo) as one undoable step', async () => {
    const ui = await renderFreePlay();
    press('q');
    ui.untilAnswered(1);
    const { interventions } = ui.state().run;
    const card = await openSettings('Model and limits');
    const table = (): HTMLElement => get.table(/^Compared with the original systems/, card);
    const heads = (): string[] => textsByRole('columnheader', table());
    const row = (name: RegExp): HTMLElement => get.row(name, table());
    expect(heads()).toEqual(['What', 'Ours, now', 'etcd']);
    expect(row(/^Election timeout/)).toHaveTextContent(/150–300 ms; 50 ms1.0–2.0 s; 100 ms/);
    expect(within(table()).getAllByRole('rowheader')[0]).toBeVisible();
    const button = get.button('As shipped', card);
    button.focus();
    fireEvent.click(button);
    const running = ({ run, scenario }: State): boolean =>
      chosenSettings(run).length === 1 && scenario.services['main']?.raft?.heartbeat === 100_000;
    ui.until(running);
    expect(ui.state().run.interventions).toEqual(interventions);
    expect(heads()).toEqual(['What', 'Ours', 'etcd, now']);
    expect(within(card).getByRole('status')).toHaveTextContent('As shipped is on');
    expect(get.button('Ours again', card)).toHaveFocus();
    act(() => ui.actions.setMode('ap'));
    ui.settleAfter(({ mode, rewinding }) => mode === 'ap' && !rewinding);
    expect(row(/^N; R; W/)).toHaveTextContent(/5; 1; 13; 2; 2 Dynamo/);
    click('Close', card);
    const said = await find.button(/^As shipped/);
    press('u');
    ui.until(({ mode, rewinding }) => mode === 'cp' && !rewinding);
    expect(said).toBeVisible();
    press('u');
    ui.until(({ run }) => chosenSettings(run).length === 0);
    expect(screen.queryByRole('button', { name: /^As shipped/ })).toBeNull();
  });

  it('keeps the user’s own settings when the option to use real databases’ defaults is toggled', async () => {
    const ui = await renderFreePlay();
    const set = [
      { path: 'services.main.raft.heartbeat', value: 60_000 },
      { path: 'asShipped', value: true },
    ];
    act(() => ui.actions.changeSettings(set));
    ui.until(({ scenario }) => scenario.services['main']?.raft?.reads === 'follower');
    const card = await openSettings('Model and limits');
    expect(card).toHaveTextContent('keeps them: “Election timeout; heartbeat”.');
    click('Ours again', card);
    ui.until(({ scenario }) => scenario.services['main']?.raft?.reads === undefined);
    expect(chosenSettings(ui.state().run)).toEqual([set[0]]);
  });

  it('during the opening, hides the button that applies real databases’ default settings', async () => {
    const ui = await renderApp();
    const card = await ui.openPanel('model', 'What if?');
    expect(
      await within(card).findByRole('table', { name: /^Compared with the original systems/ }),
    ).toBeVisible();
    expect(within(card).queryByRole('button', { name: 'As shipped' })).toBeNull();
  });
});
