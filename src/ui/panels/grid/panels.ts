import type { PanelSources } from '../panel-types.ts';

export const panels: PanelSources = {
  grid: { fetch: async () => (await import('./grid-panel.tsx')).GridPanel },
};
