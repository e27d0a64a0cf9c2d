import type { Language } from '../../engine/internal.ts';

export type Theme = 'system' | 'light' | 'dark';

/** User preferences, independent of the run. */
export interface Preferences {
  readonly language: Language;
  readonly theme: Theme;
  readonly reducedMotion: boolean;
  readonly sound: boolean;
  readonly singleKeys: boolean;
  /** Space-separated ids of the panels most recently opened from More, newest first. */
  readonly used: string;
  /** If true, the dashboard also draws the run in the other mode. */
  readonly showOtherMode: boolean;
  /** True in presenter view, where the opening waits for the presenter. */
  readonly led: boolean;
}

/** Setters for the user's preferences, which are saved. */
export interface PreferenceActions {
  readonly setLanguage: (language: Language) => void;
  /** Signals that the displayed text changed, so the opening restarts its reading time. */
  readonly reread: () => void;
  readonly setTheme: (theme: Theme) => void;
  readonly setSound: (on: boolean) => void;
  readonly setSingleKeys: (on: boolean) => void;
  readonly setShowOtherMode: (on: boolean) => void;
  readonly setUsed: (panels: string) => void;
  /** Called when the system's reduced-motion preference changes. */
  readonly setReducedMotion: (on: boolean) => void;
}
