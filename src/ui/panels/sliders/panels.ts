import type { PanelSources } from '../panel-types.ts';

export const panels: PanelSources = {
  sliders: { fetch: async () => (await import('./sliders-panel.tsx')).SlidersPanel },
};
