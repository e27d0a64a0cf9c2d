/** The index of all panels, collected from the subfolders. Most are bundled here; the rest load separately. */
import type { ComponentType } from 'react';
import type { Panel } from '../../store/state/state.ts';
import { loadPanels } from '../../i18n/load-panels.ts';
import { loadProof } from '../../i18n/load-proof.ts';
import { loadShare } from '../../i18n/load-share.ts';
import type { PanelSources, PanelSource } from './panel-types.ts';

const folders = import.meta.glob<{ readonly panels: PanelSources }>('./*/panels.ts', {
  eager: true,
});
/** A test checks that every panel in the store's list has an entry here. */
const PANELS: Readonly<Record<Panel, PanelSource>> = Object.assign(
  {},
  ...Object.values(folders).map(({ panels }) => panels),
);

/** The panels bundled with this module. */
export const BUNDLED_PANELS = (Object.keys(PANELS) as Panel[]).filter(
  (id) => !('fetch' in PANELS[id]),
);

/** Message catalogues that the main page also uses, preloaded with the panels. */
export const SHARED_CATALOGUES = [loadPanels, loadProof, loadShare] as const;

export async function loadPanelComponent(id: Panel): Promise<ComponentType> {
  const shows = PANELS[id];
  return 'fetch' in shows ? shows.fetch() : shows;
}
