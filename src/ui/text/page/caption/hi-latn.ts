import { plural, rupees } from '../../format.ts';
import { upperFirst } from '../../datatypes/record.ts';
import type { CaptionMessages, Shortage } from './en.ts';

const shortage = (p: Shortage): string =>
  `${p.need} replicas chahiye, par pahunch ${p.isUneven ? 'zyada se zyada' : 'sirf'} ${p.have} tak hai`;

export const hiLatn: CaptionMessages = {
  fault: {
    partition: 'Network partition hai.',
    crashed: (p) => `${p.names} crash ho ${p.isPlural ? 'gaye' : 'gaya'}.`,
    paused: (p) => `${p.names} pause ${p.isPlural ? 'hain' : 'hai'}.`,
    cannotSend: (p) => `${p.names} ke messages nahi jaate.`,
    cannotReceive: (p) => `${p.names} ko messages nahi milte.`,
    isolated: (p) => `${p.names} ke messages na aate hain, na jaate.`,
    blockedAmong: (p) => `${p.names} ke beech kuch messages ruke hain.`,
    stranded: (p) => `${p.names} ka kisi replica se connection nahi.`,
    cutFromClients: (p) => `${p.names} tak clients nahi pahunchte.`,
    cut: (p) => `${plural(p.cableCount, 'cable kati hai', 'cables kati hain')}.`,
    storm: (p) => `${plural(p.cableCount, 'cable')} par toofan hai.`,
    lossy: (p) => `${plural(p.cableCount, 'cable')} par messages kho rahe hain.`,
    slow: (p) => `${plural(p.cableCount, 'cable dheemi hai', 'cables dheemi hain')}.`,
    slowDisk: (p) => `${p.names} ki disk dheemi hai.`,
    wrongClock: (p) => `${p.names} ki ghadi galat hai.`,
  },
  headline: {
    oneWallet: (p) => `Ek wallet, ${plural(p.replicaCount, 'replica')}.`,
    oneOf: (p) => `Map par ${p.walletCount} mein se ek wallet hai.`,
    notAsked: 'Badlav ke baad kisi ne nahi poocha.',
    harmlessCut: 'Payment hone tak cut se nuksaan nahi.',
    sideUnanswered: (p) => `${upperFirst(p.sideName)} mein jawab nahi mil raha.`,
    agreedOnLoss: (p) => `Replicas sehmat, par ${rupees(p.amount)} gayab.`,
    lostMoney: (p) => `${rupees(p.amount)} ka payment hua, phir kho gaya.`,
    lostPayments: (p) => `${plural(p.count, 'payment kho gaya', 'payments kho gaye')}.`,
    lostWrites: (p) => `${plural(p.count, 'write kho gaya', 'writes kho gaye')}.`,
    overdrawn: (p) => `Balance se ${rupees(p.amount)} zyada kharch hue.`,
    relatives: {
      allRight: 'Har rishtedaar ko sahi jawab mila.',
      allAnswered: 'Har rishtedaar ko jawab mila.',
      someWrong: 'Kuch rishtedaaron ko galat jawab mila.',
      allWrong: 'Har rishtedaar ko galat jawab mila.',
      someUnanswered: 'Kuch rishtedaaron ko jawab nahi mila.',
      unansweredAndWrong: 'Kuch ko jawab nahi mila, kuch ko galat.',
      noneAnswered: 'Kisi rishtedaar ko jawab nahi mila.',
    },
    requests: {
      allRight: 'Haal ke saare jawab sahi mile.',
      allAnswered: 'Haal ki har request ko jawab mila.',
      someWrong: 'Haal ke kuch jawab galat mile.',
      allWrong: 'Haal ka har jawab galat tha.',
      someUnanswered: 'Kuch requests ko jawab nahi mila.',
      unansweredAndWrong: 'Kuch ko jawab nahi mila, kuch ko galat.',
      noneAnswered: 'Haal mein kisi ko jawab nahi mila.',
    },
  },
  reason: {
    tooFew: (p) => `Jawab ke liye ${shortage(p)}.`,
    tooFewToPay: (p) => `Payment ke liye ${shortage(p)}.`,
    tooFewToWrite: (p) => `Write ke liye ${shortage(p)}.`,
    replicaDown: 'Band replica kisi ko jawab nahi deta.',
    election: 'Jawab ke liye leader chahiye, aur abhi koi chuna nahi gaya.',
    noLeader: 'Mana karne wale replicas ko leader ka pata nahi tha.',
    noQuorum: 'Mana karne wale replicas ko kaafi saathi nahi mile.',
    timedOut: 'Requests timeout ho gayi.',
    overload: 'Replica ki queue bhari hui thi.',
    refused: 'Requests mana kar di gayi.',
    sideMisses: (p) => `${upperFirst(p.sideName)} ke jawabon mein ek payment chhoota hai.`,
    eachSideMisses: 'Har side tak koi na koi payment nahi pahuncha.',
    notReached: 'Unke replica se ek payment chhoot gaya tha.',
    lacksLost: 'Unke balance mein khoya hua payment gina nahi gaya.',
    sameBalance: 'Do payments ek hi balance se shuru hue.',
    replaced: (p) =>
      `Last write wins: ${p.winnerName} wale balance ne ${p.loserName} wale ko mita diya.`,
    erased: 'Jo confirm hua tha, woh ab kisi replica par nahi hai.',
    keptAll: 'Har payment rakha gaya, aur unka jod balance se zyada hai.',
    inDoubt: (p) => `${p.clientName} ke ${rupees(p.amount)} atke hain: ab bhi kat sakte hain.`,
    paidUnanswered: (p) => `Jawab nahi mila, par ${p.clientName} ke ${rupees(p.amount)} kat gaye.`,
    invitePayment: (p) => `${p.clientName} ke phone se pay kijiye, aur doosri side dekhiye.`,
  },
  miss: {
    otherLeader: (p) => `Yahan leader ${p.leader} tha, ${p.host} nahi.`,
    notYetLeader: (p) => `Yahan koi leader nahi tha, ${p.host} bhi nahi.`,
    noStop: 'Yahan payment us stop par nahi tha.',
    absent: (p) => `Ek fault nahi laga: yahan ${p.host} nahi hai.`,
  },
  caption: {
    replicas: (p) => `${p.replicaCount} replicas`,
    unheard: (p) => `${p.sender} ke messages ${p.receiver} tak nahi pahunchte.`,
    unanswered: 'Kuch requests mana hui ya timeout hui.',
    allUnanswered: 'Tab se kisi request ko jawab nahi mila.',
    toDownReplica: (p) =>
      `${p.isAdditional ? 'Iske alawa ' : ''}${plural(p.requestCount, 'request')} ko replica band mila.`,
  },
};
