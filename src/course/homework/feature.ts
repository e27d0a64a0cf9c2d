import type { Feature } from '../../ui/kit/feature.ts';
import { lazyComponent } from '../../ui/kit/slot.tsx';

export const feature: Feature = {
  pages: [
    {
      id: 'homework',
      address: 'homework',
      parent: 'teach',
      title: { en: 'Homework', 'hi-Latn': 'Homework', hi: 'होमवर्क' },
      load: async () => (await import('./page.tsx')).HomeworkPage,
      loadShareContent: async () => (await import('./share-content.ts')).homeworkShareContent,
    },
  ],
  slots: {
    teachSection: lazyComponent(async () => (await import('./entries.tsx')).HomeworkTeachSection),
  },
  loadWorkForm: async () => (await import('./work-form.ts')).homeworkWorkItemOpener,
};
