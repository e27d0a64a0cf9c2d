// @vitest-environment happy-dom
/** Browser Back and Forward must never rewind the run or discard an opened share link. */
import { renderHook } from '@testing-library/react';
import { createElement } from 'react';
import type { ReactNode } from 'react';
import { beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { isPage, pageAfterOpeningPanel } from '../../../src/app/state/destinations.ts';
import type { PanelId } from '../../../src/app/state/panels.ts';
import type { AppPorts } from '../../../src/app/ports.ts';
import type { ShellContext } from '../../../src/ui/kit/context.ts';
import { installFeatures } from '../../../src/ui/kit/registry.ts';
import { FEATURES } from '../../../src/entries/features.ts';

installFeatures(FEATURES);

/** Fake app state. `shown` stands for the run and time that are saved in the URL. */
const page = { shown: '', panel: null as string | null };
const derived = { page: null as PanelId | null };
const stateNow = () => ({ ...page, ...derived });
let listeners: ((now: object, before: object) => void)[] = [];

function change(next: Partial<typeof page>): void {
  const before = stateNow();
  Object.assign(page, next);
  derived.page = pageAfterOpeningPanel(page.panel, derived.page);
  for (const listener of listeners) listener(stateNow(), before);
}
const OPENING = 'opening';

vi.mock('../../../src/app/lazy-module.ts', () => ({
  lazyModule: () => ({ getIfLoaded: () => ({}) }),
}));
vi.mock('../../../src/app/create-app.ts', () => ({
  createApp: ({ address }: AppPorts) => ({
    // Starts a new entry in the browser's history, as the real app does when the user opens another system.
    turn: () => address.pushEntry?.(),
    store: {
      getState: () => ({ ...stateNow(), guided: null, ownRunId: null }),
      setState: () => undefined,
      subscribe: (listener: (typeof listeners)[0]) => listeners.push(listener),
    },
    actions: {
      openEntry: (fragment: string) => change({ shown: fragment, panel: null }),
      openPanel: (panel: string | null) => change({ panel }),
    },
    save: () => {
      if (page.shown !== OPENING) address.write(page.shown, null);
    },
  }),
}));

let entries: { state: unknown; url: string }[] = [];
let at = 0;
/** The arguments of pending `history.go` calls. The calls are queued because browsers run them asynchronously. */
let pendingSteps: number[] = [];
const show = history.replaceState.bind(history);
const keep = () => {
  entries[at] = { state: history.state, url: location.href };
};

function dispatchNavigation(before: string): void {
  dispatchEvent(new Event('popstate'));
  if (location.href !== before) dispatchEvent(new Event('hashchange'));
}

function go(by: number): void {
  keep();
  const before = location.href;
  at += by;
  const entry = entries[at];
  if (!entry) throw new Error('the page was left');
  show(entry.state, '', entry.url);
  dispatchNavigation(before);
}

function push(state: unknown, _: string, url?: string | URL | null): void {
  keep();
  entries.length = ++at;
  show(state, '', url ?? location.href);
}

function follow(fragment: string): void {
  const before = location.href;
  push(null, '', `#${fragment}`);
  dispatchNavigation(before);
}

function flushNavigation(): void {
  for (let by = pendingSteps.shift(); by !== undefined; by = pendingSteps.shift()) go(by);
}

let forget: (() => void)[] = [];

async function load() {
  for (const one of forget) one();
  forget = [];
  listeners = [];
  vi.resetModules();
  (await import('../../../src/ui/kit/registry.ts')).installFeatures(FEATURES);
  const { createBrowserApp } = await import('../../../src/app/browser.ts');
  const { usePanelHistory } = await import('../../../src/ui/kit/panel/use-back.ts');
  const { ShellProvider } = await import('../../../src/ui/kit/context.ts');
  const { PanelStackContext } = await import('../../../src/ui/kit/panel/panel-stack.ts');
  change({ panel: null });
  const app = createBrowserApp();
  const shell = { app } as ShellContext;
  let previous: readonly PanelId[] = [];
  const wrapper = ({ children }: { readonly children: ReactNode }) =>
    createElement(
      ShellProvider,
      { value: shell },
      createElement(PanelStackContext, { value: { previous, justClosed: null } }, children),
    );
  return {
    turn: () => (app as unknown as { readonly turn: () => void }).turn(),
    play: (moment: string) => {
      page.shown = moment;
      app.save();
    },
    /** Opens a panel and returns a function that closes it as the user would. */
    open: (panel: PanelId = 'settings', led: readonly PanelId[] = []) => {
      change({ panel });
      if (isPage(panel)) return () => change({ panel: null });
      previous = led;
      const { unmount } = renderHook(usePanelHistory, { wrapper });
      return () => {
        change({ panel: null });
        unmount();
      };
    },
  };
}

beforeEach(() => {
  entries = [];
  at = 0;
  pendingSteps = [];
  show(null, '', '/');
});

beforeAll(() => {
  vi.spyOn(history, 'pushState').mockImplementation(push);
  vi.spyOn(history, 'go').mockImplementation((by = 0) => void pendingSteps.push(by));
  const listen = window.addEventListener.bind(window);
  vi.spyOn(window, 'addEventListener').mockImplementation((type: string, listener: unknown) => {
    listen(type, listener as EventListener);
    forget.push(() => window.removeEventListener(type, listener as EventListener));
  });
});

test('the browser’s Back closes nested panels one at a time, and Forward reopens them', async () => {
  const { play, open } = await load();
  play('1');
  open('settings');
  open('keys', ['settings']);
  expect(at).toBe(2);
  go(-1);
  expect(page.panel).toBe('settings');
  open('settings');
  go(-1);
  expect([page.panel, page.shown, at]).toEqual([null, '1', 0]);
  go(1);
  expect(page.panel).toBe('settings');
  open('settings');
  flushNavigation();
  go(1);
  expect(page.panel).toBe('keys');
  // Closing a nested panel from the UI, instead of with Back, pops its history entry and its parent panel's.
  open('keys', ['settings'])();
  flushNavigation();
  expect([at, page.panel]).toEqual([0, null]);
});

test('the browser’s Back button leaves a system for the gallery and restores the previous run', async () => {
  const { play, open, turn } = await load();
  play('first');
  const close = open('systems');
  expect([at, location.search]).toEqual([1, '?systems']);
  play('first-later');
  turn();
  close();
  play('second');
  expect([at, location.search]).toEqual([2, '']);
  go(-1);
  expect([page.shown, page.panel, location.hash]).toEqual([
    'first-later',
    'systems',
    '#first-later',
  ]);
  go(-1);
  expect([page.shown, page.panel, location.search]).toEqual(['first-later', null, '']);
  go(2);
  expect([page.shown, page.panel, location.hash, pendingSteps]).toEqual([
    'second',
    null,
    '#second',
    [],
  ]);
});

test('with panels open over a side-by-side comparison, the browser’s Back closes one panel at a time, then the comparison', async () => {
  const { play, open } = await load();
  const { enterOverlay } = await import('../../../src/ui/kit/back.ts');
  const close = vi.fn<() => void>();
  play('1');
  enterOverlay('beside', { close });
  open('learn');
  open('share');
  expect(at).toBe(3);
  go(-1);
  expect(page.panel).toBe('learn');
  open('learn');
  go(-1);
  expect([page.panel, close.mock.calls.length, pendingSteps]).toEqual([null, 0, []]);
  go(-1);
  expect(close).toHaveBeenCalledOnce();
});

test('the browser’s Back closes a panel, and neither Back nor Forward rewinds the simulation', async () => {
  const { play, open } = await load();
  play('1');
  open();
  play('2');
  go(-1);
  expect(page).toEqual({ shown: '2', panel: null });
  play('3');
  go(1);
  expect(page.shown).toBe('3');
  expect(location.hash).toBe('#3');
});

test('after a reload with a panel open, the browser’s Back does not rewind the simulation', async () => {
  const first = await load();
  first.play('1');
  first.open();
  first.play('2');
  await load();
  go(-1);
  expect(page.shown).toBe('2');
  expect(location.hash).toBe('#2');
});

test('the opening keeps playing when the panel from which it was started closes', async () => {
  const { play, open } = await load();
  play('1');
  const close = open();
  play('2');
  page.shown = OPENING;
  close();
  flushNavigation();
  expect(page.shown).toBe(OPENING);
});

test('if a share link is followed while a panel is open, the browser’s Back button returns to the previous run', async () => {
  const { play, open } = await load();
  play('1');
  open();
  play('2');
  follow('link');
  expect(page).toEqual({ shown: 'link', panel: null });
  expect(location.hash).toBe('#link');
  play('link, later');
  go(-1);
  expect(page.shown).toBe('2');
});

test('when a panel opens while the previous panel’s `history.back()` is still pending, the new panel stays open', async () => {
  const { play, open } = await load();
  play('1');
  open()();
  const close = open();
  flushNavigation();
  expect(page.panel).toBe('settings');
  close();
  flushNavigation();
  expect([page.panel, at]).toEqual([null, 0]);
});

test('with presenter view and a comparison both open, the browser’s Back closes only the one opened last', async () => {
  const { play } = await load();
  const { enterOverlay, leaveOverlay } = await import('../../../src/ui/kit/back.ts');
  const close = { beside: vi.fn<() => void>(), room: vi.fn<() => void>() };
  play('1');
  enterOverlay('beside', { close: close.beside });
  enterOverlay('room', { close: close.room });
  leaveOverlay('beside');
  flushNavigation();
  expect([close.room.mock.calls.length, at]).toEqual([0, 1]);
  enterOverlay('beside', { close: close.beside });
  go(-1);
  expect([close.beside.mock.calls.length, close.room.mock.calls.length]).toEqual([1, 0]);
  // Following a share link must not close the comparison: the link itself decides which runs are compared.
  enterOverlay('beside', { close: close.beside });
  follow('link');
  expect([close.beside.mock.calls.length, close.room.mock.calls.length]).toEqual([1, 0]);
});

test('autosave removes the panel-opening parameter `?lab` from the URL, but keeps `?embed`', async () => {
  show(null, '', '/?lab&embed');
  const { play } = await load();
  play('1');
  expect(new URLSearchParams(location.search).has('lab')).toBe(false);
  expect(new URLSearchParams(location.search).has('embed')).toBe(true);
  expect(location.hash).toBe('#1');
});
