import type { PreferenceActions, Preferences } from './state/state.ts';

interface ChoicePorts {
  readonly choose: (choice: Partial<Preferences>) => void;
  readonly reread: () => void;
  readonly wishMotion: (reduced: boolean) => void;
}

export const preferenceActions = ({
  choose,
  reread,
  wishMotion,
}: ChoicePorts): PreferenceActions => ({
  setLanguage: (language) => {
    choose({ language });
    reread();
  },
  reread,
  setTheme: (theme) => choose({ theme }),
  setSound: (sound) => choose({ sound }),
  setSingleKeys: (singleKeys) => choose({ singleKeys }),
  setShowOtherMode: (showOtherMode) => choose({ showOtherMode }),
  setReducedMotion: wishMotion,
});
