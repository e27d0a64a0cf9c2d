/** The page on the real application: store, serving side and engine in one process, no map. */
import { act, fireEvent, render, screen } from '@testing-library/react';
import { Profiler } from 'react';
import type { ReactNode } from 'react';
import { onTestFinished } from 'vitest';
import { attachKeys } from '../../src/ui/shell/keys/attach-keys.ts';
import { hearFirstClick } from '../../src/ui/panels/room/room.ts';
import { fetchPanels } from '../../src/ui/page/panels.tsx';
import { AppShell } from '../../src/ui/shell/app-shell.tsx';
import { createScreen } from '../../src/ui/base/screen.ts';
import type { Language, State } from '../../src/store/state/state.ts';
import { loadWords } from '../../src/words/load.ts';
import type { Messages } from '../../src/words/en.ts';
import { openTheatre } from '../worker/theatre.ts';
import type { Theatre, TheatreOptions } from '../worker/theatre.ts';

export interface House {
  readonly theatre: Theatre;
  readonly words: Messages;
  readonly language: Language;
  readonly state: () => State;
  readonly until: (done: (state: State) => boolean) => void;
  /** Lets every pending message arrive. */
  readonly settle: () => void;
}

/** Plays to the end card, pressing the beat's one button wherever there is one. */
export function playThrough(house: House): void {
  house.until((state) => {
    if (state.asked !== null && state.asked !== 'doors') house.theatre.app.actions.proceed();
    return state.asked === 'doors';
  });
}

export function openMenu({ words }: House): void {
  fireEvent.click(screen.getByRole('button', { name: words.bar.more }));
}

export async function openHouse(
  options: TheatreOptions & {
    language?: Language;
    free?: boolean;
    map?: ReactNode;
    /** Told whenever React has changed the page. */
    onCommit?: () => void;
    /** Before anything is drawn. */
    prepare?: (theatre: Theatre) => void;
  } = {},
): Promise<House> {
  const theatre = openTheatre(options);
  options.prepare?.(theatre);
  const language = options.language ?? 'en';
  const words = await loadWords(language);
  await fetchPanels(language);
  if (options.free === true) theatre.app.actions.skipOpening();
  theatre.frame();
  const shown = createScreen();
  const detach = [
    attachKeys(theatre.app, shown),
    hearFirstClick({ app: theatre.app, screen: shown }),
  ];
  onTestFinished(() => {
    // The next test has a page of its own.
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
