import type { Feature } from '../../kit/feature.ts';

export const feature: Feature = {
  pages: [
    {
      id: 'decide',
      address: 'decide',
      parent: 'tools',
      title: { en: 'Decide', 'hi-Latn': 'Faisla', hi: 'फ़ैसला' },
      hint: {
        en: 'Choose a consistency level for your data centres',
        'hi-Latn': 'Apne data centres ke liye consistency level chuniye',
        hi: 'अपने डेटा सेंटर के लिए consistency level चुनिए',
      },
      load: async () => (await import('./decide-panel.tsx')).DecidePanel,
      loadShareContent: async () => (await import('./share-content.ts')).shareContent,
    },
  ],
  loadWorkForm: async () => (await import('./work-form.ts')).workForm,
};
