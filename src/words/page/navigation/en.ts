/** The header's links, the choice of map, and the titles of the destinations. */

export const en = {
  navigation: {
    label: 'Main',
    playground: 'Playground',
    /** On a phone; the beginning of the full name, which is what a screen reader says. */
    playgroundShort: 'Play',
    systems: 'Systems',
    learn: 'Learn',
    laboratory: 'Laboratory',
    glossary: 'Glossary',
    map: 'Map',
    mumbai: 'Mumbai',
    india: 'India',
  },
};

export type NavigationMessages = typeof en;
