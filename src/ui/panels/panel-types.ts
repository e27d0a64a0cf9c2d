/** Types for a panel folder's exports: components in `panels.ts`, and menu rows in `rows.ts`. */
import type { ComponentType } from 'react';
import type { App } from '../../store/state/app.ts';
import type { Panel } from '../../store/state/state.ts';
import type { Language } from '../../i18n/load.ts';

/** A component in the shared panel chunk, preloaded on first interaction, or a loader called when the panel opens. */
export type PanelSource = ComponentType | { readonly fetch: () => Promise<ComponentType> };
export type PanelSources = Partial<Readonly<Record<Panel, PanelSource>>>;

export interface Label {
  readonly title: string;
  /** A short description of the panel. */
  readonly means?: string;
  /** The description in the keyboard shortcut list. Defaults to `title`. */
  readonly key?: string;
}

/** Describes the menu button that opens a panel. */
export interface PanelMenuRow {
  readonly label: Readonly<Record<Language, Label>>;
  /**
   * The row's section in the More menu; 'destination' is shown only without a header. If absent, the row is not in
   * the menu.
   */
  readonly place?: 'destination' | 'page' | 'look' | 'change' | 'test';
  /** If set, the row is hidden during the opening. */
  readonly free?: true;
  /** A custom action, for panels that need more than `openPanel`. */
  readonly open?: (app: App) => void;
}
export type PanelMenuRows = Partial<Readonly<Record<Panel, PanelMenuRow>>>;
