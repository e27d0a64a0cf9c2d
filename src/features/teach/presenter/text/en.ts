import { dailyPriceOf } from './price/en.ts';
import { valueNouns } from '../../../../i18n/datatypes/en.ts';
import type { ValueKind } from '../../../../i18n/datatypes/record.ts';
import type { ValueNounsEn } from '../../../../i18n/datatypes/en.ts';

const written = (nouns: ValueNounsEn) => ({
  leave: 'Stop presenting',
  again: 'Started again.',
  begins: 'It begins here.',
  next: {
    cut: (p: { cut: string }) => `Next cut: ${p.cut}.`,
    pay: (p: { who: string; amount: number }) =>
      `Next: ${p.who} ${nouns.presentTense(nouns.usualChange, p.amount)}.`,
    read: (p: { who: string }) => `Next: ${p.who} looks.`,
    mode: (p: { mode: string }) => `Next: the same taps, under “${p.mode}”.`,
    system: (p: { name: string; about: string }) => `Next: ${p.name}. ${p.about}`,
    repair: 'Next: everything is repaired.',
    story: 'Next: the whole story, from its beginning.',
  },
  dailyPrice: dailyPriceOf(nouns),
});

export type PresenterMessages = ReturnType<typeof written>;
export const about = (name: ValueKind): PresenterMessages => written(valueNouns[name]);
export const en = about('rupees');
