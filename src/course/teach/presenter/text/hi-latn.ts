import { latencyCostFormatter } from './price/hi-latn.ts';
import type { PresenterMessages } from './en.ts';
import { valueNounsFor, MONEY_NOUNS } from '../../../../ui/text/datatypes/hi-latn.ts';
import type { ValueSubject } from '../../../../ui/text/datatypes/record.ts';
import type { ValueNounsHi } from '../../../../ui/text/datatypes/hi.ts';

const presenterMessages = (nouns: ValueNounsHi): PresenterMessages => ({
  leave: 'Bahar',
  stepping: 'Ek-ek step chalaiye',
  again: 'Phir se shuru.',
  begins: 'Shuruaat yahin se hai.',
  next: {
    cut: (p) => `Ab cut: ${p.cutName}.`,
    pay: (p) =>
      `Ab ${p.clientName} ka ${nouns === MONEY_NOUNS ? `${nouns.formatAmount(p.amount)} ka payment` : nouns.changeName('pay', p.amount)}.`,
    read: (p) => `Ab ${p.clientName} ka sawaal.`,
    mode: (p) => `Ab wahi taps, mode “${p.mode}”.`,
    system: (p) => `Ab: ${p.systemName}. ${p.systemSummary}`,
    repair: 'Ab sab kuch repair.',
    story: 'Ab poori kahani, shuru se.',
  },
  dailyPrice: latencyCostFormatter(nouns),
});

/** Returns the presenter's messages, worded for the kind of value that the scenario stores. */
export const forValueKind = (subject: ValueSubject): PresenterMessages =>
  presenterMessages(valueNounsFor(subject));
export const hiLatn = forValueKind('rupees');
