import type { PanelSources } from '../panel-types.ts';

export const panels: PanelSources = {
  decisions: { fetch: async () => (await import('./decisions-panel.tsx')).DecisionsPanel },
};
