import type { Feature } from '../../kit/feature.ts';
import { lazyComponent } from '../../kit/slot.tsx';

export const feature: Feature = {
  slots: {
    shareSlides: lazyComponent(async () => (await import('./sections.tsx')).ShareSlides),
    teachSection: lazyComponent(async () => (await import('./sections.tsx')).TeachSlides),
  },
  provides: {
    printSlides: (shell) =>
      void import('./make-slides.tsx')
        .then(({ makeSlides }) => makeSlides(shell, 'print'))
        .catch(shell.app.actions.reportPanelLoadFailure),
  },
};
