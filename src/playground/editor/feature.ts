import type { Feature } from '../../ui/kit/feature.ts';

export const feature: Feature = {
  pages: [
    {
      id: 'editor',
      address: 'build',
      parent: 'tools',
      title: { en: 'Build a topology', 'hi-Latn': 'Topology banaiye', hi: 'Topology बनाइए' },
      hint: {
        en: 'Your own places, cables and machines',
        'hi-Latn': 'Aapki apni jagahein, cables aur machines',
        hi: 'आपकी अपनी जगहें, केबल और मशीनें',
      },
      load: async () => (await import('./editor-panel.tsx')).EditorPanel,
      loadShareContent: async () => (await import('./share-content.ts')).shareableEditorContent,
    },
  ],
  shortcuts: [
    {
      key: 'o',
      panel: 'editor',
      description: { en: 'build a topology', 'hi-Latn': 'topology banaiye', hi: 'Topology बनाइए' },
    },
  ],
  loadWorkForm: async () => (await import('./work-form.ts')).editorItemOpener,
};
