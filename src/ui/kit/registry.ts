/**
 * The registry of installed features. Shared code looks up a feature's pages, panels and functions
 * here, instead of importing the feature.
 */
import { registerPanels } from '../../app/state/panels.ts';
import type { PanelId } from '../../app/state/panels.ts';
import type { Language } from '../text/load.ts';
import type {
  Feature,
  InspectTab,
  PageRecord,
  PanelRecord,
  Shortcut,
  FeatureServices,
} from './feature.ts';

let installed: readonly Feature[] = [];

/**
 * Installs the features. Call this before creating the app. The registry is still empty while the
 * imported modules are being evaluated, so no module may read it at its top level.
 */
export function installFeatures(features: readonly Feature[]): void {
  installed = features;
  const tabIds = inspectTabs().flatMap(({ views }) => views.flatMap(({ panels = [] }) => panels));
  registerPanels(
    allPanels().map((panel) => (panel.id === 'inspect' ? { ...panel, tabIds } : panel)),
  );
}

export const installedFeatures = (): readonly Feature[] => installed;

export const allPages = (): PageRecord[] => installed.flatMap(({ pages = [] }) => pages);

export const allPanels = (): PanelRecord[] =>
  installed.flatMap(({ pages = [], sheets = [] }) => [...pages, ...sheets]);

/** Returns the tabs that the installed features add to the Inspect panel. */
export const inspectTabs = (): InspectTab[] =>
  installed.flatMap((feature) => feature.inspectTabs ?? []);

export const featureShortcuts = (): Shortcut[] =>
  installed.flatMap(({ shortcuts = [] }) => shortcuts);

export const findPage = (id: PanelId): PageRecord | undefined =>
  allPages().find((page) => page.id === id);

export const findPanel = (id: PanelId): PanelRecord | undefined =>
  allPanels().find((panel) => panel.id === id);

/**
 * Returns the pages to list in the menu of `parent`, or in the header if `parent` is omitted. A
 * page whose parent is not installed is listed under the Tools page.
 */
export const pagesUnder = (parent?: PanelId): PageRecord[] =>
  allPages().filter(
    (page) =>
      !page.isUnlisted && parent === (page.parent && (findPage(page.parent)?.id ?? 'tools')),
  );

export const panelTitle = (id: PanelId, language: Language): string =>
  findPanel(id)?.title?.[language] ?? '';

/**
 * Returns the function or component that an installed feature supplies under `name`, or null if no
 * feature does.
 */
export function findFeatureService<Name extends keyof FeatureServices>(
  name: Name,
): FeatureServices[Name] | null {
  return installed.find(({ provides }) => provides?.[name])?.provides?.[name] ?? null;
}
