import type { Feature } from '../../kit/feature.ts';
import { lazyComponent } from '../../kit/slot.tsx';
import { ReturnPlace } from './return-place.tsx';

export const feature: Feature = {
  pages: [
    {
      id: 'homework',
      address: 'homework',
      parent: 'teach',
      title: { en: 'Homework', 'hi-Latn': 'Homework', hi: 'होमवर्क' },
      load: async () => (await import('./page.tsx')).HomeworkPage,
    },
  ],
  slots: {
    teachSection: lazyComponent(async () => (await import('./entries.tsx')).TeachSection),
    belowHeader: ReturnPlace,
  },
  loadWorkForm: async () => (await import('./work-form.ts')).workForm,
};
