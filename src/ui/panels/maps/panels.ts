import type { PanelSources } from '../panel-types.ts';

export const panels: PanelSources = {
  crowd: { fetch: async () => (await import('./crowd-panel.tsx')).CrowdPanel },
};
