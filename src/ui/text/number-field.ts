/** The validation messages of a number input, which explain why the typed text was not accepted. */
import type { Language } from './load.ts';

interface NumberFieldMessages {
  readonly empty: string;
  /** The message for text that is not a number. `examples` lists formats that the field accepts. */
  readonly unread: (p: { examples: string }) => string;
  readonly ambiguous: string;
  readonly notWhole: string;
  readonly tooSmall: (p: { limit: string }) => string;
  readonly tooLarge: (p: { limit: string }) => string;
  readonly inUse: (p: { value: string }) => string;
}

export const NUMBER_FIELD_MESSAGES: Readonly<Record<Language, NumberFieldMessages>> = {
  en: {
    empty: 'Type a number.',
    unread: (p) => `This is not a number like ${p.examples}.`,
    ambiguous: 'Does the comma mark decimals or thousands? Write it like 12.50 or 1,250.',
    notWhole: 'Type a whole number.',
    tooSmall: (p) => `Too small: the least is ${p.limit}.`,
    tooLarge: (p) => `Too large: the most is ${p.limit}.`,
    inUse: (p) => `Still in use: ${p.value}.`,
  },
  'hi-Latn': {
    empty: 'Koi number likhiye.',
    unread: (p) => `Yeh number samajh nahi aaya. Aise likhiye: ${p.examples}.`,
    ambiguous: 'Yeh comma decimal ka hai ya hazaar ka? 12.50 ya 1,250 ki tarah likhiye.',
    notWhole: 'Bina decimal ka number likhiye.',
    tooSmall: (p) => `Kam se kam ${p.limit} chahiye.`,
    tooLarge: (p) => `Zyada se zyada ${p.limit} chalega.`,
    inUse: (p) => `Abhi ${p.value} hi laagu hai.`,
  },
  hi: {
    empty: 'कोई संख्या लिखिए।',
    unread: (p) => `यह संख्या समझ नहीं आई। ऐसे लिखिए: ${p.examples}।`,
    ambiguous: 'यह कॉमा दशमलव का है या हज़ार का? 12.50 या 1,250 की तरह लिखिए।',
    notWhole: 'बिना दशमलव की संख्या लिखिए।',
    tooSmall: (p) => `कम से कम ${p.limit} चाहिए।`,
    tooLarge: (p) => `ज़्यादा से ज़्यादा ${p.limit} चलेगा।`,
    inUse: (p) => `अभी ${p.value} ही लागू है।`,
  },
};
