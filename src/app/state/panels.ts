/**
 * The registry of panels, with the properties that the store and the routing need. A panel is a
 * full page, or a sheet that opens over the run. Features declare their panels: see
 * `ui/kit/feature.ts`.
 */

/** The id of a panel. Browsers store these ids in their history, so old ids must keep working. */
export type PanelId = string;

export interface PanelDescriptor {
  /**
   * The URL query parameter that opens the panel as a full page. A panel without this field is a
   * sheet.
   */
  readonly address?: string;
  /**
   * Set if the panel can open on top of a page. Opening any other sheet closes the page and shows
   * the run.
   */
  readonly overPage?: true;
  /** Set if, in the side-by-side view, the panel describes only the run from which it was opened. */
  readonly ofOneRun?: true;
  /** Set if the panel covers only the side column, leaving the map and toolbar usable. */
  readonly modeless?: true;
  /**
   * Additional panel ids, each of which opens this panel at one of its tabs. Switching tabs adds no
   * browser history entry.
   */
  readonly tabIds?: readonly PanelId[];
  /** The ids of panels from earlier releases that this panel replaced. */
  readonly formerIds?: readonly string[];
}

type RegisteredPanel = PanelDescriptor & { readonly id: PanelId };

let panels: ReadonlyMap<PanelId, RegisteredPanel> = new Map();

export function registerPanels(all: readonly RegisteredPanel[]): void {
  const byId = new Map<PanelId, RegisteredPanel>();
  for (const panel of all) {
    for (const id of [panel.id, ...(panel.tabIds ?? [])]) {
      if (byId.has(id)) throw new Error(`two panels have the id "${id}"`);
      byId.set(id, panel);
    }
  }
  panels = byId;
}

export const panelIds = (): PanelId[] => [...panels.keys()];

/**
 * Returns true if the panel exists. Check this before linking to another feature's panel, because
 * that feature may have been removed.
 */
export const hasPanel = (id: PanelId): boolean => panels.has(id);

export const panelDescriptorOf = (id: PanelId | null): PanelDescriptor =>
  (id !== null && panels.get(id)) || {};

/**
 * Returns the panel that an id from the browser's history opens in this release, or null if there
 * is none.
 */
export function resolveStoredPanelId(id: string): PanelId | null {
  if (hasPanel(id)) return id;
  return [...panels.values()].find(({ formerIds }) => formerIds?.includes(id))?.id ?? null;
}

/** Returns the panel that contains the tab `id`. If `id` is not a tab, returns `id` itself. */
export const panelContainingTab = (id: PanelId): PanelId => panels.get(id)?.id ?? id;

/** Returns true if the panel shows a single run, rather than all of the compared runs. */
export const isPerRunPanel = (id: PanelId | null): boolean =>
  panelDescriptorOf(id).ofOneRun === true;
/** Returns true if the map and toolbar stay usable while the panel is open. */
export const isModeless = (id: PanelId | null): boolean => panelDescriptorOf(id).modeless === true;
