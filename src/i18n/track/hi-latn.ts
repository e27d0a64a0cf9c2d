import { metres, wholeSeconds } from '../format.ts';
import type { TrackMessages } from './en.ts';

export const hiLatn: TrackMessages = {
  closeUp: 'Raaste ka close-up',
  dot: (p) => `${p.name} ka dot`,
  behind: (p) => `${metres(p.length)} peechhe`,
  old: (p) => `${wholeSeconds(p.age)} purana`,
  back: (p) => `${metres(p.length)} ulta kooda`,
  noDot: (p) => `${p.name} ko location nahi dikhti`,
  position: 'Location ka dot',
  none: 'Location nahi',
  sent: (p) => `${wholeSeconds(p.age)} pehle bheji`,
  notSent: 'Bheji nahi gayi',
};
