import { act, fireEvent, screen, within } from '@testing-library/react';
import { describe, expect, it, vi } from 'vitest';
import { builtInSystem, loadText } from '../../../src/engine/internal.ts';
import { renderApp, renderStage } from '../../shell/render-app.tsx';
import type { RenderedApp } from '../../shell/render-app.tsx';
import { click, find, get, press } from '../../shell/user.ts';
import { stepIdOf } from '../../app/guided.ts';

vi.setConfig({ testTimeout: 240_000 });

/** Enters presenter view by pressing PageDown, as a presentation remote does. */
async function enter(house: RenderedApp): Promise<void> {
  press('PageDown');
  await find.button('Stop presenting');
  house.settle();
}

const caption = (): string => document.querySelector('p.caption')?.textContent ?? '';

/** Presses PageDown until the opening ends. Returns the captions shown, omitting consecutive duplicates. */
function walk(house: RenderedApp): readonly string[] {
  const said: string[] = [];
  for (let presses = 0; stepIdOf(house.state()) !== 'end'; presses++) {
    expect(presses, said.join('\n')).toBeLessThan(150);
    const before = house.state();
    press('PageDown');
    house.settle();
    // If the key press started a payment, let it finish, because the next press would skip it.
    if (stepIdOf(before) === null && house.state().playing)
      house.until(({ summary }) =>
        summary.phones.every(({ lastOperation }) => lastOperation?.outcome !== null),
      );
    house.settle();
    if (said.at(-1) !== caption()) said.push(caption());
    const large = document.querySelector('.room-price')?.textContent ?? null;
    expect(large).toBe(caption().startsWith('No partition. CP') ? caption() : null);
  }
  return said;
}

