import { dailyPriceOf } from '../price/hi-latn.ts';
import type { RoomMessages } from './en.ts';
import { kept, money } from '../kept/hi-latn.ts';
import type { KeptName } from '../kept/record.ts';
import type { KeptHi } from '../kept/hi.ts';

const written = (it: KeptHi): RoomMessages => ({
  leave: 'Bahar',
  again: 'Phir se shuru.',
  begins: 'Shuruaat yahin se hai.',
  next: {
    cut: (p) => `Ab cut: ${p.cut}.`,
    pay: (p) =>
      `Ab ${p.who} ka ${it === money ? `${it.sum(p.amount)} ka payment` : it.deed('pay', p.amount)}.`,
    look: (p) => `Ab ${p.who} ka sawaal.`,
    rule: (p) => `Ab wahi taps, mode “${p.rule}”.`,
    try: (p) => `Ab: ${p.title}.`,
    system: (p) => `Ab: ${p.name}. ${p.about}`,
    repair: 'Ab sab kuch repair.',
    story: 'Ab poori kahani, shuru se.',
  },
  dailyPrice: dailyPriceOf(it),
});

export const about = (name: KeptName): RoomMessages => written(kept[name]);
export const hiLatn = about('rupees');
