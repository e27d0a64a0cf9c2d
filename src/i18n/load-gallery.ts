import type { GalleryMessages } from './gallery/en.ts';
import type { Language } from './load.ts';

export type { GalleryMessages };

/** Lazy-loads the messages for the gallery of systems. */
export async function loadGallery(language: Language): Promise<GalleryMessages> {
  if (language === 'hi-Latn') return (await import('./gallery/hi-latn.ts')).hiLatn;
  if (language === 'hi') return (await import('./gallery/hi.ts')).hi;
  return (await import('./gallery/en.ts')).en;
}
