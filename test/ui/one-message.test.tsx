/** One message dropped, held and doubled: from the list by keys, and on the map by a press on it. */
import { act, fireEvent, render, screen, within } from '@testing-library/react';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createSimulation } from '../../src/engine/index.ts';
import { createScreen } from '../../src/ui/base/screen.ts';
import { LiveMap } from '../../src/ui/page/map/map-wiring.tsx';
import { AppShell } from '../../src/ui/shell/app-shell.tsx';
import { loadWords } from '../../src/words/load.ts';
import type { FlightFrame } from '../../src/store/state/app.ts';
import { openTheatre } from '../worker/theatre.ts';
import type { Theatre } from '../worker/theatre.ts';
import { openHouse, openMenu } from './house.tsx';
import type { House } from './house.tsx';

vi.setConfig({ testTimeout: 120_000 });

/** A chunk is on its way; how long that takes on a busy machine says nothing. */
const SOON = { timeout: 60_000 };

type Which = (flight: FlightFrame) => boolean;
const request: Which = ({ messageClass, relayed }) => messageClass === 'request' && !relayed;
const passedOn: Which = ({ messageClass, relayed }) => messageClass === 'request' && relayed;

const flying = (theatre: Theatre, which: Which): FlightFrame | undefined =>
  theatre.app.frame()?.flights.find((one) => one.serves !== 0 && !one.died && which(one));

/** Asha pays, and time stops while that message of it is on its way. */
async function opened(which: Which): Promise<[House, HTMLElement]> {
  const house = await openHouse({ free: true });
  const { actions } = house.theatre.app;
  house.settle();
  openMenu(house);
  fireEvent.click(screen.getByRole('button', { name: /^Break more/ }));
  const panel = await screen.findByRole('dialog', { name: 'Break more' }, SOON);
  act(() => actions.pay('asha', 400));
  house.until(() => flying(house.theatre, which) !== undefined);
  fireEvent.click(within(panel).getByRole('button', { name: 'A message' }));
  fireEvent.click(within(panel).getByRole('button', { name: 'Pause' }));
  house.settle();
  return [house, panel];
}

const deed = (panel: HTMLElement, name: string): void => {
  fireEvent.click(within(panel).getByRole('button', { name }));
};
const told = async (house: House, sentence: string): Promise<void> => {
  house.settle();
  expect(await screen.findByText(sentence, {}, SOON)).toBeInTheDocument();
};
const goOn = (house: House): void => {
  act(() => house.theatre.app.actions.play(true));
  house.until(({ slice }) => slice.phones[0]!.last?.outcome != null);
};

test('the list says who, to whom and what; a request that is dropped leaves its owner without an answer', async () => {
  const [house, panel] = await opened(request);
  const list = within(panel).getByRole('group', { name: 'In flight now' });
  const first = within(list).getByRole('radio', { name: /^Asha’s request.* · pay ₹400$/ });
  expect(first).toBeChecked();
  deed(panel, 'Drop it');
  house.settle();
  expect(house.state().run.interventions.map(({ kind }) => kind)).toEqual(['invoke', 'message']);
  // A second press touches no other.
  deed(panel, 'Drop it');
  house.settle();
  expect(house.state().run.interventions).toHaveLength(2);
  fireEvent.click(screen.getByRole('button', { name: 'Undo' }));
  house.settle();
  expect(house.state().run.interventions).toHaveLength(1);
  fireEvent.click(await screen.findByRole('button', { name: 'Redo' }, SOON));
  house.settle();
  goOn(house);
  expect(house.state().slice.phones[0]!.last).toMatchObject({ outcome: 'unknown' });
  const { run, slice } = house.state();
  const again = createSimulation(run);
  again.runUntil(slice.time);
  expect(again.traceHash()).toBe(slice.traceHash);
});

