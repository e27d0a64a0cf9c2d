import { latencyCostFormatter } from './price/hi.ts';
import type { PresenterMessages } from './en.ts';
import { valueNounsFor } from '../../../../ui/text/datatypes/hi.ts';
import type { ValueSubject } from '../../../../ui/text/datatypes/record.ts';
import type { ValueNounsHi } from '../../../../ui/text/datatypes/hi.ts';

const presenterMessages = (nouns: ValueNounsHi): PresenterMessages => ({
  leave: 'बाहर',
  stepping: 'एक-एक स्टेप चलाइए',
  again: 'फिर से शुरू।',
  begins: 'शुरुआत यहीं से है।',
  next: {
    cut: (p) => `अब कट: ${p.cutName}।`,
    pay: (p) => `अब ${p.clientName} का ${nouns.changeName('pay', p.amount)}।`,
    read: (p) => `अब ${p.clientName} का सवाल।`,
    mode: (p) => `अब वही टैप, mode “${p.mode}”।`,
    system: (p) => `अब: ${p.systemName}। ${p.systemSummary}`,
    repair: 'अब सब कुछ रिपेयर।',
    story: 'अब पूरी कहानी, शुरू से।',
  },
  dailyPrice: latencyCostFormatter(nouns),
});

/** Returns the presenter's messages, worded for the kind of value that the scenario stores. */
export const forValueKind = (subject: ValueSubject): PresenterMessages =>
  presenterMessages(valueNounsFor(subject));
export const hi = forValueKind('rupees');
