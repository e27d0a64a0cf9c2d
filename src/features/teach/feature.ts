import type { Feature } from '../../kit/feature.ts';
import { enterPresenterOnPageDown, enterPresenterView } from './presenter/presenter.ts';
import { PresenterPlace } from './presenter/presenter-place.tsx';

export const feature: Feature = {
  pages: [
    {
      id: 'teach',
      address: 'teach',
      title: { en: 'Teach', 'hi-Latn': 'Padhaiye', hi: 'पढ़ाइए' },
      hint: {
        en: 'Present to a room, print a handout',
        'hi-Latn': 'Projector par dikhaiye, handout print kijiye',
        hi: 'प्रोजेक्टर पर दिखाइए, हैंडआउट प्रिंट कीजिए',
      },
      load: async () => (await import('./teach-page.tsx')).TeachPage,
      formerIds: ['hall'],
    },
  ],
  onStart: enterPresenterOnPageDown,
  slots: { barEnd: PresenterPlace },
  provides: { enterPresenterView },
};
