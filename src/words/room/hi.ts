import { dailyPriceOf } from '../price/hi.ts';
import type { RoomMessages } from './en.ts';
import { kept } from '../kept/hi.ts';
import type { KeptName } from '../kept/record.ts';
import type { KeptHi } from '../kept/hi.ts';

const written = (it: KeptHi): RoomMessages => ({
  leave: 'बाहर',
  again: 'फिर से शुरू।',
  begins: 'शुरुआत यहीं से है।',
  next: {
    cut: (p) => `अब कट: ${p.cut}।`,
    pay: (p) => `अब ${p.who} का ${it.deed('pay', p.amount)}।`,
    look: (p) => `अब ${p.who} का सवाल।`,
    rule: (p) => `अब वही टैप, mode “${p.rule}”।`,
    try: (p) => `अब: ${p.title}।`,
    system: (p) => `अब: ${p.name}। ${p.about}`,
    repair: 'अब सब कुछ रिपेयर।',
    story: 'अब पूरी कहानी, शुरू से।',
  },
  dailyPrice: dailyPriceOf(it),
});

export const about = (name: KeptName): RoomMessages => written(kept[name]);
export const hi = about('rupees');
