import type { Language } from '../../engine/internal.ts';

/** A code point that no font has, so it renders as the missing-glyph box. */
const MISSING_GLYPH = '\u{10fffd}';

/** True if the device lacks the rupee sign, or lacks Devanagari when the language is Hindi. */
export function needsHindiFont(language: Language): boolean {
  const context = document.createElement('canvas').getContext('2d');
  if (!context) return false;
  context.font = `32px ${getComputedStyle(document.body).fontFamily}`;
  const width = (text: string): number => context.measureText(text).width;
  if (width('₹') === width(MISSING_GLYPH)) return true;
  // Without a Devanagari font, every character is drawn as an identical box. Two different letters then have the same
  // width, and a ligature is as wide as its three parts.
  const boxed = width('क') === width('ष') && width('क्ष') === width('क') + width('्') + width('ष');
  return boxed && language === 'hi';
}
