/** Maps each panel to its component. A few are bundled with this file; the rest load on demand. */
import type { ComponentType } from 'react';
import type { PanelId } from '../../store/state/state.ts';
import { loadPanels, loadProof, loadShare } from '../../i18n/catalogues.ts';
import { AboutPanel } from './about/about.tsx';
import { KeysPanel } from './keys/keys.tsx';
import { MorePanel } from './more/more.tsx';
import { OpenPanel } from './more/open.tsx';
import { OperationsPanel } from './operations/operations-panel.tsx';
import { SharePanel } from './share/share.tsx';
import { SpeedPanel } from './speed/speed.tsx';
import { WhyPanel } from './why/why.tsx';
import { internalsPanel } from './internals-panel.tsx';
import { withPanelWords } from './panel-words.tsx';

/** A panel's component, or a function that fetches it when the panel opens. */
type PanelSource = ComponentType | { readonly fetch: () => Promise<ComponentType> };

const cases = { fetch: async () => (await import('./cases/cases-panel.tsx')).CasesPanel };
const operate = { fetch: async () => (await import('./operate/operate-panel.tsx')).OperatePanel };
const events = internalsPanel(async () => (await import('./feed/events-panel.tsx')).EventsPanel);

const PANELS: Readonly<Record<PanelId, PanelSource>> = {
  about: withPanelWords(AboutPanel),
  mistakes: { fetch: async () => (await import('./bugs/bugs-panel.tsx')).BugsPanel },
  cap: { fetch: async () => (await import('./cap/cap-panel.tsx')).CapPanel },
  cases,
  // `bill` is an alias of `cases`, because saved runs and lessons use that id.
  bill: cases,
  histories: { fetch: async () => (await import('./consistency/all.ts')).HistoriesPanel },
  ladder: { fetch: async () => (await import('./consistency/all.ts')).ConsistencyModelsPanel },
  decide: { fetch: async () => (await import('./decide/decide-panel.tsx')).DecidePanel },
  decisions: {
    fetch: async () => (await import('./decisions/decisions-panel.tsx')).DecisionsPanel,
  },
  editor: { fetch: async () => (await import('./editor/editor-panel.tsx')).EditorPanel },
  break: { fetch: async () => (await import('./faults/panel.tsx')).FaultsPanel },
  feed: events,
  'space-time': events,
  glossary: { fetch: async () => (await import('./glossary/glossary-panel.tsx')).GlossaryPanel },
  grid: { fetch: async () => (await import('./grid/grid-panel.tsx')).GridPanel },
  inspector: internalsPanel(
    async () => (await import('./inspector/inspector-panel.tsx')).InspectorPanel,
  ),
  keys: withPanelWords(KeysPanel),
  laboratory: {
    fetch: async () => (await import('./laboratory/laboratory-panel.tsx')).LaboratoryPanel,
  },
  learn: { fetch: async () => (await import('./learn/all.ts')).LearnPanel },
  card: { fetch: async () => (await import('./learn/all.ts')).CardPanel },
  intro: { fetch: async () => (await import('./learn/all.ts')).IntroPanel },
  recap: { fetch: async () => (await import('./learn/all.ts')).RecapPanel },
  interview: { fetch: async () => (await import('./learn/all.ts')).InterviewPanel },
  parts: { fetch: async () => (await import('./learn/all.ts')).PartsPanel },
  cells: { fetch: async () => (await import('./learn/all.ts')).CellsPanel },
  hall: { fetch: async () => (await import('./learn/classroom-panel.tsx')).ClassroomPanel },
  maker: { fetch: async () => (await import('./learn/maker-panel.tsx')).MakerPanel },
  crowd: { fetch: async () => (await import('./maps/crowd-panel.tsx')).CrowdPanel },
  measures: { fetch: async () => (await import('./meters/measures-panel.tsx')).MeasuresPanel },
  model: internalsPanel(async () => (await import('./model/model-card-panel.tsx')).ModelCardPanel),
  more: withPanelWords(MorePanel),
  open: withPanelWords(OpenPanel),
  operate,
  incident: operate,
  operations: OperationsPanel,
  payments: { fetch: async () => (await import('./payments/payments-panel.tsx')).PaymentsPanel },
  series: { fetch: async () => (await import('./series/series-panel.tsx')).SeriesPanel },
  share: withPanelWords(SharePanel),
  sliders: { fetch: async () => (await import('./sliders/sliders-panel.tsx')).SlidersPanel },
  speed: SpeedPanel,
  switch: { fetch: async () => (await import('./switch/switch-panel.tsx')).SwitchPanel },
  systems: { fetch: async () => (await import('./systems/systems-panel.tsx')).SystemsPanel },
  system: { fetch: async () => (await import('./systems/system-panel.tsx')).SystemPanel },
  time: { fetch: async () => (await import('./timeline/time-panel.tsx')).TimePanel },
  elections: { fetch: async () => (await import('./tunable/elections.tsx')).ElectionsPanel },
  tunable: { fetch: async () => (await import('./tunable/tunable.tsx')).TunablePanel },
  why: withPanelWords(WhyPanel),
};

export const BUNDLED_PANELS = (Object.keys(PANELS) as PanelId[]).filter(
  (id) => !('fetch' in PANELS[id]),
);

/** Message catalogues that the main page also uses, preloaded with the panels. */
export const SHARED_CATALOGUES = [loadPanels, loadProof, loadShare] as const;

export async function loadPanelComponent(id: PanelId): Promise<ComponentType> {
  const shows = PANELS[id];
  return 'fetch' in shows ? shows.fetch() : shows;
}
