import type { PanelSources } from '../panel-types.ts';

export const panels: PanelSources = {
  systems: { fetch: async () => (await import('./systems-panel.tsx')).SystemsPanel },
  system: { fetch: async () => (await import('./system-panel.tsx')).SystemPanel },
};
