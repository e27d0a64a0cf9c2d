import { count, formatSimTime, rupees } from '../format.ts';
import type { ControlMessages } from './en.ts';

export const hiLatn: ControlMessages = {
  views: 'Replicas aur phones par kya dikhe',
  sliders: {
    lead: 'Kuch badaliye, run phir se chalega.',
    compare: 'Aamne-saamne compare kijiye',
  },
  readings: { label: 'Nateeje', must: 'invariant toota', goal: 'keemat', soFar: 'ab tak' },
  cases: {
    title: 'Cases',
    reconciliation: 'Reconciliation',
    moneyCreated: 'Bina kate jama rupaye',
    reading: 'Reading',
    nothing: 'Is run ki apni koi reading nahi hai.',
    none: 'Abhi tak koi case nahi.',
    notItemised: 'Yeh reading ek total hai: iske alag-alag cases nahi hain.',
    headers: { what: 'Kaun, kahan, kab', amount: 'Amount' },
    kinds: {
      overdraft: 'Minus mein: wallet ka udhaar',
      lost: 'Lost write: “Paid” dikha, paise nahi kate',
      declined: 'Baad mein decline: paane wale ka nuksaan',
      unposted: 'Abhi darj nahi',
      unacknowledged: 'Darj hai, par user ko pata nahi',
      late: 'Der se pahuncha: kuch baaki nahi',
      unanswered: 'Mana ya timeout',
    },
    read: 'read',
    write: 'write',
    outcomes: { ok: 'ok', declined: 'decline hua', failed: 'mana hua', unknown: 'timeout hua' },
    before: (p) => `Wallet mein ${rupees(p.balanceBefore)} tha.`,
    postedAt: (p) => `${formatSimTime(p.batchTime)} wale batch mein pahuncha.`,
    seek: 'Is pal par jaiye',
    show: (p) => `${p.key} ko map par dekhiye`,
    more: (p) =>
      p.moreCount === p.hiddenCount
        ? `${count(p.moreCount)} aur dekhiye`
        : `Baaki ${count(p.hiddenCount)} mein se ${count(p.moreCount)} dekhiye`,
    fewer: 'Kam dekhiye',
    unlisted: (p) => `${count(p.moreCount)} aur, jo list mein nahi hain`,
    sum: 'Total',
    rate: 'Har ek ka maana hua kharch, ₹ mein',
    related: 'Isse judi readings',
  },
};
