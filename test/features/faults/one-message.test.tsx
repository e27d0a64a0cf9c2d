import { act, fireEvent, render, screen, within } from '@testing-library/react';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createScreen } from '../../../src/kit/screen.ts';
import { LiveMap } from '../../../src/screen/map/map-wiring.tsx';
import { AppShell } from '../../../src/shell/app-shell.tsx';
import { loadWords } from '../../../src/i18n/load.ts';
import type { FlightFrame } from '../../../src/app/state/app.ts';
import { openAppHarness } from '../../app/app-harness.ts';
import type { AppHarness } from '../../app/app-harness.ts';
import { renderApp } from '../../shell/render-app.tsx';
import type { RenderedApp } from '../../shell/render-app.tsx';
import { click, find, get, textsOf } from '../../shell/user.ts';
import { simulated } from '../../shell/runs.ts';

type FlightFilter = (flight: FlightFrame) => boolean;
const request: FlightFilter = ({ messageClass, relayed }) => messageClass === 'request' && !relayed;
const passedOn: FlightFilter = ({ messageClass, relayed }) => messageClass === 'request' && relayed;

const flying = (harness: AppHarness, which: FlightFilter): FlightFrame | undefined =>
  harness.app.frame()?.flights.find((one) => one.serves !== 0 && !one.isDropped && which(one));

async function opened(which: FlightFilter): Promise<[RenderedApp, HTMLElement]> {
  const ui = await renderApp({ free: true });
  ui.settle();
  const panel = await ui.openPanel('break', 'Faults');
  act(() => ui.actions.pay('asha', 400));
  ui.until(() => flying(ui.harness, which) !== undefined);
  click('A message', panel);
  click('Pause', panel);
  ui.settle();
  return [ui, panel];
}

const goOn = (ui: RenderedApp): void => {
  act(() => ui.actions.play(true));
  ui.until(({ summary }) => summary.phones[0]!.lastOperation?.outcome != null);
};

test('when the user drops a client’s request in the message list, the request’s outcome is unknown', async () => {
  const [ui, panel] = await opened(request);
  const list = within(panel).getByRole('combobox', { name: 'In flight now' });
  expect(list).toHaveDisplayValue(/^Asha’s request.* · pay ₹400$/);
  click('Drop it', panel);
  ui.settle();
  expect(ui.state().run.interventions.map(({ kind }) => kind)).toEqual(['invoke', 'message']);
  click('Drop it', panel);
  ui.settle();
  expect(ui.state().run.interventions).toHaveLength(2);
  click('Undo');
  ui.settle();
  expect(ui.state().run.interventions).toHaveLength(1);
  fireEvent.click(await find.button('Redo'));
  ui.settle();
  goOn(ui);
  expect(ui.state().summary.phones[0]!.lastOperation).toMatchObject({ outcome: 'unknown' });
  const { run, summary } = ui.state();
  const again = simulated(run, summary.time);
  expect(again.traceHash()).toBe(summary.traceHash);
});

test('a message that the user holds back is listed under “Active faults” and can be released there', async () => {
  const [ui, panel] = await opened(request);
  click('Hold it back', panel);
  await ui.expectAnnounced('Held back: Asha’s request. It waits where it arrives.');
  const now = get.region('Active faults', panel);
  click('Held back: Asha’s request: Release it', now);
  await ui.expectAnnounced('Released: Asha’s request.');
  goOn(ui);
  expect(ui.state().summary.phones[0]!.lastOperation).toMatchObject({ outcome: 'ok' });
});

test('a duplicated payment request is applied only once', async () => {
  const [ui, panel] = await opened(passedOn);
  click('Duplicate it', panel);
  await ui.expectAnnounced('Duplicated: Asha’s request, forwarded from Nariman Point to BKC.');
  goOn(ui);
  expect(ui.state().summary.phones[0]).toMatchObject({ balance: 200 });
});

async function onMap(
  which: FlightFilter,
  mode: 'cp' | 'ap',
): Promise<AppHarness & { settle: () => void }> {
  const harness = openAppHarness();
  const { app } = harness;
  const words = await loadWords('en');
  app.actions.skipOpening();
  onTestFinished(() => app.stop());
  const shell = { app, words, language: 'en' as const, screen: createScreen() };
  render(<AppShell shell={shell} map={<LiveMap />} />);
  const settle = (): void => {
    act(() => {
      for (let i = 0; i < 20; i++) harness.frame();
    });
  };
  settle();
  act(() => {
    if (mode === 'ap') app.actions.setMode(mode);
    for (let i = 0; i < 200; i++) harness.frame();
    app.actions.pay('asha', 400);
    harness.until(() => flying(harness, which) !== undefined, 120_000);
    app.actions.play(false);
  });
  settle();
  return { ...harness, settle };
}

async function tap(id: number): Promise<void> {
  const spot = await vi.waitFor(
    () => {
      const found = document.querySelector(`[data-message="${id}"]`);
      if (!found) throw new Error('the message cannot be pressed');
      return found;
    },
    { timeout: 60_000 },
  );
  fireEvent.click(spot);
}

test('clicking overlapping messages on the map asks which message is meant', async () => {
  const copied: FlightFilter = ({ messageClass }) => messageClass === 'copy';
  const harness = await onMap(copied, 'ap');
  await tap(flying(harness, copied)!.id);
  const which = get.group('Which message?');
  const copies = within(which).getAllByRole('button');
  expect(copies.length).toBeGreaterThan(1);
  const name = copies[1]!.textContent;
  expect(name).toMatch(/^A replication message from Nariman Point to .*, for Asha · pay ₹400$/);
  fireEvent.click(copies[1]!);
  click('Drop it', get.group(name));
  harness.settle();
  expect(harness.state().run.interventions.at(-1)).toMatchObject({
    kind: 'message',
    action: 'drop',
  });
});

test('clicking a message on the map offers to drop, hold or duplicate it', async () => {
  const harness = await onMap(passedOn, 'cp');
  const { app, settle } = harness;
  await tap(flying(harness, passedOn)!.id);
  const menu = get.group(/^Asha’s request, forwarded/);
  const buttons = within(menu).getAllByRole('button');
  expect(textsOf(buttons)).toEqual(['Drop it', 'Hold it back', 'Duplicate it']);
  fireEvent.click(buttons[0]!);
  settle();
  expect(harness.state().run.interventions.at(-1)).toMatchObject({
    kind: 'message',
    action: 'drop',
  });
  act(() => {
    app.actions.setMode('ap');
    app.actions.play(true);
    harness.until(({ summary }) => summary.faults.messages?.inVain.length === 1, 120_000);
  });
  expect(
    await screen.findByText(/^No effect in this mode: .*Asha’s request, forwarded/),
  ).toBeInTheDocument();
});
