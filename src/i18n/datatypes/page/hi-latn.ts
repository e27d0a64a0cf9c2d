import type { Messages } from '../../en.ts';
import { isApart } from '../../grammar/hi-latn.ts';
import { count, duration, plural } from '../../format.ts';
import { valueNouns } from '../hi-latn.ts';
import type { ValueKind } from '../record.ts';
import { briefly } from './brief.ts';
import type { Partly } from './partly.ts';
import type { Terms } from './terms.ts';

interface Brief {
  readonly sign: (n: number) => string;
  readonly button: (n: number) => string;
  readonly which: string;
  /** The clause that completes the hint "Ek cable kaatiye, ya" ("Cut a cable, or"). */
  readonly let: string;
}

const announce = (sign: Brief['sign']): Brief => ({
  sign,
  button: (n) => `Announce ${sign(n)}`,
  which: 'Kya announce karna hai',
  let: 'kisi ke liye board dekhiye',
});

const BRIEF: Readonly<Record<ValueKind, Brief>> = {
  rupees: announce(count),
  minutes: announce((n) => `${count(n)}\u00a0min`),
  platform: announce((n) => (n === 0 ? '—' : `PF\u00a0${count(n)}`)),
  board: announce(count),
  likes: {
    sign: (n) => `♥\u00a0${count(n)}`,
    button: (n) => (n === 1 ? 'Like' : `${count(n)} likes`),
    which: 'Kitne likes',
    let: 'kisi ki taraf se like kijiye',
  },
  seats: {
    sign: (n) => plural(n, 'seat'),
    button: (n) => `Book ${count(n)}`,
    which: 'Kitni seats',
    let: 'kisi ki seat book kijiye',
  },
  pieces: {
    sign: (n) => plural(n, 'piece'),
    button: (n) => `Buy ${count(n)}`,
    which: 'Kitne pieces',
    let: 'kisi ke phone se order kijiye',
  },
  count: {
    sign: count,
    button: (n) => `Add ${count(n)}`,
    which: 'Kitna',
    let: 'kisi se ek judwaiye',
  },
  list: {
    sign: (n) => (n === 0 ? 'khaali' : valueNouns.list.sum(n)),
    button: () => 'Badaliye',
    which: 'Kya',
    let: 'list mein badlaav kijiye',
  },
  text: {
    sign: (n) => (n === 0 ? 'khaali' : valueNouns.text.sum(n)),
    button: () => 'Likhiye',
    which: 'Kya',
    let: 'page par likhiye',
  },
};

