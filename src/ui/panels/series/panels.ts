import type { PanelSources } from '../panel-types.ts';

export const panels: PanelSources = {
  series: { fetch: async () => (await import('./series-panel.tsx')).SeriesPanel },
};
