/** The sentences about ways to pay that say yes first, and their bill: fetched with a system that has them. */
import type { BillMessages } from './bill/en.ts';
import type { WordsLanguage } from './language.ts';

export type { BillMessages };

/** Resolves to that language's sentences; rejects when their file cannot be fetched. */
export async function loadBill(language: WordsLanguage): Promise<BillMessages> {
  if (language === 'hi-Latn') return (await import('./bill/hi-latn.ts')).hiLatn;
  if (language === 'hi') return (await import('./bill/hi.ts')).hi;
  return (await import('./bill/en.ts')).en;
}
