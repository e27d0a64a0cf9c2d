import { rupees } from '../../format.ts';
import { spellOutNumber } from '../../grammar/hi-latn.ts';
import type { OpeningMessages } from './en.ts';

export const hiLatn: OpeningMessages = {
  opening: {
    hello: 'Ek wallet, do phones, paanch replicas. Har replica data ki ek copy hai.',
    agree: (p) =>
      `${p.payer} ne ${rupees(p.amount)} pay kiye. Sab replicas mel khaate hain. ${p.reader} ko ${rupees(p.valueSeen)} dikhe.`,
    agreePays: (p) => `${p.payer} ka ${rupees(p.amount)} ka payment: leader sabse poochta hai.`,
    agreePaid: (p) => `${p.payer} ne ${rupees(p.amount)} pay kiye. Sab replicas mel khaate hain.`,
    agreeNoAnswer: (p) => `${p.payer} ko abhi jawab nahi mila. Payment hua ya nahi, pata nahi.`,
    agreeRefused: (p) => `${p.payer} ka payment mana ho gaya. Paise nahi kate.`,
    cut: 'Ab South Mumbai ko alag kijiye. Teenon chamakti cables ke aar-paar line kheenchiye.',
    severed: 'Network kat gaya: yeh partition hai.',
    parted: (p) =>
      `Network kat gaya: yeh partition hai. ${spellOutNumber(p.totalReplicas)} mein se ${spellOutNumber(p.majoritySize).toLowerCase()} (majority) faisla le sakte hain, baaki ${spellOutNumber(p.minoritySize).toLowerCase()} nahi.`,
    partedNobody: (p) =>
      `Network kat gaya: yeh partition hai. ${spellOutNumber(p.totalReplicas)} ki majority kisi taraf nahi, isliye koi faisla nahi le sakta.`,
    partedLeaderLost: 'Leader minority mein reh gaya. Majority naya leader chunegi.',
    ask: 'Ab South mein Asha ke phone se payment kijiye.',
    refused: (p) => `${p.place} ko majority nahi mili, isliye usne payment se mana kar diya.`,
    refusing: (p) => `${p.place} baaki replicas tak pahunchne ki koshish kar raha hai.`,
    refusedPending: (p) => `Timeout hua: ${p.place} ko time par majority nahi mili.`,
    engineersCp: '(Yeh CP mode hai: sahi jawab, warna mana.)',
    decided: (p) =>
      `${p.payer} ka ${rupees(p.amount)} ka payment ho gaya: ${p.side} mein ${p.totalReplicas} mein se ${p.replicaCount} replicas hain, yaani majority.`,
    engineersAp: '(Yeh AP mode hai: jawab zaroor.)',
    rule: 'Wahi partition, wahi taps. Agar database hamesha jawab de, toh kya hoga?',
    replay: 'Network wahi hai. Sirf mode badla hai.',
    bothAcknowledged:
      'Dono sides ne alag-alag haan keh di: yeh split brain hai, consistency ka violation.',
    repair: 'Ab cables repair kijiye.',
    repairing: 'Partition khatam hua. Replicas aapas mein hisaab mila rahe hain.',
    settled: (p) =>
      `Last write wins: ab har replica mein ${rupees(p.finalBalance)} hain. ${p.payer} ka ${rupees(p.amount)} ka payment confirm hokar bhi mit gaya.`,
    settledNothingLost: (p) =>
      `Ab har replica mein ${rupees(p.finalBalance)} hain. Jo confirm hua tha, woh sab bacha hai.`,
    end: 'Network partition mein ya toh har jawab sahi hoga (CP), ya har request ka jawab milega (AP).',
    relativesArrive: (p) =>
      `Ab ${p.size} rishtedaar balance dekhte rahenge. Wallet mein phir se ${rupees(p.balance)} honge.`,
    endNot: 'Dono saath nahi. Yahi CAP hai.',
    letters: [
      { term: 'Consistency', gloss: 'linearizable, jaise ek hi copy ho' },
      { term: 'Availability', gloss: 'har chalu replica jawab deta hai' },
      { term: 'Partition tolerance', gloss: 'system network ka katna jhel leta hai' },
    ],
  },
  bets: {
    paid: 'Payment hoga?',
    left: 'Kitna bachega?',
    yes: 'Haan',
    no: 'Nahi',
    right: (p) => `Aapne sahi kaha: ${p.correctAnswer}.`,
    wrong: (p) => `Aapne kaha: ${p.userGuess}. Nateeja: ${p.correctAnswer}.`,
  },
  stage: {
    where: (p) => `Step ${p.stepNumber}/${p.stepCount}`,
    steps: 'Steps',
    earlier: 'Pichhle steps',
    present: 'Dikhaiye',
    goOn: (p) => `Aage badhne ke liye phir se Enter, ya “${p.button}” dabaiye.`,
    youSaid: 'Aapne kaha',
    right: 'Aapne sahi kaha',
    runResult: 'Nateeja',
  },
  buttons: {
    bringBack: 'Mera pichhla run wapas laiye',
    continueLesson: 'Jaari rakhiye',
    runCode: 'Code chalaiye',
    next: 'Aage',
    skip: 'Skip',
    cutForMe: 'Mere liye kaat dijiye',
    payAmount: (p) => `Pay ${rupees(p.amount)}`,
    repairCables: 'Cables repair kijiye',
    close: 'Band kijiye',
    back: 'Wapas',
    dismiss: 'Hataiye',
    giveUp: 'Cancel',
  },
  doors: {
    present: 'Projector par dikhaiye',
    learn: 'Step by step seekhiye',
    free: '15 rishtedaaron ke saath khud aazmaiye',
    cap: 'Lekh padhiye',
  },
};
