import type { PanelSources } from '../panel-types.ts';

export const panels: PanelSources = {
  payments: { fetch: async () => (await import('./payments-panel.tsx')).PaymentsPanel },
};
