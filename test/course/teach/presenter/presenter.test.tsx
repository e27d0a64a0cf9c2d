import { fireEvent, render, screen, waitFor } from '@testing-library/react';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { loadSystemText } from '../../../../src/course/content/systems/load-text.ts';
import { builtInSystem } from '../../../../src/engine/internal.ts';
import { attachFocusKeeper } from '../../../../src/ui/shell/access/keep-focus.ts';
import { watchPointerFocus } from '../../../../src/ui/shell/keys/pointer-focus.ts';
import { renderApp, renderOpened } from '../../../ui/shell/render-app.tsx';
import type { RenderedApp } from '../../../ui/shell/render-app.tsx';
import { click, find, get, press } from '../../../ui/shell/user.ts';
import { stepIdOf } from '../../../app/guided.ts';
import { currentPlan, skipToEnd, startDemo, textAt } from '../../systems/story-page.ts';
import { stubTaskWorkers } from '../../../ports/task-workers.ts';

stubTaskWorkers();
vi.setConfig({ testTimeout: 240_000 });

/** Enters presenter view by pressing PageDown, as a presentation remote does. */
async function enter(ui: RenderedApp): Promise<void> {
  press('PageDown');
  await find.button('Stop presenting');
  ui.settle();
}

const caption = (): string => document.querySelector('p.caption')?.textContent ?? '';

/** Presses PageDown until the opening ends. Returns the captions shown, omitting consecutive duplicates. */
function walk(ui: RenderedApp): readonly string[] {
  const said: string[] = [];
  for (let presses = 0; stepIdOf(ui.state()) !== 'end'; presses++) {
    expect(presses, said.join('\n')).toBeLessThan(150);
    const before = ui.state();
    press('PageDown');
    ui.settle();
    // If the key press started a payment, let it finish, because the next press would skip it.
    if (stepIdOf(before) === null && ui.state().playing)
      ui.until(({ summary }) =>
        summary.phones.every(({ lastOperation }) => lastOperation?.outcome !== null),
      );
    ui.settle();
    if (said.at(-1) !== caption()) said.push(caption());
    const large = document.querySelector('.room-price')?.textContent ?? null;
    expect(large).toBe(caption().startsWith('No partition. CP') ? caption() : null);
  }
  return said;
}

