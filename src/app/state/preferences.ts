import type { Language } from '../../engine/internal.ts';

export type Theme = 'system' | 'light' | 'dark';

export interface Preferences {
  readonly language: Language;
  readonly theme: Theme;
  readonly reducedMotion: boolean;
  readonly sound: boolean;
  /** If true, keyboard shortcuts that need no modifier key are enabled. */
  readonly singleKeys: boolean;
  /** If true, the dashboard also shows the result of the same run in another consistency mode. */
  readonly showOtherMode: boolean;
  /** If true, the grid of each replica's writes is shown with the map. */
  readonly showWrites: boolean;
  /** True in presenter view, where the introduction advances only on the presenter's key press. */
  readonly isPresenterPaced: boolean;
}

export interface PreferenceActions {
  readonly setLanguage: (language: Language) => void;
  /**
   * Call when the UI text changes, for example to another language. The introduction may then
   * restart, so that the user misses none of its text.
   */
  readonly onTextChanged: () => void;
  readonly setTheme: (theme: Theme) => void;
  readonly setSound: (on: boolean) => void;
  readonly setSingleKeys: (on: boolean) => void;
  readonly setShowOtherMode: (on: boolean) => void;
  readonly setShowWrites: (on: boolean) => void;
  readonly setReducedMotion: (on: boolean) => void;
}
