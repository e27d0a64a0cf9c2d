import type { Language } from '../../engine/internal.ts';

/** How long to wait for the web fonts before rendering with system fonts. */
const LONGEST_WAIT_MS = 3000;

async function load(language: Language): Promise<void> {
  if (language === 'hi') await import('./hindi-font.css');
  // The sample has one character from each font file, so that the browser loads them all.
  const sample = language === 'hi' ? 'a₹अ' : 'a₹';
  await document.fonts.load(`1em ${getComputedStyle(document.body).fontFamily}`, sample);
}

/**
 * Resolves when the page's web fonts have loaded, so that text can be measured. Also resolves if
 * they fail or time out.
 */
export async function waitForFonts(language: Language): Promise<void> {
  const late = new Promise((resolve) => setTimeout(resolve, LONGEST_WAIT_MS));
  await Promise.race([load(language), late]).catch(() => undefined);
}
