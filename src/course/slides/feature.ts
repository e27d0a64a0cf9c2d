import type { Feature } from '../../ui/kit/feature.ts';
import { lazyComponent } from '../../ui/kit/slot.tsx';

export const feature: Feature = {
  slots: {
    shareSlides: lazyComponent(async () => (await import('./sections.tsx')).ShareSlidesSection),
    teachSection: lazyComponent(async () => (await import('./sections.tsx')).TeachSlidesSection),
  },
  provides: {
    printSlides: (shell) =>
      void import('./make-slides.tsx')
        .then(({ makeSlides }) => makeSlides(shell, 'print'))
        .catch(shell.app.actions.reportPanelLoadFailure),
  },
};
