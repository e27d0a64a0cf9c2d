import type { PanelSources } from '../panel-types.ts';

export const panels: PanelSources = {
  measures: { fetch: async () => (await import('./measures-panel.tsx')).MeasuresPanel },
};
