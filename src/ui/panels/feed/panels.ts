import { internalsPanel } from '../internals-panel.tsx';
import type { PanelSources } from '../panel-types.ts';

const happened = internalsPanel(async () => (await import('./events-panel.tsx')).EventsPanel);

export const panels: PanelSources = { feed: happened, 'space-time': happened };
