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
  unanswered: {
    paid: (p) => `Jawab nahi, par ${p.clientName} ke ${rupees(p.amount)} kat gaye.`,
    dropped: (p) => `${p.clientName} ke ${rupees(p.amount)} nahi kate.`,
    open: (p) => `${p.clientName} ke ${rupees(p.amount)} ka faisla baaki hai.`,
    why: {
      committed: (p) =>
        `${p.host} ne commit kar diya, par jawab time par nahi pahuncha. Committed entry har election mein bachti hai.`,
      inherited: (p) => `Entry ${p.host} ke paas thi. Usne election jeeta aur entry commit kar di.`,
      spread:
        'Timeout hone par write rollback nahi hota. Yeh write har chalu replica tak pahunch gaya.',
      declined:
        'Request timeout hui. Entry commit hui, par balance kam tha, toh payment decline hua.',
      'never-stored': 'Request timeout hui, aur kisi replica ne usko store nahi kiya.',
      outvoted: (p) =>
        `Jawab nahi aaya. Entry ${p.names} ke paas thi; ${p.host} uske bina election jeeta, toh woh commit nahi hogi.`,
      overwritten: (p) =>
        `Jawab nahi aaya. Write ${p.names} ke paas tha, par ek naye write ne usko mita diya.`,
      inLog: (p) =>
        `Jawab nahi aaya. Entry ${p.names} ke paas hai; koi leader commit kare, tabhi gini jayegi.`,
      held: (p) =>
        `Jawab nahi aaya. Write ${p.names} ke paas hai aur rollback nahi hoga: ya toh phailega, ya overwrite hoga.`,
    },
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