describe('presenter view, operated with a presentation remote’s keys', () => {
  it('a press that removes the focused control does not hand the focus to the word beside it', async () => {
    const pointer = watchPointerFocus(document);
    onTestFinished(pointer.stop);
    await enter(await renderApp({ free: true }));
    const { container } = render(
      <p>
        <button type="button">Answer</button> <a href="?glossary=mode">mode</a>
      </p>,
    );
    onTestFinished(attachFocusKeeper(pointer));
    vi.spyOn(document, 'hasFocus').mockReturnValue(true);
    get.button('Answer').focus();
    press('PageUp');
    container.querySelector('button')!.disabled = true;
    await waitFor(() => expect(screen.getByRole('main')).toHaveFocus());
  });

  it('PageDown advances through the scripted events in order, and a caption announces each one', async () => {
    const ui = await renderApp({ free: true });
    await enter(ui);
    press('PageDown');
    ui.settle();
    await screen.findByText(/^Next: Asha pays/);
    const said = walk(ui);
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
    const ui = await renderApp({ free: true, traffic: true });
    ui.until(({ playhead }) => playhead > 2_500_000);
    press('1');
    ui.until(({ playhead }) => playhead > 4_000_000);
    await enter(ui);
    press('PageDown');
    await screen.findByText(/^Next: Asha pays/);
    press('PageUp');
    ui.settle();
    expect(ui.state().playhead).toBe(ui.state().run.interventions[0]?.at);
  });

  it('starts the opening from the beginning when entered, even if the opening has already finished', async () => {
    const ui = await renderApp();
    await enter(ui);
    expect(ui.state()).toMatchObject({
      guided: { step: { id: 'hello' } },
      isPresenterPaced: true,
    });
    walk(ui);
    click('Stop presenting');
    expect(ui.state()).toMatchObject({
      guided: { step: { id: 'end' } },
      isPresenterPaced: false,
    });
    await enter(ui);
    expect(ui.state()).toMatchObject({
      guided: { step: { id: 'hello' } },
      isPresenterPaced: true,
    });
  });

  it('treats the arrow keys as Next and Back, unless the user has focused a control by keyboard', async () => {
    const ui = await renderApp({ free: true });
    await enter(ui);
    press('ArrowRight');
    ui.settle();
    expect(caption()).toMatch(/^Next: Asha pays/);
    press('ArrowLeft');
    ui.settle();
    expect(caption()).toBe('It begins here.');
    const rule = get.radio(/^CP/);
    press('ArrowRight', rule);
    ui.settle();
    expect(caption()).toBe('It begins here.');
    fireEvent.pointerDown(rule);
    press('PageDown', rule);
    ui.settle();
    expect(caption()).toMatch(/^Next: Asha pays/);
  });

  it('PageDown and PageUp scroll an open panel, and PageDown closes it at its end', async () => {
    const ui = await renderApp({ free: true });
    await enter(ui);
    click(ui.words.bar.others);
    click('Settings');
    const dialog = await screen.findByRole('dialog');
    // The test DOM has no layout: give the panel 80 px to scroll.
    Object.defineProperties(dialog, { clientHeight: { value: 100 }, scrollHeight: { value: 180 } });
    dialog.scrollBy = ({ top }) => (dialog.scrollTop = Math.min(80, dialog.scrollTop + top));
    const positions = ['PageDown', 'PageUp', 'PageDown'].map((key) => {
      press(key);
      return dialog.scrollTop;
    });
    expect(positions).toEqual([80, 0, 80]);
    press('PageDown');
    expect(ui.state().panel).toBeNull();
    press('PageDown');
    ui.settle();
    expect(caption()).toMatch(/^Next: Asha pays/);
  });
});

it('in presenter view, PageDown steps through the opening and then through the systems’ demos', async () => {
  const ui = await renderApp();
  await enter(ui);
  walk(ui);
  press('PageDown');
  await screen.findByText(/^Next: Station boards\./);
  // After the opening, the first PageDown only names the next system; the second one opens it.
  expect(stepIdOf(ui.state())).toBe('end');
  press('PageDown');
  ui.untilScenario('trains');
  const text = await loadSystemText('trains', 'en');
  await screen.findByRole('heading', { name: text['question']! });
  press('PageDown');
  await screen.findByRole('group', { name: text['prediction']! });
  for (const { id } of builtInSystem('trains')!.demos!) {
    press('PageDown');
    await waitFor(() => expect(ui.state().guided?.script.id).toBe(id));
    for (const [index, { at }] of currentPlan(ui)!.steps.entries()) {
      if (index > 0) press('PageDown');
      ui.settleAfter(({ guided }) => guided?.prompt === 'next');
      expect(ui.state().playhead).toBe(at);
    }
    press('PageDown');
    ui.settle();
    expect(textAt('.story-conclusion strong')).toEqual([text[`demo.${id}.rule`]]);
  }
  press('PageDown');
  await screen.findByRole('region', { name: 'Summary' });
  press('PageDown');
  ui.until(({ scenario }) => scenario.name === 'merging');
});

it('presenter view goes on from a demo that the user has started, and PageUp goes back a step', async () => {
  const ui = await renderOpened('irctc');
  await enter(ui);
  const { steps } = await startDemo(ui, 'quota');
  skipToEnd(ui);
  for (const { at } of [steps[2]!, steps[1]!]) {
    press('PageUp');
    ui.settle();
    expect(ui.state().playhead).toBe(at);
  }
  press('PageDown');
  ui.settleAfter(({ playhead }) => playhead === steps[2]!.at);
  ui.settle();
  press('PageDown');
  ui.settle();
  expect(textAt('.story-conclusion')).toHaveLength(1);
  press('PageDown');
  await waitFor(() => expect(ui.state().guided?.script.id).toBe('plain'));
});

