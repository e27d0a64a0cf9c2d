import { metres, wholeSeconds } from '../format.ts';

export const en = {
  closeUp: 'Close-up of the route',
  dot: (p: { name: string }) => `${p.name}’s dot`,
  behind: (p: { length: number }) => `${metres(p.length)} behind`,
  old: (p: { age: number }) => `${wholeSeconds(p.age)} old`,
  back: (p: { length: number }) => `Jumped back ${metres(p.length)}`,
  noDot: (p: { name: string }) => `${p.name} sees no position`,
  position: 'Position',
  none: 'No position',
  sent: (p: { age: number }) => `Sent ${wholeSeconds(p.age)} ago`,
  notSent: 'Not sent',
};

export type TrackMessages = typeof en;
