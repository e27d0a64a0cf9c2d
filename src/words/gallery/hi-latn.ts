/** Hinglish: the gallery of systems, and the panel of the one on screen. */
import type { GalleryMessages } from './en.ts';

export const hiLatn: GalleryMessages = {
  title: 'Systems',
  lead: 'Database mein sirf paise nahi hote, aur har data ke liye ek hi mode theek nahi.',
  here: 'abhi screen par',
  tries: 'Try kijiye',
  ofSystem: (p) => `${p.name}: Try kijiye`,
  show: 'Dikhaiye',
  showThis: (p) => `Dikhaiye: ${p.title}`,
  shown: (p) => `${p.title}${p.title.endsWith('?') ? '' : '.'} ${p.see}`,
  soFar: 'Is run mein ab tak',
  episode: 'Aksar kaha jaata hai',
  measured: 'Yahan naapa gaya',
  scripted: 'Wallet, pehle se tay partition ke saath',
  all: 'Saare systems',
};
