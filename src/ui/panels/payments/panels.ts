import type { Panels } from '../record.ts';

export const panels: Panels = {
  payments: { fetch: async () => (await import('./payments-panel.tsx')).PaymentsPanel },
};
