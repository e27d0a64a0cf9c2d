import type { PanelSources } from '../panel-types.ts';

export const panels: PanelSources = {
  cap: { fetch: async () => (await import('./cap-panel.tsx')).CapPanel },
};