test('held back it stands among what is broken, and is let go from there', async () => {
  const [house, panel] = await opened(request);
  deed(panel, 'Hold it back');
  await told(house, 'Held back: Asha’s request. It waits where it arrives.');
  const now = within(panel).getByRole('region', { name: 'Active faults' });
  deed(now, 'Held back: Asha’s request: Release it');
  await told(house, 'Released: Asha’s request.');
  goOn(house);
  expect(house.state().slice.phones[0]!.last).toMatchObject({ outcome: 'ok' });
});

test('sent twice it is paid once', async () => {
  const [house, panel] = await opened(passedOn);
  deed(panel, 'Duplicate it');
  await told(house, 'Duplicated: Asha’s request, forwarded from Nariman Point to BKC.');
  goOn(house);
  expect(house.state().slice.phones[0]).toMatchObject({ balance: 200 });
});

/** The page with its map, under a rule, and time stopped while such a message of Asha's payment flies. */
async function onMap(which: Which, mode: 'cp' | 'ap'): Promise<Theatre & { settle: () => void }> {
  const theatre = openTheatre();
  const { app } = theatre;
  const words = await loadWords('en');
  app.actions.skipOpening();
  onTestFinished(() => app.stop());
  const shell = { app, words, language: 'en' as const, screen: createScreen() };
  render(<AppShell shell={shell} map={<LiveMap />} />);
  const settle = (): void => {
    act(() => {
      for (let i = 0; i < 20; i++) theatre.frame();
    });
  };
  settle();
  act(() => {
    if (mode === 'ap') app.actions.setMode(mode);
    for (let i = 0; i < 200; i++) theatre.frame();
    app.actions.pay('asha', 400);
    theatre.until(() => flying(theatre, which) !== undefined, 120_000);
    app.actions.play(false);
  });
  settle();
  return { ...theatre, settle };
}

async function press(id: number): Promise<void> {
  const spot = await vi.waitFor(() => {
    const found = document.querySelector(`[data-message="${id}"]`);
    if (!found) throw new Error('the message cannot be pressed');
    return found;
  }, SOON);
  fireEvent.click(spot);
}

test('several under one press: which of them is asked first', async () => {
  const copied: Which = ({ messageClass }) => messageClass === 'copy';
  const theatre = await onMap(copied, 'ap');
  await press(flying(theatre, copied)!.id);
  const which = screen.getByRole('group', { name: 'Which message?' });
  const copies = within(which).getAllByRole('button');
  expect(copies.length).toBeGreaterThan(1);
  const name = copies[1]!.textContent;
  expect(name).toMatch(/^A replication message from Nariman Point to .*, for Asha · pay ₹400$/);
  fireEvent.click(copies[1]!);
  fireEvent.click(
    within(screen.getByRole('group', { name })).getByRole('button', { name: 'Drop it' }),
  );
  theatre.settle();
  expect(theatre.state().run.interventions.at(-1)).toMatchObject({ kind: 'message', deed: 'drop' });
});

test('on the map a press on a message offers the three deeds; another rule says that it has no such message', async () => {
  const theatre = await onMap(passedOn, 'cp');
  const { app, settle } = theatre;
  await press(flying(theatre, passedOn)!.id);
  const menu = screen.getByRole('group', { name: /^Asha’s request, forwarded/ });
  const deeds = within(menu).getAllByRole('button');
  expect(deeds.map(({ textContent }) => textContent)).toEqual([
    'Drop it',
    'Hold it back',
    'Duplicate it',
  ]);
  fireEvent.click(deeds[0]!);
  settle();
  expect(theatre.state().run.interventions.at(-1)).toMatchObject({ kind: 'message', deed: 'drop' });
  act(() => {
    app.actions.setMode('ap');
    app.actions.play(true);
    theatre.until(({ slice }) => slice.faults.messages?.inVain.length === 1, 120_000);
  });
  expect(
    await screen.findByText(/^No effect in this mode: .*Asha’s request, forwarded/, {}, SOON),
  ).toBeInTheDocument();
});