it('PageDown does not enter presenter view if the timeline has focus, Ctrl is held or the app is embedded', async () => {
  const full = vi.fn<() => Promise<void>>().mockResolvedValue();
  Object.assign(document.documentElement, { requestFullscreen: full });
  const ui = await renderApp({ free: true });
  const line = await screen.findByRole('slider');
  const from = ui.state().playhead;
  press('PageDown', line);
  expect(ui.state().playhead).toBeLessThan(from);
  fireEvent.keyDown(document.body, { key: 'PageDown', ctrlKey: true });
  ui.harness.app.store.setState({ embedded: true });
  press('PageDown');
  expect(full).not.toHaveBeenCalled();
  ui.harness.app.store.setState({ embedded: false });
  press('PageDown');
  expect(full).toHaveBeenCalledOnce();
  Reflect.deleteProperty(document.documentElement, 'requestFullscreen');
  await find.button('Stop presenting');
});

it('presenter view advances with the Next button and exits on browser Back', async () => {
  const ui = await renderApp({ free: true });
  await enter(ui);
  expect(screen.queryByRole('button', { name: 'Next' })).toBeNull();
  click('Other controls');
  fireEvent.click(await find.button('Step with Next'));
  const next = get.button('Next');
  fireEvent.click(next);
  ui.settle();
  expect(caption()).toMatch(/^Next: Asha pays/);
  fireEvent.click(next);
  ui.until(({ summary }) => summary.operations.some(({ outcome }) => outcome === 'ok'));
  const back = (): void => {
    history.replaceState({}, '');
    fireEvent(window, new PopStateEvent('popstate'));
  };
  // Go back twice, because a Back left pending by an earlier test may consume the first popstate event.
  back();
  back();
  expect(screen.queryByRole('button', { name: 'Stop presenting' })).toBeNull();
  expect(ui.state().isPresenterPaced).toBe(false);
});

it('with a read-only run open, presenter view’s PageDown announces the opening, and a second press starts it', async () => {
  const ui = await renderApp({ free: true });
  ui.harness.app.store.setState({ lock: 'play' });
  await enter(ui);
  press('PageDown');
  ui.settle();
  expect(caption()).toMatch(/^Next: the whole story/);
  press('PageDown');
  ui.settle();
  expect(ui.state()).toMatchObject({ guided: { step: { id: 'hello' } }, lock: 'none' });
});

it('starting the opening from presenter view closes a comparison', async () => {
  const ui = await renderApp({ free: true });
  ui.actions.compare([{ run: { ...ui.state().run, mode: 'ap' }, savedTunableSettings: [] }]);
  ui.settle();
  await enter(ui);
  walk(ui);
  expect(ui.state()).toMatchObject({ guided: { step: { id: 'end' } }, comparedRuns: [] });
});

it('one Escape closes a menu, and only the next one ends presenter view', async () => {
  await enter(await renderApp({ free: true }));
  click('Other controls');
  press('Escape');
  expect(get.button('Other controls')).toHaveAttribute('aria-expanded', 'false');
  expect(get.button('Stop presenting')).toBeVisible();
  press('Escape');
  expect(screen.queryByRole('button', { name: 'Stop presenting' })).toBeNull();
});

it('an Escape that the browser takes to leave full screen closes only the menu', async () => {
  await enter(await renderApp({ free: true }));
  Object.defineProperty(document, 'fullscreenElement', { value: null, configurable: true });
  onTestFinished(() => void Reflect.deleteProperty(document, 'fullscreenElement'));
  const leaveFullScreen = () => fireEvent(document.documentElement, new Event('fullscreenchange'));
  click('Other controls');
  leaveFullScreen();
  expect(get.button('Other controls')).toHaveAttribute('aria-expanded', 'false');
  expect(get.button('Stop presenting')).toBeVisible();
  leaveFullScreen();
  expect(screen.queryByRole('button', { name: 'Stop presenting' })).toBeNull();
});
