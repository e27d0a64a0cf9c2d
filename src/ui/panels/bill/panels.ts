import type { Panels } from '../record.ts';

export const panels: Panels = {
  bill: { fetch: async () => (await import('./bill-panel.tsx')).BillPanel },
};
