import type { DecisionMessages } from './en.ts';

export const hiLatn: DecisionMessages = {
  title: 'Faisle',
  lead: 'Koi faisla hataiye ya uska samay badliye: run unhi requests ke saath dobara chalega.',
  none: 'Is run mein koi faisla nahi hai.',
  clock: ({ hour }) =>
    `Ghadi ka ek ghanta run ke ${hour} hain: delay asli hain, bas requests kam hain.`,
  takeBack: 'Hataiye',
  restore: 'Phir jodiye',
  time: 'Samay',
  toEnd: ({ time }) => `Ant par jaiye, ${time}`,
  reset: 'Sab pehle jaisa kijiye',
};