describe('presenter view, operated with a presentation remote’s keys', () => {
  it('PageDown advances through the scripted events in order, and a caption announces each one', async () => {
    const house = await renderApp({ free: true });
    await enter(house);
    press('PageDown');
    house.settle();
    await screen.findByText(/^Next: Asha pays/);
    const said = walk(house);
    const wanted = [
      /^Next: the same taps, under “AP”/,
      // The caption's two latencies are measured, so match any number.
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

  it('stepping forwards and backwards skips the events of background traffic', async () => {
    const house = await renderApp({ free: true, traffic: true });
    house.until(({ playhead }) => playhead > 2_500_000);
    press('1');
    house.until(({ playhead }) => playhead > 4_000_000);
    await enter(house);
    press('PageDown');
    await screen.findByText(/^Next: Asha pays/);
    press('PageUp');
    house.settle();
    expect(house.state().playhead).toBe(house.state().run.interventions[0]?.at);
  });

  it('starts the opening from the beginning when entered, even if the opening has already finished', async () => {
    const house = await renderApp();
    await enter(house);
    expect(house.state()).toMatchObject({
      guided: { step: { id: 'hello' } },
      isPresenterPaced: true,
    });
    walk(house);
    click('Stop presenting');
    expect(house.state()).toMatchObject({
      guided: { step: { id: 'end' } },
      isPresenterPaced: false,
    });
    await enter(house);
    expect(house.state()).toMatchObject({
      guided: { step: { id: 'hello' } },
      isPresenterPaced: true,
    });
  });

  it('treats the arrow keys as Next and Back, unless the user has focused a control by keyboard', async () => {
    const house = await renderApp({ free: true });
    await enter(house);
    press('ArrowRight');
    house.settle();
    expect(caption()).toMatch(/^Next: Asha pays/);
    press('ArrowLeft');
    house.settle();
    expect(caption()).toBe('It begins here.');
    const rule = get.radio(/^CP/);
    press('ArrowRight', rule);
    house.settle();
    expect(caption()).toBe('It begins here.');
    fireEvent.pointerDown(rule);
    press('PageDown', rule);
    house.settle();
    expect(caption()).toMatch(/^Next: Asha pays/);
  });

  it('PageDown closes an open panel that cannot scroll any further', async () => {
    const house = await renderApp({ free: true });
    await enter(house);
    click('Settings');
    await screen.findByRole('dialog');
    press('PageDown');
    expect(house.state().panel).toBeNull();
    press('PageDown');
    house.settle();
    expect(caption()).toMatch(/^Next: Asha pays/);
  });
});

const EXPECTED_SUMMARIES: Readonly<Record<string, RegExp>> = {
  wait: /^The minority side was unavailable: [1-9]/,
  guess: /^The minority side stayed available: /,
  'say-how-old': /^Of \d+ reads .* were answered with their age/,
  control: /^The control room tried /,
};

it('in presenter view, PageDown steps through the opening and then through the systems’ demos', async () => {
  const house = await renderApp();
  await enter(house);
  walk(house);
  press('PageDown');
  await screen.findByText(/^Next: Station boards\./);
  // After the opening, the first PageDown only names the next system; the second one opens it.
  expect(stepIdOf(house.state())).toBe('end');
  press('PageDown');
  house.untilScenario('trains');
  const text = await loadText('trains', 'en');
  for (const { id, steps } of builtInSystem('trains')!.tries!) {
    const [title, see] = [text[`try.${id}`], text[`try.${id}.see`]];
    press('PageDown');
    await screen.findByText(`Next: ${title}.`);
    press('PageDown');
    house.actions.setSpeed(1);
    await screen.findByText(`${title}. ${see}`);
    house.until(({ playing }) => playing);
    // Each PageDown must advance the demo by one step. Steps scheduled for the same time count as one.
    const moments = new Set(steps.map(({ after }) => after)).size;
    if (id !== 'guess') {
      for (let presses = 0; presses < moments; presses++) {
        press('PageDown');
        house.settle();
        expect(caption()).not.toMatch(/^Next:/);
      }
    }
    house.settleAfter(({ playing }) => !playing);
    await screen.findByText(EXPECTED_SUMMARIES[id]!);
    expect(house.state().summary.operations.filter(({ byHand }) => byHand)).toHaveLength(
      moments - 1,
    );
  }
  press('PageDown');
  await screen.findByText(/^Next: Likes and lists\./);
  press('PageDown');
  house.until(({ scenario }) => scenario.name === 'merging');
});

it('presenter view skips a demo that the user has already started from the system’s panel', async () => {
  const house = await renderStage('trains');
  await enter(house);
  const text = await loadText('trains', 'en');
  const [first, second] = builtInSystem('trains')!.tries!.map(({ id }) => text[`try.${id}`]!);
  const panel = await house.openPanel('system');
  fireEvent.click(await within(panel).findByRole('button', { name: new RegExp(first!) }));
  await screen.findByText((shown) => shown.startsWith(`${first}. `));
  // Each press advances the demo one step. Keep pressing until the caption announces the next demo.
  for (let presses = 0; !caption().startsWith('Next: '); presses++) {
    expect(presses, caption()).toBeLessThan(20);
    house.settle();
    press('PageDown');
    house.settle();
    await act(() => vi.dynamicImportSettled());
  }
  expect(caption()).toBe(`Next: ${second}.`);
});

it('PageDown does not enter presenter view if the timeline has focus, Ctrl is held or the app is embedded', async () => {
  const full = vi.fn<() => Promise<void>>().mockResolvedValue();
  Object.assign(document.documentElement, { requestFullscreen: full });
  const house = await renderApp({ free: true });
  const line = await screen.findByRole('slider');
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
  await find.button('Stop presenting');
});

it('presenter view advances with the Next button and exits on browser Back', async () => {
  const house = await renderApp({ free: true });
  await enter(house);
  const next = get.button('Next');
  fireEvent.click(next);
  house.settle();
  expect(caption()).toMatch(/^Next: Asha pays/);
  fireEvent.click(next);
  house.until(({ summary }) => summary.operations.some(({ outcome }) => outcome === 'ok'));
  const back = (): void => {
    history.replaceState({}, '');
    fireEvent(window, new PopStateEvent('popstate'));
  };
  // Go back twice, because a Back left pending by an earlier test may consume the first popstate event.
  back();
  back();
  expect(screen.queryByRole('button', { name: 'Stop presenting' })).toBeNull();
  expect(house.state().isPresenterPaced).toBe(false);
});

it('with a read-only run open, presenter view’s PageDown announces the opening, and a second press starts it', async () => {
  const house = await renderApp({ free: true });
  house.theatre.app.store.setState({ lock: 'play' });
  await enter(house);
  press('PageDown');
  house.settle();
  expect(caption()).toMatch(/^Next: the whole story/);
  press('PageDown');
  house.settle();
  expect(house.state()).toMatchObject({ guided: { step: { id: 'hello' } }, lock: 'none' });
});

it('starting the opening from presenter view closes a comparison', async () => {
  const house = await renderApp({ free: true });
  house.actions.compare([{ run: { ...house.state().run, mode: 'ap' }, savedTunableSettings: [] }]);
  house.settle();
  await enter(house);
  walk(house);
  expect(house.state()).toMatchObject({ guided: { step: { id: 'end' } }, comparedRuns: [] });
});
