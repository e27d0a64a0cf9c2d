import { plural, rupees } from '../../../ui/text/format.ts';
import type { PaymentStepsText } from './en.ts';

export const hiLatn: PaymentStepsText = {
  headline: {
    onItsWay: (p) => `${p.clientName} ka ${rupees(p.amount)} ka payment raaste mein hai.`,
    held: (p) =>
      `${p.clientName} ka ${rupees(p.amount)} ka payment ${plural(p.have, 'replica')} par hai.`,
    committed: (p) => `${p.clientName} ka ${rupees(p.amount)} ka payment commit ho gaya.`,
    acknowledged: (p) =>
      `${p.clientName} ka ${rupees(p.amount)} ka payment kaafi replicas par hai.`,
    declined: (p) => `${p.clientName} ka ${rupees(p.amount)} ka payment decline ho gaya.`,
    toldDeclined: (p) => `${p.clientName} ko jawab mila: payment decline hua.`,
    paid: (p) => `${p.clientName} ko jawab mila: payment ho gaya.`,
    notPaid: (p) => `${p.clientName} ko jawab mila: payment nahi hua.`,
    unknown: (p) => `${p.clientName} ko nahi pata ki payment hua ya nahi.`,
  },
  line: {
    alone: 'Entry abhi kisi follower ke paas nahi hai.',
    minority: 'Yeh majority nahi hai: leader crash hua, toh faisla election karega.',
    majority: 'Majority ho gayi, par leader ko abhi pata nahi.',
    committed: (p) => `Entry majority ke paas hai, toh bachegi. ${p.clientName} ko abhi pata nahi.`,
    waiting: 'Coordinator abhi acknowledgements ka intezaar kar raha hai.',
    acknowledged: (p) => `Coordinator jawab bhej chuka hai. ${p.clientName} ko abhi pata nahi.`,
    declined: 'Balance kam hai, isliye paise nahi kate.',
    spread: (p) => `Yeh ${p.total} mein se ${p.have} replicas par hai.`,
  },
  paused: 'Time ruka hai: kuch todkar dekhiye.',
  stopsLabel: 'Payment ke stops',
  stops: {
    leader: 'Leader ke paas',
    first: 'Ek ke paas',
    second: 'Do ke paas',
    committed: 'Commit hua',
    acknowledged: 'Quorum poora',
    declined: 'Decline hua',
    timedOut: 'Timeout hua',
    toldUnknown: 'Jawab: pata nahi',
    told: (p) => `${p.clientName} ko jawab`,
  },
  gridLabel: 'Kis replica ko kya pata hai',
  replica: 'Replica',
  knows: {
    nothing: 'abhi nahi pahuncha',
    held: 'mila, commit baaki',
    unaware: 'commit hua, isko pata nahi',
    declined: 'decline ka pata hai',
    stored: 'mil gaya',
    committed: 'commit ka pata hai',
  },
  roles: { leader: 'leader', coordinator: 'coordinator', down: 'band' },
  crashLeader: 'Leader crash kijiye, messages bhi khoyein',
  crashCoordinator: 'Coordinator crash kijiye, messages bhi khoyein',
  next: 'Agla stop',
  playOn: 'Aage chalaiye',
};
