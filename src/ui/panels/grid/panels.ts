import type { Panels } from '../record.ts';

export const panels: Panels = {
  grid: { fetch: async () => (await import('./grid-panel.tsx')).GridPanel },
};
