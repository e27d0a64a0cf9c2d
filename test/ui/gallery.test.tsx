/** The gallery of systems, and what each shows by itself, on the real engine. */
import { act, fireEvent, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it, vi } from 'vitest';
import { en as says } from '../../src/words/gallery/en.ts';
import { SYSTEM_WORDS } from '../../src/words/all-systems.ts';
import { openHouse } from './house.tsx';
import type { House } from './house.tsx';
import { ms } from './runs.ts';

vi.setConfig({ testTimeout: 120_000 });

const SOON = { timeout: 60_000 };
const wordsOf = (name: string) => SYSTEM_WORDS[name]!.en;

/** The panel of a system that was just opened. */
async function opened(name: string): Promise<{ house: House; panel: HTMLElement }> {
  const house = await openHouse({ free: true });
  house.theatre.app.actions.openStage(name);
  house.until(({ scenario, replaying }) => scenario.name === name && replaying === null);
  house.settle();
  fireEvent.click(await screen.findByRole('button', { name: says.ofSystem(wordsOf(name)) }, SOON));
  return { house, panel: await screen.findByRole('dialog', { name: wordsOf(name).name }, SOON) };
}

const panelOf = (house: House): HTMLElement | null =>
  screen.queryByRole('dialog', { name: wordsOf(house.state().scenario.name).name });

const caption = (): string => document.querySelector('p.caption')?.textContent ?? '';

/** Presses "Show me", and lets the run pass until the panel is back with what came of it. */
async function show(
  { house }: Awaited<ReturnType<typeof opened>>,
  id: string,
  meanwhile: () => Promise<void> = async () => undefined,
) {
  const { title, see } = wordsOf(house.state().scenario.name).gallery!.tries[id]!;
  const button = { name: says.showThis({ title }) };
  fireEvent.click(within(panelOf(house)!).getByRole('button', button));
  house.theatre.app.actions.setSpeed(1);
  house.settle();
  // The panel covers the phones.
  expect(panelOf(house)).toBeNull();
  // The way to where it begins may be long.
  if (house.state().replaying !== null) await waitFor(() => expect(caption()).toBe(title));
  house.until(({ playing }) => playing);
  await waitFor(() => expect(caption()).toBe(says.shown({ title, see })));
  await meanwhile();
  house.until(({ panel }) => panel === 'system');
  house.theatre.app.actions.play(false);
  house.settle();
  await screen.findByRole('button', button, SOON);
  return house.state();
}

/** What the panel says the run came to, once it is counted. */
const ends = (house: House, text: RegExp) =>
  waitFor(() => {
    house.settle();
    const heading = within(panelOf(house)!).getByRole('heading', { name: says.soFar });
    expect(heading.nextElementSibling!.textContent).toMatch(text);
  }, SOON);

it('opens from the header by keys, and puts another system on the map', async () => {
  const user = userEvent.setup();
  const house = await openHouse({ free: true });
  screen.getByRole('link', { name: 'Systems' }).focus();
  await user.keyboard('{Enter}');
  const gallery = await screen.findByRole('dialog', { name: says.title }, SOON);
  within(gallery)
    .getByRole('button', { name: new RegExp(wordsOf('trains').name) })
    .focus();
  await user.keyboard('{Enter}');
  house.until(({ scenario, replaying }) => scenario.name === 'trains' && replaying === null);
  expect(house.state().run).toMatchObject({ scenario: 'trains', interventions: [] });
});

it('shows a board that waits, and counts who was told nothing; undo takes all of it back at once', async () => {
  const open = await opened('trains');
  await ends(open.house, /^So far nobody has read a board/);
  const { run: before } = open.house.state();
  await show(open, 'guess');
  await screen.findByRole('slider', {}, SOON);
  const { slice, run, notice } = await show(open, 'wait');
  // That it began earlier in the run is no news: it would lie over the map.
  expect(notice).toBeNull();
  expect(slice.cuts).toHaveProperty('dadar-andheri');
  expect(slice.operations.filter(({ byHand }) => byHand)).toMatchObject([{ outcome: 'failed' }]);
  await ends(open.house, /^The minority side was unavailable: [1-9]\d* reads? /);
  // Each of its acts is a hand's.
  expect(run.interventions.map(({ kind }) => kind)).toEqual(['cut', 'invoke']);
  const { actions } = open.house.theatre.app;
  actions.undo();
  open.house.until(({ mode, replaying }) => mode === 'ap' && replaying === null);
  open.house.settle();
  expect(open.house.state().notice).toMatchObject({ parameters: { kind: 'shown' } });
  actions.undo();
  open.house.until(({ run: now }) => now.interventions.length === 0);
  open.house.settle();
  expect(open.house.state()).toMatchObject({ run: before, slice: { cuts: {} } });
  actions.redo();
  open.house.until(({ run: now }) => now.interventions.length === 2);
});

it('keeps what is often said folded away, beside what the run measured', async () => {
  const { house, panel } = await opened('trains');
  await ends(house, /^So far/);
  const row = within(panel)
    .getByText(/^“A partition is a machine that fails/)
    .closest('tr');
  expect(row).not.toBeVisible();
  await userEvent.click(within(panel).getByText('Often said / Measured here'));
  expect(row).toBeVisible();
  expect(row).toHaveTextContent(/Partitioned so far: 0\sms\.$/);
});

