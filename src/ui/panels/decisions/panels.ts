import type { Panels } from '../record.ts';

export const panels: Panels = {
  decisions: { fetch: async () => (await import('./decisions-panel.tsx')).DecisionsPanel },
};
