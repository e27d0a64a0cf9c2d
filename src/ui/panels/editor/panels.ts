import type { PanelSources } from '../panel-types.ts';

export const panels: PanelSources = {
  editor: { fetch: async () => (await import('./editor-panel.tsx')).EditorPanel },
};
