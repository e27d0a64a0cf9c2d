/** Shown to a room: one key, one button, leads from anywhere to the end of the story. */
import { fireEvent, screen } from '@testing-library/react';
import { describe, expect, it, vi } from 'vitest';
import { builtInSystem, loadText } from '../../src/engine/internal.ts';
import { openHouse } from './house.tsx';
import type { House } from './house.tsx';

vi.setConfig({ testTimeout: 240_000 });
/** What is fetched when a room is first shown something. */
const SOON = { timeout: 60_000 };

const press = (key: string, target: Element = document.body): void => {
  fireEvent.keyDown(target, { key });
};

/** Shows the page to a room by the clicker's first press. */
async function enter(house: House): Promise<void> {
  press('PageDown');
  await screen.findByRole('button', { name: 'Leave room view' }, SOON);
  house.settle();
}

const caption = (): string => document.querySelector('p.caption')?.textContent ?? '';

/** Presses until the end card; what was said on the way, each sentence once. */
function walk(house: House): readonly string[] {
  const said: string[] = [];
  for (let presses = 0; house.state().beat !== 'end'; presses++) {
    expect(presses, said.join('\n')).toBeLessThan(150);
    const before = house.state();
    press('PageDown');
    house.settle();
    // A payment on its way is watched, not skipped.
    if (before.beat === null && house.state().playing)
      house.until(({ slice }) => slice.phones.every(({ last }) => last?.outcome !== null));
    house.settle();
    if (said.at(-1) !== caption()) said.push(caption());
    // The price of a rule stands over the map as well, in the largest letters.
    const large = document.querySelector('.room-price')?.textContent ?? null;
    expect(large).toBe(caption().startsWith('No partition. CP') ? caption() : null);
  }
  return said;
}

describe('a clicker alone', () => {
  it('leads from free play through all there is to show, and on to the end of the story', async () => {
    const house = await openHouse({ free: true });
    await enter(house);
    press('PageDown');
    house.settle();
    // Its words are fetched once.
    await screen.findByText(/^Next: Asha pays/, {}, SOON);
    const said = walk(house);
    const wanted = [
      /^Next: the same taps, under “AP”/,
      // Measured in this run, under one rule and the other.
      /^No partition\. CP still costs latency: \d+\sms per payment, against \d+ for AP\.$/,
      /^Next cut: South Mumbai/,
      /^Next: Asha pays/,
      /^Next: Ravi pays/,
      /^Next: the same taps, under “CP”/,
      /^Next: everything is repaired/,
      /^Next: the whole story/,
      /^One wallet, two phones/,
    ];
    let from = 0;
    for (const sentence of wanted) {
      const at = said.findIndex((one, i) => i >= from && sentence.test(one));
      expect(at, `${sentence} in\n${said.join('\n')}`).toBeGreaterThanOrEqual(from);
      from = at + 1;
    }
  });

  it('passes over background traffic, forwards and backwards', async () => {
    const house = await openHouse({ free: true, traffic: true });
    house.until(({ playhead }) => playhead > 2_500_000);
    press('1');
    house.until(({ playhead }) => playhead > 4_000_000);
    await enter(house);
    press('PageDown');
    await screen.findByText(/^Next: Asha pays/, {}, SOON);
    press('PageUp');
    house.settle();
    expect(house.state().playhead).toBe(house.state().run.interventions[0]?.at);
  });

  it('begins with a fresh page, and with the end card', async () => {
    const house = await openHouse();
    await enter(house);
    expect(house.state()).toMatchObject({ beat: 'hello', led: true });
    walk(house);
    fireEvent.click(screen.getByRole('button', { name: 'Leave room view' }));
    expect(house.state()).toMatchObject({ beat: 'end', led: false });
    await enter(house);
    expect(house.state()).toMatchObject({ beat: 'hello', led: true });
  });

  it('may send arrows, which stay with a control that was chosen by keyboard', async () => {
    const house = await openHouse({ free: true });
    await enter(house);
    press('ArrowRight');
    house.settle();
    expect(caption()).toMatch(/^Next: Asha pays/);
    press('ArrowLeft');
    house.settle();
    expect(caption()).toBe('It begins here.');
    const rule = screen.getByRole('radio', { name: /^CP/ });
    press('ArrowRight', rule);
    house.settle();
    expect(caption()).toBe('It begins here.');
    // A pointer only left the focus there.
    fireEvent.pointerDown(rule);
    press('PageDown', rule);
    house.settle();
    expect(caption()).toMatch(/^Next: Asha pays/);
  });

  it('reads an open panel to its end, closes it, and goes on', async () => {
    const house = await openHouse({ free: true });
    await enter(house);
    fireEvent.click(screen.getByRole('button', { name: 'More' }));
    await screen.findByRole('dialog', {}, SOON);
    press('PageDown');
    expect(house.state().panel).toBeNull();
    press('PageDown');
    house.settle();
    expect(caption()).toMatch(/^Next: Asha pays/);
  });
});

