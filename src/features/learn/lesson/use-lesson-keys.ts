/** Lesson shortcuts: Enter presses the main button, a digit picks an answer, and a presentation remote changes step. */
import { useEffect } from 'react';
import { stepOf } from '../../../app/lesson/progress.ts';
import { useShell } from '../../../kit/context.ts';
import { usePlayer } from '../../../views/lessons/kit.ts';

/** Elements that handle Enter themselves. */
const CONTROLS = 'button, a, input, select, summary, [role=button], [tabindex="0"]';

export function useLessonKeys(): void {
  const { app, screen } = useShell();
  const player = usePlayer();
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent): void => {
      const { panel, singleKeys } = app.store.getState();
      const { key, target, repeat } = event;
      if (panel !== null || repeat || event.ctrlKey || event.metaKey || event.altKey) return;
      const progress = player.store.getState();
      const isBet = stepOf(progress)?.bet !== undefined && progress.phase === 'waiting';
      const on = (kinds: string): boolean => target instanceof Element && !!target.closest(kinds);
      if (isBet && singleKeys && /^[1-9]$/.test(key)) player.choose(Number(key) - 1);
      // Enter on the already selected option also advances the lesson.
      else if (key === 'Enter' && (!on(CONTROLS) || on('.lesson-options [aria-pressed=true]')))
        player.on();
      else return;
      event.preventDefault();
    };
    // Use the capture phase to run before the global shortcuts, which use digits to cut links.
    document.addEventListener('keydown', onKeyDown, true);
    screen.setState({ leader: (direction) => (direction > 0 ? player.on() : player.back()) });
    return () => {
      document.removeEventListener('keydown', onKeyDown, true);
      screen.setState({ leader: undefined });
    };
  }, [app, screen, player]);
}
