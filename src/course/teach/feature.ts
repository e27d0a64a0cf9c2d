import type { Feature } from '../../ui/kit/feature.ts';
import { enterPresenterOnPageDown, enterPresenterView } from './presenter/presenter.ts';
import { LazyPresenterView, LazySteppingButton } from './presenter/presenter-place.tsx';

export const feature: Feature = {
  pages: [
    {
      id: 'teach',
      address: 'teach',
      title: { en: 'Teach', 'hi-Latn': 'Teach', hi: 'पढ़ाइए' },
      hint: {
        en: 'Present, record a demo, slides, homework',
        'hi-Latn': 'Projector, apna demo, slides, homework',
        hi: 'प्रोजेक्टर, अपना डेमो, स्लाइड, होमवर्क',
      },
      load: async () => (await import('./teach-page.tsx')).TeachPage,
      formerIds: ['hall', 'maker'],
    },
  ],
  onStart: enterPresenterOnPageDown,
  slots: { barEnd: LazyPresenterView, barMenu: LazySteppingButton },
  provides: { enterPresenterView },
};
