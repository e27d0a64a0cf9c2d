/**
 * The whiteboard's keyboard shortcuts: Escape, Ctrl+Z for undo, and Page Up and Page Down (as sent
 * by a presentation clicker) to step through the board.
 */
import { useEffect } from 'react';
import { useApp, useShell } from '../ui/kit/context.ts';
import { overrideShortcuts } from '../ui/kit/keys.ts';
import type { Whiteboard } from './state.ts';

/**
 * Returns whether the event target is a text field. Shortcuts are ignored there, because a text
 * field handles undo and Escape itself.
 */
const isTextField = (target: EventTarget | null): boolean =>
  target instanceof Element && target.matches('textarea, input[type=text]');

export function useBoardShortcuts(board: Whiteboard): void {
  const { screen } = useShell();
  const isOnTop = useApp(({ panel, page }) => panel === page);
  useEffect(() => {
    if (!isOnTop) return undefined;
    const steps = { PageDown: () => board.stepBy(1), PageUp: () => board.stepBy(-1) };
    const escape = (): void => {
      const { choice, candidate } = board.store.getState();
      if (choice || candidate) board.store.setState({ choice: null, candidate: null });
      else screen.setState({ isPresenterView: false });
    };
    const keys: Readonly<Record<string, () => void>> = { ...steps, Escape: escape };
    const onKeyDown = (event: KeyboardEvent): void => {
      const { key, ctrlKey, metaKey, shiftKey } = event;
      const isUndo = key === 'z' && !shiftKey;
      const action = ctrlKey || metaKey ? isUndo && board.undo : keys[key];
      if (!action || event.defaultPrevented || isTextField(event.target)) return;
      event.preventDefault();
      action();
    };
    // Also register the keys that step through the board with the screen's store, where the
    // presenter view looks them up.
    const release = overrideShortcuts(screen, steps);
    document.addEventListener('keydown', onKeyDown);
    return () => {
      release();
      document.removeEventListener('keydown', onKeyDown);
    };
  }, [board, screen, isOnTop]);
}
