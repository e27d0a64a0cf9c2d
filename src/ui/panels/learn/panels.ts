import type { PanelSources } from '../panel-types.ts';

const all = () => import('./all.ts');

export const panels: PanelSources = {
  learn: { fetch: async () => (await all()).LearnPanel },
  card: { fetch: async () => (await all()).CardPanel },
  intro: { fetch: async () => (await all()).IntroPanel },
  recap: { fetch: async () => (await all()).RecapPanel },
  interview: { fetch: async () => (await all()).InterviewPanel },
  parts: { fetch: async () => (await all()).PartsPanel },
  cells: { fetch: async () => (await all()).CellsPanel },
  hall: { fetch: async () => (await import('./classroom-panel.tsx')).ClassroomPanel },
  maker: { fetch: async () => (await import('./maker-panel.tsx')).MakerPanel },
};
