import type { PanelSources } from '../panel-types.ts';

export const panels: PanelSources = {
  laboratory: { fetch: async () => (await import('./laboratory-panel.tsx')).LaboratoryPanel },
};
