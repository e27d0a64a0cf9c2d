export const en = {
  navigation: {
    label: 'Main',
    playground: 'Playground',
    /** The label on narrow screens. It must be a prefix of the full name, which screen readers announce. */
    playgroundShort: 'Play',
    systems: 'Systems',
    learn: 'Learn',
    decide: 'Decide',
    laboratory: 'Laboratory',
    operate: 'Operate',
    glossary: 'Glossary',
    map: 'Map',
    mumbai: 'Mumbai',
    india: 'India',
  },
};

export type NavigationMessages = typeof en;
