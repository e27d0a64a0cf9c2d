/**
 * Start-up hooks for two kinds of HTML page that load the app's script but do not show the app: the
 * standalone essay and an embedded figure.
 */
import type { AlternateEntryPoint } from '../ui/kit/feature.ts';

/**
 * The standalone essay page, which is prerendered and has no `#root` element. Its script only makes
 * the figures interactive.
 */
export const essayDocument: AlternateEntryPoint = {
  isOpen: () => document.getElementById('root') === null,
  start: async () => (await import('./essay/page/wake.tsx')).activateEssayFigures(),
};

/** A page that shows a single figure, for embedding in an iframe on another site. */
export const figureDocument: AlternateEntryPoint = {
  isOpen: () => document.documentElement.dataset['figure'] !== undefined,
  start: async () =>
    (await import('./figure/page.tsx')).showFigurePage(document.getElementById('root')!),
};
