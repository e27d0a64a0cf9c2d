import type { PreferenceActions, Preferences } from './state/state.ts';

interface ChoicePorts {
  readonly setPreferences: (choice: Partial<Preferences>) => void;
  readonly onTextChanged: () => void;
  readonly setReducedMotion: (reduced: boolean) => void;
}

export const preferenceActions = ({
  setPreferences,
  onTextChanged,
  setReducedMotion,
}: ChoicePorts): PreferenceActions => ({
  setLanguage: (language) => {
    setPreferences({ language });
    onTextChanged();
  },
  onTextChanged,
  setTheme: (theme) => setPreferences({ theme }),
  setSound: (sound) => setPreferences({ sound }),
  setSingleKeys: (singleKeys) => setPreferences({ singleKeys }),
  setShowOtherMode: (showOtherMode) => setPreferences({ showOtherMode }),
  setReducedMotion,
});
