import { act, fireEvent, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it } from 'vitest';
import { en as says } from '../../../src/i18n/gallery/en.ts';
import { loadText } from '../../../src/engine/internal.ts';
import { renderApp, renderStage } from '../../shell/render-app.tsx';
import type { RenderedApp } from '../../shell/render-app.tsx';
import { ms } from '../../shell/runs.ts';
import { click, find, get } from '../../shell/user.ts';

const trains = await loadText('trains', 'en');
const caption = (): string => document.querySelector('p.caption > span')?.textContent ?? '';

async function opened(name: string): Promise<RenderedApp> {
  const house = await renderStage(name);
  house.settle();
  await screen.findByRole('region', { name: says.tries });
  return house;
}

async function openPanel(house: RenderedApp): Promise<HTMLElement> {
  const { name } = await loadText(house.state().scenario.name, 'en');
  fireEvent.click(await find.button(says.ofSystem({ name: name! })));
  return find.dialog(name!);
}

/** Plays the demo `id` until its closing text appears. The caller must have just started the demo. */
async function watch(house: RenderedApp, id: string, meanwhile?: () => Promise<void>) {
  const text = await loadText(house.state().scenario.name, 'en');
  const [title, see] = [text[`try.${id}`]!, text[`try.${id}.see`]!];
  house.actions.setSpeed(1);
  house.settle();
  expect(screen.queryByRole('dialog')).toBeNull();
  if (house.state().seekStatus !== null) await waitFor(() => expect(caption()).toBe(title));
  house.until(({ playing }) => playing);
  await waitFor(() => expect(caption()).toBe(says.shown({ title, see })));
  await meanwhile?.();
  house.settleAfter(({ playing }) => !playing);
  await find.button(/^Next: /);
  return house.state();
}

async function show(house: RenderedApp, id: string, meanwhile?: () => Promise<void>) {
  const text = await loadText(house.state().scenario.name, 'en');
  const name = says.showThis({ title: text[`try.${id}`]! });
  click(name, await openPanel(house));
  return watch(house, id, meanwhile);
}

async function soFar(house: RenderedApp, text: RegExp): Promise<HTMLElement> {
  const panel = await openPanel(house);
  await house.eventually(() => {
    const heading = within(panel).getByRole('heading', { name: says.soFar });
    expect(heading.nextElementSibling!.textContent).toMatch(text);
  });
  return panel;
}

it('the gallery of systems opens by keyboard and loads the chosen one', async () => {
  const user = userEvent.setup();
  const house = await renderApp({ free: true });
  screen.getByRole('link', { name: 'Systems' }).focus();
  await user.keyboard('{Enter}');
  const gallery = await find.page(says.title);
  get.button(new RegExp(trains['name']!), gallery).focus();
  await user.keyboard('{Enter}');
  house.untilScenario('trains');
  expect(house.state().run).toMatchObject({ scenario: 'trains', interventions: [] });
  expect(house.state().panel).toBeNull();
  expect(await find.button(says.showThis({ title: trains['try.wait']! }))).toBeVisible();
});

it('a system offers one demo at a time, and each demo ends with a button for the next one', async () => {
  const house = await opened('trains');
  for (const id of ['guess', 'say-how-old']) {
    await userEvent.click(await find.button(says.nextTry));
    await find.button(says.showThis({ title: trains[`try.${id}`]! }));
  }
  expect(house.state().run.interventions).toEqual([]);
  await userEvent.click(await find.button(says.showThis({ title: trains['try.say-how-old']! })));
  await watch(house, 'say-how-old');
  await userEvent.click(await find.button(`Next: ${trains['try.control']}`));
  await watch(house, 'control');
  await find.button(says.showThis({ title: trains['try.control']! }));
  await userEvent.click(await find.button(`Next: ${says.all}`));
  expect(house.state().panel).toBe('systems');
});

