import type { InsideMessages } from '../en/index.ts';

export const custom: InsideMessages['custom'] = {
  timers: 'Chal rahe timers',
  printed: 'Log output, sabse naya pehle',
  modelCard: {
    reference: 'Aapka apna code, jo sandbox (QuickJS) mein chalta hai.',
    simulated: [
      'Code ka har message, timer aur jawab',
      'Crash, jisme node.state aur timers mit jaate hain',
      'Event ke messages nikalne se pehle disk sync',
    ],
    leftOut: ['Code ke chalne mein lagne wala time'],
  },
};