const CAME: Readonly<Record<string, RegExp>> = {
  wait: /^The minority side was unavailable: [1-9]/,
  guess: /^The minority side stayed available: /,
  'say-how-old': /^Of \d+ reads .* were answered with their age/,
  control: /^The control room tried /,
};

it('leads on from the end card, through what there is to try with a system, to the next system', async () => {
  const house = await openHouse();
  await enter(house);
  walk(house);
  press('PageDown');
  await screen.findByText(/^Next: Station boards\./, {}, SOON);
  // One press too many has left the last picture to the hall.
  expect(house.state().beat).toBe('end');
  press('PageDown');
  house.until(({ scenario, replaying }) => scenario.name === 'trains' && replaying === null);
  const text = await loadText('trains', 'en');
  for (const { id, steps } of builtInSystem('trains')!.tries!) {
    const [title, see] = [text[`try.${id}`], text[`try.${id}.see`]];
    press('PageDown');
    await screen.findByText(`Next: ${title}.`, {}, SOON);
    press('PageDown');
    house.theatre.app.actions.setSpeed(1);
    await screen.findByText(`${title}. ${see}`, {}, SOON);
    house.until(({ playing }) => playing);
    // Whoever presses on is led to each thing that is done, and to what came of it: nothing is skipped.
    const moments = new Set(steps.map(({ after }) => after)).size;
    if (id !== 'guess') {
      for (let presses = 0; presses < moments; presses++) {
        press('PageDown');
        house.settle();
        expect(caption()).not.toMatch(/^Next:/);
      }
    }
    // It stands still once there is something to read.
    house.until(({ playing }) => !playing);
    house.settle();
    await screen.findByText(CAME[id]!, {}, SOON);
    expect(house.state().slice.operations.filter(({ byHand }) => byHand)).toHaveLength(moments - 1);
  }
  press('PageDown');
  await screen.findByText(/^Next: Likes and lists\./, {}, SOON);
  press('PageDown');
  house.until(({ scenario }) => scenario.name === 'merging');
});

it('the same key stays with the line of time, with the browser and with a page around this one', async () => {
  const full = vi.fn<() => Promise<void>>().mockResolvedValue();
  Object.assign(document.documentElement, { requestFullscreen: full });
  const house = await openHouse({ free: true });
  const line = await screen.findByRole('slider', {}, SOON);
  const from = house.state().playhead;
  press('PageDown', line);
  expect(house.state().playhead).toBeLessThan(from);
  fireEvent.keyDown(document.body, { key: 'PageDown', ctrlKey: true });
  house.theatre.app.store.setState({ embedded: true });
  press('PageDown');
  expect(full).not.toHaveBeenCalled();
  house.theatre.app.store.setState({ embedded: false });
  press('PageDown');
  expect(full).toHaveBeenCalledOnce();
  Reflect.deleteProperty(document.documentElement, 'requestFullscreen');
  await screen.findByRole('button', { name: 'Leave room view' }, SOON);
});

it('a button leads through it as well, and Back leaves it', async () => {
  const house = await openHouse({ free: true });
  await enter(house);
  const next = screen.getByRole('button', { name: 'Next' });
  fireEvent.click(next);
  house.settle();
  expect(caption()).toMatch(/^Next: Asha pays/);
  fireEvent.click(next);
  house.until(({ slice }) => slice.operations.some(({ outcome }) => outcome === 'ok'));
  const back = (): void => {
    history.replaceState({}, '');
    fireEvent(window, new PopStateEvent('popstate'));
  };
  // This DOM goes nowhere: the way back from what a test before has closed ends here.
  back();
  back();
  expect(screen.queryByRole('button', { name: 'Leave room view' })).toBeNull();
  expect(house.state().led).toBe(false);
});

it('a run that was lent to be watched leads to the story at once', async () => {
  const house = await openHouse({ free: true });
  house.theatre.app.store.setState({ lock: 'play' });
  await enter(house);
  press('PageDown');
  house.settle();
  expect(caption()).toMatch(/^Next: the whole story/);
  press('PageDown');
  house.settle();
  expect(house.state()).toMatchObject({ beat: 'hello', lock: 'none' });
});

it('side by side it says what comes next as well, and the story ends the comparison', async () => {
  const house = await openHouse({ free: true });
  house.theatre.app.actions.compare([{ run: { ...house.state().run, mode: 'ap' }, parked: [] }]);
  house.settle();
  await enter(house);
  walk(house);
  expect(house.state()).toMatchObject({ beat: 'end', lanes: [] });
});
