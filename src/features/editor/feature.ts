import type { Feature } from '../../kit/feature.ts';

export const feature: Feature = {
  pages: [
    {
      id: 'editor',
      address: 'build',
      parent: 'tools',
      title: { en: 'Build a topology', 'hi-Latn': 'Topology banaiye', hi: 'Topology बनाइए' },
      hint: {
        en: 'Your own sites, links and replicas',
        'hi-Latn': 'Aapki apni sites, links aur replicas',
        hi: 'आपकी अपनी साइट, लिंक और replica',
      },
      load: async () => (await import('./editor-panel.tsx')).EditorPanel,
      loadShareContent: async () => (await import('./share-content.ts')).shareContent,
    },
  ],
  shortcuts: [
    {
      key: 'o',
      panel: 'editor',
      description: { en: 'build a topology', 'hi-Latn': 'topology banaiye', hi: 'Topology बनाइए' },
    },
  ],
  loadWorkForm: async () => (await import('./work-form.ts')).workForm,
};
