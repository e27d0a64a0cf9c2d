import type { PanelSources } from '../panel-types.ts';

export const panels: PanelSources = {
  tunable: { fetch: async () => (await import('./tunable.tsx')).TunablePanel },
};
