/** The sentences about payments between banks: fetched with a system that has them. */
import type { WordsLanguage } from './language.ts';
import type { PaymentMessages } from './payments/en.ts';

export type { PaymentMessages };

/** Resolves to that language's sentences; rejects when their file cannot be fetched. */
export async function loadPayments(language: WordsLanguage): Promise<PaymentMessages> {
  if (language === 'hi-Latn') return (await import('./payments/hi-latn.ts')).hiLatn;
  if (language === 'hi') return (await import('./payments/hi.ts')).hi;
  return (await import('./payments/en.ts')).en;
}
