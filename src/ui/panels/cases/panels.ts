import type { PanelSources } from '../panel-types.ts';

const cases = { fetch: async () => (await import('./cases-panel.tsx')).CasesPanel };

/** `bill` is the name that stored runs and lessons have for the reconciliation. */
export const panels: PanelSources = { cases, bill: cases };
