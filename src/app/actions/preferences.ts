import type { App } from '../state/app.ts';
import type { PreferenceActions, Preferences } from '../state/state.ts';

interface Parts extends Pick<App, 'store' | 'player' | 'save'> {
  prefersReducedMotion: boolean;
}

export function createPreferenceActions(app: Parts): PreferenceActions {
  const { store, player } = app;
  const set = (preferences: Partial<Preferences>): void => {
    store.setState(preferences);
    app.save();
  };
  return {
    setLanguage: (language) => {
      set({ language });
      player.restartIfUntouched();
    },
    onTextChanged: () => player.restartIfUntouched(),
    setTheme: (theme) => set({ theme }),
    setSound: (sound) => set({ sound }),
    setSingleKeys: (singleKeys) => set({ singleKeys }),
    setShowOtherMode: (showOtherMode) => set({ showOtherMode }),
    setShowWrites: (showWrites) => set({ showWrites }),
    setReducedMotion: (reducedMotion) => {
      app.prefersReducedMotion = reducedMotion;
      store.setState({ reducedMotion });
    },
  };
}
