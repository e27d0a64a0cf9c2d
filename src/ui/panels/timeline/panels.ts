import type { PanelSources } from '../panel-types.ts';

export const panels: PanelSources = {
  time: { fetch: async () => (await import('./time-panel.tsx')).TimePanel },
};
