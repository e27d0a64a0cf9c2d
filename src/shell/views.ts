/** Maps each panel to its component. A few are bundled with this file; the rest load on demand. */
import type { ComponentType } from 'react';
import type { PanelId } from '../app/state/state.ts';
import { loadPanels } from '../i18n/panels/load.ts';
import { loadProof } from '../i18n/proof/load.ts';
import { loadShare } from '../i18n/share/load.ts';
import { AboutPanel } from '../features/settings/about.tsx';
import { KeysPanel } from '../features/settings/keys.tsx';
import { ManualPanel } from '../features/settings/manual.tsx';
import { SettingsPanel } from '../features/settings/settings.tsx';
import { ToolsPage } from '../features/tools/tools-page.tsx';
import { asPage } from '../kit/page.tsx';
import { isPage } from '../app/state/destinations.ts';
import { SharePanel } from '../features/share/share.tsx';
import { SpeedPanel } from '../features/playground/speed/speed.tsx';
import { withPanelWords } from '../views/panel-words.tsx';

const protocolSettings = {
  fetch: async () => (await import('../features/protocol-settings/sheet.tsx')).ProtocolSettings,
};

/** A panel's component, or a function that fetches it when the panel opens. */
type PanelSource = ComponentType | { readonly fetch: () => Promise<ComponentType> };

const inspect = {
  fetch: async () => (await import('../features/inspect/drawer.tsx')).InspectDrawer,
};

const PANELS: Readonly<Record<PanelId, PanelSource>> = {
  // Pages, and the header's sheets
  learn: { fetch: async () => (await import('../features/learn/index.ts')).LessonsPage },
  cap: { fetch: async () => (await import('../features/learn/index.ts')).CapPage },
  glossary: {
    fetch: async () => (await import('../features/learn/glossary-page.tsx')).GlossaryPage,
  },
  interview: { fetch: async () => (await import('../features/learn/index.ts')).InterviewPage },
  systems: {
    fetch: async () => (await import('../features/systems/systems-page.tsx')).SystemsPage,
  },
  teach: { fetch: async () => (await import('../features/teach/teach-page.tsx')).TeachPage },
  tools: ToolsPage,
  decide: { fetch: async () => (await import('../features/decide/decide-panel.tsx')).DecidePanel },
  operate: {
    fetch: async () =>
      withPanelWords((await import('../features/operate/operate-page.tsx')).OperatePage),
  },
  editor: { fetch: async () => (await import('../features/editor/editor-panel.tsx')).EditorPanel },
  histories: {
    fetch: async () => (await import('../features/histories/all.ts')).HistoriesPanel,
  },
  laboratory: {
    fetch: async () =>
      (await import('../features/laboratory/laboratory-panel.tsx')).LaboratoryPanel,
  },
  share: withPanelWords(SharePanel),
  settings: withPanelWords(SettingsPanel),
  keys: withPanelWords(KeysPanel),
  manual: withPanelWords(ManualPanel),
  about: withPanelWords(AboutPanel),

  // Inspect
  inspect,
  why: inspect,
  ladder: inspect,
  cases: inspect,
  bill: inspect,
  operations: inspect,
  payments: inspect,
  inspector: inspect,
  feed: inspect,
  'space-time': inspect,
  measures: inspect,
  series: inspect,
  alerts: inspect,
  incident: inspect,

  // Changing the run
  break: { fetch: async () => (await import('../features/faults/panel.tsx')).FaultsPanel },
  tunable: protocolSettings,
  elections: protocolSettings,
  crowd: protocolSettings,
  switch: protocolSettings,
  mistakes: protocolSettings,
  model: protocolSettings,
  sliders: protocolSettings,
  time: { fetch: async () => (await import('../features/timeline/time-panel.tsx')).TimePanel },
  speed: SpeedPanel,
  work: { fetch: async () => (await import('../features/my-work/page.tsx')).MyWork },

  // Parts of a system or lesson
  system: {
    fetch: async () => (await import('../features/systems/sheet/system-panel.tsx')).SystemPanel,
  },
  decisions: {
    fetch: async () =>
      (await import('../features/systems/decisions/decisions-panel.tsx')).DecisionsPanel,
  },
  maker: {
    fetch: async () => (await import('../features/learn/sheets/maker-panel.tsx')).MakerPanel,
  },
  intro: { fetch: async () => (await import('../features/learn/sheets/all.ts')).IntroPanel },
  recap: { fetch: async () => (await import('../features/learn/sheets/all.ts')).RecapPanel },
  parts: { fetch: async () => (await import('../features/learn/sheets/all.ts')).PartsPanel },
  cells: { fetch: async () => (await import('../features/learn/sheets/all.ts')).CellsPanel },
};

export const BUNDLED_PANELS = (Object.keys(PANELS) as PanelId[]).filter(
  (id) => !('fetch' in PANELS[id]),
);

/** Message catalogues that the main page also uses, preloaded with the panels. */
export const SHARED_CATALOGUES = [loadPanels, loadProof, loadShare] as const;

export async function loadPanelComponent(id: PanelId): Promise<ComponentType> {
  const shows = PANELS[id];
  const view = 'fetch' in shows ? await shows.fetch() : shows;
  return isPage(id) ? asPage(view) : view;
}
