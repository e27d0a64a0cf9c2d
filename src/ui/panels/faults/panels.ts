import type { PanelSources } from '../panel-types.ts';

export const panels: PanelSources = {
  break: { fetch: async () => (await import('./panel.tsx')).FaultsPanel },
};
