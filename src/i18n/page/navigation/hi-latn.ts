import type { NavigationMessages } from './en.ts';

export const hiLatn: NavigationMessages = {
  navigation: {
    label: 'Main menu',
    playground: 'Playground',
    playgroundShort: 'Play',
    systems: 'Systems',
    learn: 'Seekhiye',
    decide: 'Faisla',
    laboratory: 'Laboratory',
    operate: 'Operate',
    glossary: 'Glossary',
    map: 'Map',
    mumbai: 'Mumbai',
    india: 'India',
  },
};
