export const en = {
  navigation: {
    label: 'Main',
    playground: 'Playground',
    menu: 'Menu',
    playgroundHint: 'Break a live cluster',
    map: 'Map',
    mumbai: 'Mumbai',
    india: 'India',
  },
};

export type NavigationMessages = typeof en;
