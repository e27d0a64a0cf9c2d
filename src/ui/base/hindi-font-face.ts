/** Declares the Devanagari web font. Lazy-loaded only if the device lacks Hindi glyphs or the rupee sign. */
import '@fontsource-variable/noto-sans-devanagari/wght.css';
import type { Language } from '../../engine/internal.ts';

/** Must match the font's name in the CSS variable `--sans`. */
const FAMILY = 'Noto Sans Devanagari Variable';
/** How long to wait for the font before rendering with missing glyphs. */
const LONGEST_WAIT_MS = 3000;

export async function hindiFontLoaded(language: Language): Promise<void> {
  // The rupee sign and the Devanagari letters are in separate font files.
  const letters = language === 'hi' ? '₹अ' : '₹';
  const weight = (value: number) => document.fonts.load(`${value} 16px "${FAMILY}"`, letters);
  const late = new Promise((resolve) => setTimeout(resolve, LONGEST_WAIT_MS));
  const both = Promise.all([weight(400), weight(700)]);
  // Ignore a font load failure, so that the page still renders.
  await Promise.race([both, late]).catch(() => undefined);
}
