import type { Feature } from '../ui/kit/feature.ts';

const loadHistory = async () => (await import('./history/parts.ts')).historyPageParts;

export const feature: Feature = {
  pages: [
    {
      id: 'whiteboard',
      address: 'whiteboard',
      title: { en: 'Whiteboard', 'hi-Latn': 'Whiteboard', hi: 'व्हाइटबोर्ड' },
      hint: {
        en: 'Deliver each message; solve puzzles',
        'hi-Latn': 'Message pahunchaiye, puzzles suljhaiye',
        hi: 'मैसेज पहुँचाइए, पहेलियाँ सुलझाइए',
      },
      load: async () => (await import('./page.tsx')).WhiteboardPage,
      loadShareContent: async () => (await import('./state.ts')).boardShareContent,
    },
    {
      id: 'typed-history',
      address: 'history',
      parent: 'whiteboard',
      title: { en: 'From a history', 'hi-Latn': 'History se', hi: 'हिस्ट्री से' },
      load: async () => (await loadHistory()).page,
      loadShareContent: async () => (await loadHistory()).shareContent,
    },
  ],
  sheets: [
    {
      id: 'board-ladder',
      overPage: true,
      modeless: true,
      load: async () => (await loadHistory()).sheet,
    },
  ],
  loadSearchEntries: async (language) =>
    (await import('./history/search-entries.ts')).loadSearchEntries(language),
  provides: {
    openTypedHistory: (app, text) =>
      void loadHistory().then(({ open }) => open(app, text), app.actions.reportPanelLoadFailure),
  },
  loadWorkForm: async () => [
    (await import('./state.ts')).boardWorkItemOpener,
    (await loadHistory()).workForm,
  ],
};
