import type { PanelSources } from '../panel-types.ts';

export const panels: PanelSources = {
  histories: { fetch: async () => (await import('./all.ts')).HistoriesPanel },
  ladder: { fetch: async () => (await import('./all.ts')).ConsistencyModelsPanel },
};
