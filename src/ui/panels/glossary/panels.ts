import type { Panels } from '../record.ts';

export const panels: Panels = {
  glossary: { fetch: async () => (await import('./glossary-panel.tsx')).GlossaryPanel },
};