it('takes back first what a hand did after it', async () => {
  const open = await opened('trains');
  const { run } = await show(open, 'wait');
  const { actions } = open.house.theatre.app;
  actions.repairAll();
  open.house.until(({ run: now }) => now.interventions.length === 3);
  open.house.settle();
  actions.undo();
  open.house.until(({ run: now }) => now.interventions.length === 2);
  open.house.settle();
  expect(open.house.state().run.interventions).toEqual(run.interventions);
  actions.undo();
  open.house.until(({ run: now }) => now.interventions.length === 0);
});

it('shows a board that guesses, and counts who was told wrong', async () => {
  const open = await opened('trains');
  const { slice, mode } = await show(open, 'guess');
  expect(mode).toBe('ap');
  expect(slice.operations.filter(({ byHand }) => byHand)).toMatchObject([{ outcome: 'ok' }]);
  expect(slice.phones.find(({ client }) => client === 'kabir')!.outOfDateBy).toBeGreaterThan(0);
  await ends(open.house, /^The minority side stayed available: .* [1-9]\d* of them stale\.$/);
});

it('shows a board that says how old its answer is, and soon nothing', async () => {
  const open = await opened('trains');
  const { slice } = await show(open, 'say-how-old');
  const [told, silent] = slice.operations.filter(({ byHand }) => byHand);
  expect(told).toMatchObject({ outcome: 'ok' });
  expect(told!.reply!.age).toBeGreaterThan(ms(4000));
  expect(silent).toMatchObject({ outcome: 'failed', reply: { why: 'too-old' } });
  // So it is not "always".
  expect(await screen.findByRole('radio', { name: /^AP Bounded staleness/ })).toBeChecked();
  expect(caption()).toMatch(/ Every side answers until its replicas are too stale\.$/);
  // Whoever lets them guess again hears no age.
  const { slice: guessed } = await show(open, 'guess');
  const last = guessed.operations.findLast(({ byHand }) => byHand);
  expect(last).toMatchObject({ outcome: 'ok' });
  expect(last!.reply).not.toHaveProperty('age');
});

it('shows boards that agree on old news, whatever was cut or chosen before', async () => {
  const open = await opened('trains');
  await show(open, 'say-how-old');
  const { slice, run, mode } = await show(open, 'control');
  expect(Object.keys(slice.cuts)).toEqual(['mumbai-central-dadar']);
  expect({ mode, settings: run.settings }).toEqual({ mode: 'cp', settings: [] });
  expect(slice.operations.findLast(({ byHand }) => byHand)).toMatchObject({ outcome: 'ok' });
  const since = slice.cutSince! + ms(1000);
  const late = slice.operations.filter(({ invokedAt }) => invokedAt > since);
  const announced = late.filter(({ op, outcome }) => op.f !== 'read' && outcome !== null);
  expect(announced.length).toBeGreaterThan(0);
  expect(announced.filter(({ outcome }) => outcome === 'ok')).toEqual([]);
  await ends(open.house, /^The control room tried [1-9]\d* writes?; none got through\./);
  // Once somebody does something else, it is the whole run that is told of.
  open.house.theatre.app.actions.repairAll();
  open.house.until(({ run: now }) => now !== run);
  await ends(open.house, /^The minority side was unavailable/);
});

it('tells an outcome once it is there, and nothing where somebody looks at something else', async () => {
  const open = await opened('trains');
  const { house } = open;
  const { turns } = wordsOf('trains').gallery!.tries['wait']!;
  const byHand = () => house.state().slice.operations.find((one) => one.byHand);
  await show(open, 'wait', async () => {
    const { lookAt, setSpeed } = house.theatre.app.actions;
    const before = caption();
    // Slow where a hand's question is on its way.
    setSpeed('auto');
    house.until(() => byHand() !== undefined);
    expect(byHand()).toMatchObject({ outcome: null });
    expect(caption()).toBe(before);
    house.until(() => byHand()!.outcome !== null);
    await waitFor(() => expect(caption()).toBe(turns![0]));
    act(() => lookAt({ service: 'boards', key: 'platform' }));
    expect(caption()).not.toBe(turns![0]);
    setSpeed(1);
  });
});

it.runIf(process.env['PROVE'])('shows likes that are lost if the later write wins', async () => {
  const open = await opened('merging');
  const { slice } = await show(open, 'later-wins');
  expect(slice.lostWrites.length).toBeGreaterThan(100);
  await ends(
    open.house,
    /^All three replicas converged on [\d,]+, but [\d,]+ likes were confirmed: [\d,]+ are lost writes\.$/,
  );
});

it('shows seats that are sold three times, on the phones of those who buy them', async () => {
  const open = await opened('merging');
  await show(open, 'seats');
  const { phones } = open.house.state().slice;
  expect(phones.map(({ client }) => client)).toEqual(['imran', 'priya', 'joseph']);
  expect(phones.map(({ last }) => last?.outcome)).toEqual(['ok', 'ok', 'ok']);
  await ends(open.house, /^Oversold: 90 seats, promised to 270 people; 180 have none\.$/);
});
