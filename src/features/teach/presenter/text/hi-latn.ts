import { dailyPriceOf } from './price/hi-latn.ts';
import type { PresenterMessages } from './en.ts';
import { valueNouns, money } from '../../../../i18n/datatypes/hi-latn.ts';
import type { ValueKind } from '../../../../i18n/datatypes/record.ts';
import type { ValueNounsHi } from '../../../../i18n/datatypes/hi.ts';

const written = (nouns: ValueNounsHi): PresenterMessages => ({
  leave: 'Bahar',
  again: 'Phir se shuru.',
  begins: 'Shuruaat yahin se hai.',
  next: {
    cut: (p) => `Ab cut: ${p.cut}.`,
    pay: (p) =>
      `Ab ${p.who} ka ${nouns === money ? `${nouns.formatAmount(p.amount)} ka payment` : nouns.changeName('pay', p.amount)}.`,
    read: (p) => `Ab ${p.who} ka sawaal.`,
    mode: (p) => `Ab wahi taps, mode “${p.mode}”.`,
    system: (p) => `Ab: ${p.name}. ${p.about}`,
    repair: 'Ab sab kuch repair.',
    story: 'Ab poori kahani, shuru se.',
  },
  dailyPrice: dailyPriceOf(nouns),
});

export const about = (name: ValueKind): PresenterMessages => written(valueNouns[name]);
export const hiLatn = about('rupees');