it('a demo in the trains system reports how many reads went unanswered on the minority side', async () => {
  const house = await opened('trains');
  const { run: before } = house.state();
  await show(house, 'guess');
  await screen.findByRole('slider');
  const { summary, run, notice } = await show(house, 'wait');
  // The demo moves the playhead, but must not cover the map with the "viewing the past" notice.
  expect(notice).toBeNull();
  expect(summary.cutPositions).toHaveProperty('dadar-andheri');
  expect(summary.operations.filter(({ byHand }) => byHand)).toMatchObject([{ outcome: 'failed' }]);
  expect(caption()).toMatch(/^The minority side was unavailable: [1-9]\d* reads? /);
  expect(run.interventions.map(({ kind }) => kind)).toEqual(['cut', 'invoke']);
  house.actions.undo();
  house.settleAfter(({ mode, seekStatus }) => mode === 'ap' && seekStatus === null);
  expect(house.state().notice).toMatchObject({ parameters: { kind: 'shown' } });
  house.actions.undo();
  house.settleAfter(({ run: now }) => now.interventions.length === 0);
  expect(house.state()).toMatchObject({ run: before, summary: { cutPositions: {} } });
  house.actions.redo();
  house.until(({ run: now }) => now.interventions.length === 2);
});

it('a system shows common claims about such systems next to what the run actually measured', async () => {
  const panel = await soFar(await opened('trains'), /^So far nobody has read a board/);
  const row = within(panel)
    .getByText(/^“A partition is a machine that fails/)
    .closest('tr');
  expect(row).not.toBeVisible();
  await userEvent.click(within(panel).getByText('Often said / Measured here'));
  expect(row).toBeVisible();
  expect(row).toHaveTextContent(/Partitioned so far: 0\sms\.$/);
});

it('when the user heals the network after a demo, the first undo reverts the healing and the second reverts the demo', async () => {
  const house = await opened('trains');
  const { run } = await show(house, 'wait');
  house.actions.repairAll();
  house.settleAfter(({ run: now }) => now.interventions.length === 3);
  house.actions.undo();
  house.settleAfter(({ run: now }) => now.interventions.length === 2);
  expect(house.state().run.interventions).toEqual(run.interventions);
  house.actions.undo();
  house.until(({ run: now }) => now.interventions.length === 0);
});

it('in the trains system’s AP demo, the minority side answers reads and the caption counts the stale ones', async () => {
  const house = await opened('trains');
  const { summary, mode } = await show(house, 'guess');
  expect(mode).toBe('ap');
  expect(summary.operations.filter(({ byHand }) => byHand)).toMatchObject([{ outcome: 'ok' }]);
  expect(summary.phones.find(({ client }) => client === 'kabir')!.staleFor).toBeGreaterThan(0);
  expect(caption()).toMatch(/^The minority side stayed available: .* [1-9]\d* of them stale\.$/);
});

it('in the bounded-staleness demo, a replica answers reads until its data may be too stale, then refuses them', async () => {
  const house = await opened('trains');
  const { summary } = await show(house, 'say-how-old');
  const [told, silent] = summary.operations.filter(({ byHand }) => byHand);
  expect(told).toMatchObject({ outcome: 'ok' });
  expect(told!.reply!.age).toBeGreaterThan(ms(4000));
  expect(silent).toMatchObject({ outcome: 'failed', reply: { why: 'too-old' } });
  expect(await screen.findByRole('radio', { name: /^Bounded/ })).toBeChecked();
  act(() => house.actions.play(true));
  expect(caption()).toMatch(/ A replica refuses once its data may be too stale\.$/);
  // For contrast, run the demo named "guess", which has no staleness bound. Its replies must not report an age.
  const { summary: guessed } = await show(house, 'guess');
  const last = guessed.operations.findLast(({ byHand }) => byHand);
  expect(last).toMatchObject({ outcome: 'ok' });
  expect(last!.reply).not.toHaveProperty('age');
});

