import { count, duration, exactMoment, rupees, plural } from '../../format.ts';
import { seconds } from '../../grammar/hi-latn.ts';
import type { AnswerMessages } from './en.ts';

const second = (micros: number): string => `${(micros / 1_000_000).toFixed(1)}\u00a0second`;

export const hiLatn: AnswerMessages = {
  phone: {
    whose: 'Kiska phone',
    of: (p) => `${p.name} ka phone, ${p.place}`,
    notAsked: 'poocha nahi',
    fromStart: 'shuru se',
    now: 'abhi-abhi',
    ago: (p) => `${seconds(p.age)} pehle ka`,
    fromStartShort: 'shuru se',
    agoShort: (p) => `${seconds(p.age, 'sec')} pehle`,
    payLabel: (p) => `${p.name}: Pay ${rupees(p.amount)}`,
    check: 'Check',
    checkLabel: (p) => `${p.name}: balance check kijiye`,
    amount: 'Kitna pay karna hai',
    outOfDate: (p) => `${seconds(p.behind, 'sec')} se stale`,
    broken: 'Ek session guarantee tooti',
    behindBalance: (p) =>
      `${p.name} ko ${rupees(p.balance)} bataya gaya. Iske peeche ke operations dikhaiye.`,
  },
  outcome: {
    paying: (p) => `Pay ${rupees(p.amount)} …`,
    checking: 'Checking …',
    sent: 'jawab ka intezaar',
    paid: 'Paid',
    left: (p) => `${rupees(p.remaining)} bache`,
    added: (p) => `joda: ${p.item}`,
    removed: (p) => `hataya: ${p.item}`,
    checked: 'Checked',
    sees: (p) => rupees(p.valueSeen),
    failed: 'Failed',
    failedPay: 'paise nahi kate',
    'partition-limit': 'partition limit aa gayi',
    'share-limit': 'is replica ke hisse se upar',
    'size-limit': 'size limit aa gayi',
    failedCheck: 'kuch dikha nahi',
    refusedBy: (p) => `${p.place} ne mana kiya`,
    declined: 'Declined',
    onlyLeft: (p) => `sirf ${rupees(p.remaining)} bache hain`,
    undone: 'Palat gaya',
    wasConfirmed: 'pehle confirm hua tha',
    pending: 'Pending',
    pendingPay: 'hua ya nahi, pata nahi',
    pendingCheck: 'jawab nahi aaya',
    absent: 'kuch save nahi hai',
  },
  verdict: {
    label: 'Faisla',
    fits: 'Linearizable: sabke jawab mel khaate hain.',
    nothingYet: 'Abhi koi jawab nahi.',
    nobodyAnswered: 'Kisi ko jawab nahi mila.',
    notKnown: 'Abhi pata nahi.',
    notKnownWhy: (p) => `${plural(p.pending, 'payment')} abhi pending`,
    checked: (p) => `${count(p.answers)} jawab jaanche`,
    contradicts: 'Violation: yeh jawab mel nahi khaate.',
    paidFrom: (p) => `Kul ${rupees(p.available)}, kharch hue ${rupees(p.sold)}.`,
    paidFromWhy: (p) =>
      `${p.n === 2 ? 'Dono' : `Saare ${p.n}`} payments usi ${rupees(p.startBalance)} se shuru hue, aur ${p.n === 2 ? 'dono' : 'sab'} ko haan mili. Inko kisi bhi order mein rakhiye, hisaab nahi baithta.`,
    several: (p) => `${p.n} payments usi ${rupees(p.startBalance)} se shuru hue; sabko haan mili.`,
    double: (p) =>
      `${p.a} aur ${p.b} dono ne usi ${rupees(p.startBalance)} se pay kiya; dono ko haan mili.`,
    doubleSame: (p) =>
      `${p.a} ne usi ${rupees(p.startBalance)} se do baar pay kiya; dono baar haan mili.`,
    stale: (p) =>
      `${p.b} ko ${rupees(p.valueShown)} dikhe, jabki ${duration(p.after)} pehle ${p.a} ke payment se balance ${rupees(p.valueWritten)} ho chuka tha.`,
    backwards: (p) =>
      `${p.b} ko ${rupees(p.valueSeen)} dikhe, baad mein purane ${rupees(p.laterValue)}.`,
    backwardsTwo: (p) =>
      `${p.a} ko ${rupees(p.valueSeen)} dikhe, uske baad ${p.b} ko purane ${rupees(p.laterValue)}.`,
    own: (p) => `${p.a} ne pay kiya, phir balance dekha: payment gayab.`,
    lost: (p) =>
      `${p.a} ka ${rupees(p.amount)} ka payment confirm hua tha; ${p.repaired ? 'repair ke baad' : 'ab'} woh kisi replica ke paas nahi.`,
    thinAir: (p) =>
      `${p.b} ko ${rupees(p.valueShown)} dikhe, jabki itna balance kabhi tha hi nahi.`,
    order: (p) => `${p.b} ko jo bataya gaya, woh kisi order mein nahi baithta.`,
    noOrder: 'Inko kisi bhi order mein rakhiye, hisaab nahi baithta.',
    nowAgree: (p) => `${second(p.since)} par sab replicas phir ek jaise ho gaye.`,
    nowAgreeShort: 'Abhi sab replicas ek jaise hain.',
    nowDiffer: 'Abhi replicas alag-alag hain.',
    thisRun: (p) =>
      `Ab tak ${plural(p.violationCount, 'violation')}, ${p.violationCount === 1 ? '' : 'pehla '}${second(p.first)} par.`,
    seeWhy: 'Kyun?',
    steps: {
      paid: (p) => `${p.name} ne ${rupees(p.amount)} diye`,
      saw: (p) => `${p.name} ko ${rupees(p.valueSeen)} dikhe`,
      declined: (p) => `${p.name} ke paas sirf ${rupees(p.remaining)}`,
    },
    story: 'Order, jismein har jawab sahi baithta hai',
  },
  meters: {
    answered: 'Availability',
    sinceStart: 'shuru se',
    ratio: (p) => `${count(p.answered)}/${count(p.total)}`,
  },
  operations: {
    earlier: (p) => `Pehle ke ${count(p.total)} mein se ${count(p.n)} aur dikhaiye`,
    who: 'Kaun',
    asked: 'Kya poocha',
    got: 'Kya jawab mila',
    when: 'Kab',
    pay: (p) => `pay ${rupees(p.amount)}`,
    add: (p) => `${rupees(p.amount)} deposit`,
    write: (p) => `${rupees(p.amount)} write`,
    check: 'check',
    at: (p) => `${exactMoment(p.from)} par, ${duration(p.to - p.from)} lage`,
    open: (p) => `${exactMoment(p.from)} par, jawab baaki`,
    saw: (p) => `${rupees(p.valueSeen)} se shuru`,
    customer: (p) => `Customer ${p.n}`,
  },
};
