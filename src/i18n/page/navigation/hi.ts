import type { NavigationMessages } from './en.ts';

export const hi: NavigationMessages = {
  navigation: {
    label: 'मुख्य मेन्यू',
    playground: 'प्लेग्राउंड',
    playgroundShort: 'प्ले',
    systems: 'सिस्टम',
    learn: 'सीखिए',
    decide: 'फ़ैसला',
    laboratory: 'लैब',
    operate: 'संचालन',
    glossary: 'शब्दावली',
    map: 'मैप',
    mumbai: 'मुंबई',
    india: 'भारत',
  },
};
