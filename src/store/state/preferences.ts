import type { Language } from '../../engine/internal.ts';

export type Theme = 'system' | 'light' | 'dark';

export interface Preferences {
  readonly language: Language;
  readonly theme: Theme;
  readonly reducedMotion: boolean;
  readonly sound: boolean;
  readonly singleKeys: boolean;
  /** Space-separated ids of the panels most recently opened from the More menu, newest first. */
  readonly used: string;
  /** If true, the dashboard's charts also show the same run under another consistency mode. */
  readonly showOtherMode: boolean;
  /** True in presenter view, where the guided intro waits for the presenter. */
  readonly led: boolean;
}

export interface PreferenceActions {
  readonly setLanguage: (language: Language) => void;
  /** Signals that the displayed text changed, so that the guided intro restarts the time it allows for reading. */
  readonly reread: () => void;
  readonly setTheme: (theme: Theme) => void;
  readonly setSound: (on: boolean) => void;
  readonly setSingleKeys: (on: boolean) => void;
  readonly setShowOtherMode: (on: boolean) => void;
  readonly setUsed: (panels: string) => void;
  readonly setReducedMotion: (on: boolean) => void;
}
