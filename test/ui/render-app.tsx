/** Renders the real app without the map, running store, worker code and engine in one process. */
import { act, fireEvent, render, screen } from '@testing-library/react';
import { Profiler } from 'react';
import type { ReactNode } from 'react';
import { onTestFinished } from 'vitest';
import { attachKeys } from '../../src/ui/shell/keys/attach-keys.ts';
import { enterPresenterOnPageDown } from '../../src/ui/panels/presenter/presenter.ts';
import { fetchPanels } from '../../src/ui/page/panels.tsx';
import { AppShell } from '../../src/ui/shell/app-shell.tsx';
import { createScreen } from '../../src/ui/base/screen.ts';
import type { Language } from '../../src/engine/internal.ts';
import type { State } from '../../src/store/state/state.ts';
import { loadWords } from '../../src/i18n/load.ts';
import type { Messages } from '../../src/i18n/en.ts';
import { openAppHarness } from '../worker/app-harness.ts';
import type { AppHarness, AppHarnessOptions } from '../worker/app-harness.ts';

export interface RenderedApp {
  readonly theatre: AppHarness;
  readonly words: Messages;
  readonly language: Language;
  readonly state: () => State;
  readonly until: (done: (state: State) => boolean) => void;
  /** Runs 20 frames so that pending worker messages arrive. */
  readonly settle: () => void;
}

/** Plays the guided intro to its closing screen, confirming every prompt. */
export function playThrough(house: RenderedApp): void {
  house.until((state) => {
    if (state.asked !== null && state.asked !== 'doors') house.theatre.app.actions.proceed();
    return state.asked === 'doors';
  });
}

export function openMenu({ words }: RenderedApp): void {
  fireEvent.click(screen.getByRole('button', { name: words.bar.more }));
}

export async function renderApp(
  options: AppHarnessOptions & {
    language?: Language;
    free?: boolean;
    map?: ReactNode;
    onCommit?: () => void;
    /** Called before the first render. */
    prepare?: (theatre: AppHarness) => void;
  } = {},
): Promise<RenderedApp> {
  const theatre = openAppHarness(options);
  options.prepare?.(theatre);
  const language = options.language ?? 'en';
  const words = await loadWords(language);
  await fetchPanels(language);
  if (options.free === true) theatre.app.actions.skipOpening();
  theatre.frame();
  const shown = createScreen();
  const detach = [
    attachKeys(theatre.app, shown),
    enterPresenterOnPageDown({ app: theatre.app, screen: shown }),
  ];
  onTestFinished(() => {
    // Leaves presenter view so that it does not leak into the next test.
    shown.setState({ room: false });
    for (const undo of detach) undo();
    theatre.app.stop();
  });
  const shell = { app: theatre.app, words, language, screen: shown };
  render(
    <Profiler id="page" onRender={() => options.onCommit?.()}>
      <AppShell shell={shell} map={options.map} />
    </Profiler>,
  );
  return {
    theatre,
    words,
    language,
    state: theatre.state,
    until: (done) => {
      act(() => void theatre.until(done, 120_000));
    },
    settle: () => {
      act(() => {
        for (let i = 0; i < 20; i++) theatre.frame();
      });
    },
  };
}
