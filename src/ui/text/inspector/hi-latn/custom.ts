import type { InspectorMessages } from '../en/index.ts';

export const customProtocolText: InspectorMessages['custom'] = {
  state: 'Replica ki state',
  timers: 'Chal rahe timers',
  printed: 'Code ka output, sabse naya pehle',
  modelCard: {
    reference: 'Aapka apna code, jo sandbox (QuickJS) mein chalta hai.',
    simulated: [
      'Code ka har message, timer aur jawab',
      'Crash, jismein node.state aur timers mit jaate hain',
      'Event ke messages nikalne se pehle disk sync',
    ],
    leftOut: ['Code ke chalne mein lagne wala time'],
  },
};
