import type { PanelSources } from '../panel-types.ts';

export const panels: PanelSources = {
  glossary: { fetch: async () => (await import('./glossary-panel.tsx')).GlossaryPanel },
};
