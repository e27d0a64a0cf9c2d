import { latencyCostFormatter } from './price/en.ts';
import { valueNounsFor } from '../../../../ui/text/datatypes/en.ts';
import type { ValueSubject } from '../../../../ui/text/datatypes/record.ts';
import type { ValueNounsEn } from '../../../../ui/text/datatypes/en.ts';

const presenterMessages = (nouns: ValueNounsEn) => ({
  leave: 'Stop presenting',
  stepping: 'Step with Next',
  again: 'Started again.',
  begins: 'It begins here.',
  next: {
    cut: (p: { cutName: string }) => `Next cut: ${p.cutName}.`,
    pay: (p: { clientName: string; amount: number }) =>
      `Next: ${p.clientName} ${nouns.presentTense(nouns.usualChange, p.amount)}.`,
    read: (p: { clientName: string }) => `Next: ${p.clientName} looks.`,
    mode: (p: { mode: string }) => `Next: the same taps, under “${p.mode}”.`,
    system: (p: { systemName: string; systemSummary: string }) =>
      `Next: ${p.systemName}. ${p.systemSummary}`,
    repair: 'Next: everything is repaired.',
    story: 'Next: the whole story, from its beginning.',
  },
  dailyPrice: latencyCostFormatter(nouns),
});

export type PresenterMessages = ReturnType<typeof presenterMessages>;
/** Returns the presenter's messages, worded for the kind of value that the scenario stores. */
export const forValueKind = (subject: ValueSubject): PresenterMessages =>
  presenterMessages(valueNounsFor(subject));
export const en = forValueKind('rupees');
