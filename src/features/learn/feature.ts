import type { Feature } from '../../kit/feature.ts';
import { TermPlace } from './glossary/term-place.tsx';

export const feature: Feature = {
  pages: [
    {
      id: 'learn',
      address: 'learn',
      title: { en: 'Learn', 'hi-Latn': 'Seekhiye', hi: 'सीखिए' },
      hint: {
        en: 'Lessons, CAP explained, glossary of terms',
        'hi-Latn': 'Lessons, CAP ka matlab, glossary',
        hi: 'पाठ, CAP का मतलब, शब्दावली',
      },
      load: async () => (await import('./index.ts')).LessonsPage,
    },
    {
      id: 'cap',
      address: 'cap',
      parent: 'learn',
      title: { en: 'CAP explained', 'hi-Latn': 'CAP samjhiye', hi: 'CAP समझिए' },
      load: async () => (await import('./index.ts')).CapPage,
      formerIds: ['card'],
    },
    {
      id: 'glossary',
      address: 'glossary',
      parent: 'learn',
      title: { en: 'Glossary', 'hi-Latn': 'Glossary', hi: 'शब्दावली' },
      load: async () => (await import('./glossary-page.tsx')).GlossaryPage,
    },
    {
      id: 'interview',
      address: 'interview',
      parent: 'learn',
      title: { en: 'Interview', 'hi-Latn': 'Interview', hi: 'इंटरव्यू' },
      load: async () => (await import('./index.ts')).InterviewPage,
    },
  ],
  sheets: [
    { id: 'intro', load: async () => (await import('./sheets/all.ts')).IntroPanel },
    { id: 'recap', load: async () => (await import('./sheets/all.ts')).RecapPanel },
    { id: 'parts', load: async () => (await import('./sheets/all.ts')).PartsPanel },
    { id: 'solution', load: async () => (await import('./sheets/all.ts')).SolutionPanel },
    { id: 'cells', load: async () => (await import('./sheets/all.ts')).CellsPanel },
  ],
  slots: { dialog: TermPlace },
  provides: { loadLessonStage: () => import('./lesson/lesson.tsx') },
};
