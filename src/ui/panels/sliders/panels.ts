import type { Panels } from '../record.ts';

export const panels: Panels = {
  sliders: { fetch: async () => (await import('./sliders-panel.tsx')).SlidersPanel },
};