it('in the trains system, cutting off the control room makes its writes fail, while reads elsewhere succeed', async () => {
  const house = await opened('trains');
  await show(house, 'say-how-old');
  const { summary, run, mode } = await show(house, 'control');
  expect(Object.keys(summary.cutPositions)).toEqual(['mumbai-central-dadar']);
  expect({ mode, settings: run.settings }).toEqual({ mode: 'cp', settings: [] });
  expect(summary.operations.findLast(({ byHand }) => byHand)).toMatchObject({ outcome: 'ok' });
  const since = summary.cutSince! + ms(1000);
  const late = summary.operations.filter(({ invokedAt }) => invokedAt > since);
  const announced = late.filter(({ op, outcome }) => op.f !== 'read' && outcome !== null);
  expect(announced.length).toBeGreaterThan(0);
  expect(announced.filter(({ outcome }) => outcome === 'ok')).toEqual([]);
  expect(caption()).toMatch(/^The control room tried [1-9]\d* writes?; none got through\./);
  house.actions.repairAll();
  house.until(({ run: now }) => now !== run);
  expect(caption()).not.toMatch(/^The control room/);
  await soFar(house, /^The minority side was unavailable/);
});

it('a demo’s caption reports a request’s outcome only after the reply has arrived', async () => {
  const house = await opened('trains');
  const refused = trains['try.wait.1'];
  const byHand = () => house.state().summary.operations.find((one) => one.byHand);
  await show(house, 'wait', async () => {
    const { setFocus, setSpeed } = house.actions;
    const before = caption();
    // At the Auto speed, playback slows down while a user's request is in flight.
    setSpeed('auto');
    house.until(() => byHand() !== undefined);
    expect(byHand()).toMatchObject({ outcome: null });
    expect(caption()).toBe(before);
    house.until(() => byHand()!.outcome !== null);
    await waitFor(() => expect(caption()).toBe(refused));
    act(() => setFocus({ service: 'boards', key: 'platform' }));
    expect(caption()).not.toBe(refused);
    setSpeed(1);
  });
});

it('in the seats demo, three clients buy the same seats, and the caption reports the overselling', async () => {
  const house = await opened('merging');
  await show(house, 'seats');
  const { phones } = house.state().summary;
  expect(phones.map(({ client }) => client)).toEqual(['imran', 'priya', 'joseph']);
  expect(phones.map(({ lastOperation }) => lastOperation?.outcome)).toEqual(['ok', 'ok', 'ok']);
  expect(caption()).toMatch(/^Oversold: 90 seats, promised to 270 people; 180 have none\.$/);
});

it('after a system’s demo, a client’s Pay button defaults to the payee from that demo', async () => {
  const house = await opened('upi');
  await show(house, 'returned');
  await find.button('Divya: Pay Meera ₹300');
});

it('the delivery system shows how far the courier’s reported position lags behind the true one', async () => {
  const house = await opened('delivery');
  const closeUp = async () =>
    (await screen.findAllByRole('region', { name: 'Close-up of the route' }))[0]!;
  const phone = () => get.region(/^Asha/);
  await show(house, 'clock');
  const [, back, behind, age] = /back (\d+)\sm(\d+)\sm behind.*: (\d+)\ss old/
    .exec((await closeUp()).textContent)!
    .map(Number);
  expect(caption()).toMatch(new RegExp(`jumped ${back}\\sm back`));
  // The distance behind (m) divided by the rider's speed (6.94 m/s) must match the displayed age (s).
  expect(Math.abs(behind! / 6.94 - age!)).toBeLessThan(1.1);
  expect(phone()).toHaveTextContent(`${age} s old`);
  await show(house, 'refuse');
  expect(await closeUp()).toHaveTextContent(/Imran✕ Asha sees no position$/);
  await userEvent.click(within(phone()).getByRole('button'));
  house.until(({ run }) => run.interventions.at(-1)?.kind === 'invoke');
});
