import { dailyPriceOf } from './price/hi.ts';
import type { PresenterMessages } from './en.ts';
import { valueNouns } from '../../../../i18n/datatypes/hi.ts';
import type { ValueKind } from '../../../../i18n/datatypes/record.ts';
import type { ValueNounsHi } from '../../../../i18n/datatypes/hi.ts';

const written = (nouns: ValueNounsHi): PresenterMessages => ({
  leave: 'बाहर',
  again: 'फिर से शुरू।',
  begins: 'शुरुआत यहीं से है।',
  next: {
    cut: (p) => `अब कट: ${p.cut}।`,
    pay: (p) => `अब ${p.who} का ${nouns.changeName('pay', p.amount)}।`,
    read: (p) => `अब ${p.who} का सवाल।`,
    mode: (p) => `अब वही टैप, mode “${p.mode}”।`,
    system: (p) => `अब: ${p.name}। ${p.about}`,
    repair: 'अब सब कुछ रिपेयर।',
    story: 'अब पूरी कहानी, शुरू से।',
  },
  dailyPrice: dailyPriceOf(nouns),
});

export const about = (name: ValueKind): PresenterMessages => written(valueNouns[name]);
export const hi = about('rupees');
