import { readStoredText } from '../../app/persistence/saved.ts';
import { inOpening, currentPrompt } from '../../app/player/guided.ts';
import type { App } from '../../app/state/app.ts';

export const OPENING_POSITION_KEY = 'cap-local-opening';

/**
 * Lazy-loads the code that saves and resumes the user's position in the opening. The code loads at
 * once if a position is stored, and otherwise when the opening reaches its first prompt.
 */
export function watchOpeningPosition(app: App): void {
  const hasBegun = inOpening(app.store.getState());
  const load = (): void => {
    stop();
    // Ignore a failure to load. The only consequence is that a reload starts the opening from the
    // beginning.
    import('./place.ts').then(
      ({ persistOpeningPosition }) => persistOpeningPosition(app, hasBegun),
      () => undefined,
    );
  };
  const stop = app.store.subscribe((state) => inOpening(state) && currentPrompt(state) && load());
  if (readStoredText(app.tabStorage, OPENING_POSITION_KEY)) load();
}
