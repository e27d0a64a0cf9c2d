import { internalsPanel } from '../internals-panel.tsx';
import type { PanelSources } from '../panel-types.ts';

export const panels: PanelSources = {
  model: internalsPanel(async () => (await import('./model-card-panel.tsx')).ModelCardPanel),
};
