import type { PanelSources } from '../panel-types.ts';

export const panels: PanelSources = {
  switch: { fetch: async () => (await import('./switch-panel.tsx')).SwitchPanel },
};
