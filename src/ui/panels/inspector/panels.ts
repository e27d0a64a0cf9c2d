import { internalsPanel } from '../internals-panel.tsx';
import type { PanelSources } from '../panel-types.ts';

export const panels: PanelSources = {
  inspector: internalsPanel(async () => (await import('./inspector-panel.tsx')).InspectorPanel),
};