export function about(name: ValueKind, terms: Terms = {}): Partly<Messages> {
  const isBare = name === 'board' || name === 'count';
  const it = { ...valueNouns[name], ...terms, ...(isBare && terms.sign && { sum: terms.sign }) };
  const adds = name === 'likes' || name === 'count';
  const { sum, one, many } = it;
  const { sign, button, which, let: lets, read = 'Dekhiye' } = { ...BRIEF[name], ...terms };
  // The button shows minutes and platforms abbreviated, so its accessible name must abbreviate them too.
  const asShown = name === 'minutes' || name === 'platform' ? sign : sum;
  return {
    map: {
      brief: briefly('alag'),
      request: (p) => button(p.amount).toLowerCase(),
      check: 'abhi kya hai?',
      answer: (p) => sign(p.amount),
    },
    free: {
      act: `Ek cable kaatiye, ya ${lets}.`,
      tunableChecks: `Write quorum kisi taraf nahi, isliye har ${one} mana. Reads phir bhi chalte hain.`,
    },
    buttons: { payAmount: (p) => button(p.amount) },
    phone: {
      payLabel: (p) => `${p.name}: ${button(p.amount)}`,
      check: read,
      checkLabel: (p) => `${p.name}: ${read}`,
      amount: which,
      behindBalance: (p) =>
        `${p.name} ko ${asShown(p.balance)} bataya gaya. Iske peeche ke operations dikhaiye.`,
    },
    outcome: {
      paying: (p) => `${button(p.amount)} …`,
      checking: 'Poocha …',
      paid: 'Ho gaya',
      left: (p) => `ab ${sum(p.left)}`,
      checked: 'Dekha',
      sees: (p) => (name === 'platform' && p.sees === 0 ? 'abhi nahi' : sign(p.sees)),
      failedPay: 'kuch nahi badla',
      onlyLeft: (p) => (p.asked <= p.left ? 'yahan itni seats nahi' : `sirf ${sum(p.left)}`),
    },
    verdict: {
      notKnownWhy: (p) => `${plural(p.pending, one, many)} abhi pending`,
      paidFrom: (p) =>
        adds
          ? `${name === 'likes' ? `${count(p.paid)} logon ne like kiya` : `${count(p.paid)} jode gaye`}, count 1 hi badha.`
          : `${sum(p.paid)} biki, jabki sirf ${count(p.had)} thi.`,
      paidFromWhy: (p) =>
        `${p.n === 2 ? 'Dono' : `Saare ${p.n}`} ${many} ek hi value se shuru hue (${sum(p.had)}), aur ${p.n === 2 ? 'dono' : 'sab'} ko haan mili. Inko kisi bhi order mein rakhiye, hisaab nahi baithta.`,
      several: (p) => `${p.n} ${many} ek hi value se shuru hue (${sum(p.had)}); sabko haan mili.`,
      double: (p) =>
        `${p.a} aur ${p.b}, dono ek hi value se aage badhe (${sum(p.had)}); dono ko haan mili.`,
      doubleSame: (p) => `${p.a} ko ek hi value se (${sum(p.had)}) do baar haan mili.`,
      stale: (p) =>
        `${p.b} ko bataya gaya: ${sum(p.shown)}. ${duration(p.after)} pehle ${p.a} ne usko ${sum(p.made)} kar diya tha.`,
      backwards: (p) => `${p.b} ko bataya gaya: ${sum(p.saw)}, baad mein purana: ${sum(p.later)}.`,
      backwardsTwo: (p) =>
        `${p.a} ko ${sum(p.saw)} bataya gaya, uske baad ${p.b} ko purana: ${sum(p.later)}.`,
      own: (p) => `${p.a} ne write kiya, phir read: apna hi write nahi dikha.`,
      lost: (p) =>
        `${p.a} ka ${it.deed('write', p.amount)} confirm hua tha; ${p.repaired ? 'repair ke baad' : 'ab'} woh kisi replica par nahi hai.`,
      thinAir: (p) => `${p.b} ko ${sum(p.shown)} bataya gaya, jo kisi ne kabhi likha hi nahi.`,
      steps: {
        paid: (p) => `${p.name}: ${button(p.amount)}`,
        saw: (p) => `${p.name} ko bataya gaya: ${sum(p.sees)}`,
        declined: (p) => `${p.name} ke liye sirf ${sum(p.left)}`,
      },
    },
    operations: {
      pay: (p) => it.deed('pay', p.amount),
      add: (p) => it.deed('add', p.amount),
      write: (p) => it.deed('write', p.amount),
      check: 'read',
      saw: (p) => `${sum(p.saw)} se shuru`,
    },
    notices: { busy: 'Ek baar mein ek kaam: yeh phone abhi jawab ka intezaar kar raha hai.' },
    undone: {
      check: (p) => `${p.who} ka read`,
      amount: (p) => `${p.who} ka ${it.deed('write', p.amount)}`,
    },
  };
}

/** Text overrides for AP with bounded staleness, where the usual name "Always answer" would be false. */
export const darkening: Partly<Messages> = {
  rules: { ap: { name: 'Bounded staleness' } },
  free: {
    apAll: (p) => `${isApart(p.cut)} Agar replica zyada stale na ho, toh jawab deta hai.`,
    apParts: (p) =>
      `Network partition: ${p.parts} hisse. Agar replica zyada stale na ho, toh jawab deta hai.`,
  },
};
