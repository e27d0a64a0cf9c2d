import type { Feature } from '../../kit/feature.ts';
import { incident } from './incident-tab/tab.ts';

export const feature: Feature = {
  pages: [
    {
      id: 'operate',
      address: 'operate',
      parent: 'tools',
      title: { en: 'Operate', 'hi-Latn': 'Operate', hi: 'संचालन' },
      hint: {
        en: 'Test a system against faults',
        'hi-Latn': 'System ko faults mein test kijiye',
        hi: 'सिस्टम को ख़राबियों में टेस्ट कीजिए',
      },
      load: async () => (await import('./operate-page.tsx')).OperatePage,
      loadShareContent: async () => (await import('./share-content.ts')).shareContent,
    },
  ],
  inspectTabs: [incident],
  loadWorkForm: async () => (await import('./work-form.ts')).workForm,
};
