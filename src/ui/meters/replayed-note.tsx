import { useEffect, useState } from 'react';
import { useApp, useShell } from '../kit/context.ts';

const SHOWN_MS = 2500;

/**
 * Briefly shows a note that switching the mode has replayed the run. Without it, past results would
 * seem to change for no reason.
 */
export function ReplayedNote({ text }: { readonly text: string }) {
  const { store } = useShell().app;
  const [isShown, setShown] = useState(false);
  // Skip this note while the longer notice about the replay is shown, which happens the first time
  // that the user's own request is replayed.
  const hasNotice = useApp(({ notice }) => notice?.key === 'replayed');
  const mode = useApp((state) => state.mode);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const unsubscribe = store.subscribe((state, before) => {
      if (state.mode === before.mode) return;
      // Check the undo history to recognize a mode switch. Opening another run can change the mode
      // too, but adds no such undo step.
      const isSwitch = state.undoHistory.done.at(-1)?.kind === 'rule';
      clearTimeout(timer);
      setShown(isSwitch && before.playhead > 0);
      timer = setTimeout(() => setShown(false), SHOWN_MS);
    });
    return () => {
      unsubscribe();
      clearTimeout(timer);
    };
  }, [store]);
  return (
    isShown &&
    !hasNotice && (
      <p className="dashboard-replayed" data-mode={mode}>
        {text}
      </p>
    )
  );
}
