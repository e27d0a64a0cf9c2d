import { count, plural } from '../../../../ui/text/format.ts';
import type { QuorumGridText } from './en.ts';

export const hiLatn: QuorumGridText = {
  name: 'Har R aur W',
  withoutUnanswered: 'bina jawab wali requests chhodkar',
  lead: {
    answered: (p) => `Aapka run ${plural(p.count, 'setting')} par. Koi ek chuniye.`,
    latency: (p) =>
      `${plural(p.count, 'setting')} par latency${p.note ? `; ${p.note}` : ''}. Koi ek chuniye.`,
  },
  legend: {
    reads: 'reads',
    payments: 'payments',
    overlap: (p) => `dots ke neeche: R + W > ${p.count}`,
  },
  labels: {
    lost: (p) => `${count(p.count)} lost`,
    stale: (p) => `${count(p.count)} stale`,
    wrong: (p) => `${count(p.count)} galat`,
    noneWrong: 'sab sahi',
    noneYet: 'ab tak sahi',
    noneHere: 'yahan sahi',
    refuses: 'kuch mana',
    nobody: 'sab band',
    noRequests: '–',
  },
  verdicts: {
    wrong: (p) => `${p.verdict}: ${p.counts}.`,
    noneWrong:
      'Ab tak linearizable. Read se write nahi chhoot sakta, par do payments takra sakte hain.',
    noneYet: 'Ab tak linearizable, par read se write chhoot sakta hai.',
    noneHere: 'Is fault ke dauran koi anomaly nahi, par baaki run mein hai.',
    refuses: 'Koi jawab galat nahi tha, par har request ko jawab nahi mil sakta.',
    nobody: 'Koi jawab mila hi nahi, isliye koi galat bhi nahi.',
    noRequests: 'Abhi koi request poori nahi hui.',
  },
  service: (p) => `Reads: ${p.reads}. Payments: ${p.payments}.`,
  answered: (p) =>
    p.closed === 0 ? 'abhi koi poori nahi hui' : `${count(p.closed)} mein se ${count(p.answered)}`,
  hasBoth: 'Har request ko sahi jawab mila.',
  readsFirst: (p) =>
    `Payment pehle balance read karta hai, isliye usko bhi ${p.read} replicas chahiye.`,
  everybody: 'har jagah',
  nobody: 'kahin nahi',
  conclusions: {
    waits: 'Fault na ho, toh bade quorum ki keemat latency hai.',
    cutOne: 'Cable kaatkar dekhiye ki jawab kisko milta hai.',
    tooEarly: 'Fault ke baad koi request poori nahi hui.',
    waiting: 'Kuch settings mein abhi quorum ka intezaar hai.',
    playOn: 'Run chalne dijiye, ya ek payment kijiye.',
    none: 'Kisi setting mein sabko hamesha sahi jawab nahi milta.',
    noneOfThese: 'Inmein se kisi mein sabko hamesha sahi jawab nahi milta.',
    theorem: 'Yahi CAP theorem hai, aapke apne cut par.',
    some: (p) =>
      `Fault ke dauran ${plural(p.withBoth, 'setting')} mein har request ko sahi jawab mila.`,
    mayBeLuck: 'Jahan R aur W overlap nahi karte, wahan yeh sanyog hai.',
    payOnBoth: 'Cut ke ek taraf payment kijiye, phir doosri taraf.',
    downUncounted: 'Band replica ko gayi requests is ginti mein nahi hain.',
  },
};
