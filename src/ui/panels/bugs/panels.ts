import type { PanelSources } from '../panel-types.ts';

export const panels: PanelSources = {
  mistakes: { fetch: async () => (await import('./bugs-panel.tsx')).BugsPanel },
};
