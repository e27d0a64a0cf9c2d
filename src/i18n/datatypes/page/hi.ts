import { isApart } from '../../grammar/hi.ts';
import type { Messages } from '../../en.ts';
import { count, duration, plural } from '../../format.ts';
import { valueNouns } from '../hi.ts';
import type { ValueKind } from '../record.ts';
import { briefly } from './brief.ts';
import type { Partly } from './partly.ts';
import type { Terms } from './terms.ts';

interface Brief {
  readonly sign: (n: number) => string;
  readonly button: (n: number) => string;
  readonly which: string;
  /** The clause that completes the Hindi prompt "एक केबल काटिए, या" ("Cut a cable, or") by suggesting another action. */
  readonly let: string;
}

const announce = (sign: Brief['sign']): Brief => ({
  sign,
  button: (n) => `${sign(n)} अनाउंस`,
  which: 'क्या अनाउंस करना है',
  let: 'किसी के लिए बोर्ड देखिए',
});

const BRIEF: Readonly<Record<ValueKind, Brief>> = {
  rupees: announce(count),
  minutes: announce((n) => `${count(n)}\u00a0मिनट`),
  platform: announce((n) => (n === 0 ? '—' : `PF\u00a0${count(n)}`)),
  board: announce(count),
  likes: {
    sign: (n) => `♥\u00a0${count(n)}`,
    button: (n) => (n === 1 ? 'लाइक' : `${count(n)} लाइक`),
    which: 'कितने लाइक',
    let: 'किसी की तरफ़ से लाइक कीजिए',
  },
  seats: {
    sign: (n) => plural(n, 'सीट', 'सीटें'),
    button: (n) => `${count(n)} बुक`,
    which: 'कितनी सीटें',
    let: 'किसी की सीट बुक कीजिए',
  },
  pieces: {
    sign: (n) => `${count(n)} पीस`,
    button: (n) => `${count(n)} ख़रीदें`,
    which: 'कितने पीस',
    let: 'किसी के फ़ोन से ऑर्डर कीजिए',
  },
  count: {
    sign: count,
    button: (n) => `${count(n)} जोड़िए`,
    which: 'कितना',
    let: 'किसी से एक जुड़वाइए',
  },
  list: {
    sign: (n) => (n === 0 ? 'ख़ाली' : valueNouns.list.sum(n)),
    button: () => 'बदलिए',
    which: 'क्या',
    let: 'लिस्ट में बदलाव कीजिए',
  },
  text: {
    sign: (n) => (n === 0 ? 'ख़ाली' : valueNouns.text.sum(n)),
    button: () => 'लिखिए',
    which: 'क्या',
    let: 'पेज पर लिखिए',
  },
};

export function about(name: ValueKind, terms: Terms = {}): Partly<Messages> {
  const isBare = name === 'board' || name === 'count';
  const it = { ...valueNouns[name], ...terms, ...(isBare && terms.sign && { sum: terms.sign }) };
  const adds = name === 'likes' || name === 'count';
  const { sum, one } = it;
  const { sign, button, which, let: lets, read = 'देखिए' } = { ...BRIEF[name], ...terms };
  // Buttons abbreviate minutes and platform numbers, so their accessible names must do the same.
  const asShown = name === 'minutes' || name === 'platform' ? sign : sum;
  return {
    map: {
      brief: briefly('अलग'),
      request: (p) => button(p.amount),
      check: 'अभी क्या है?',
      answer: (p) => sign(p.amount),
    },
    free: {
      act: `एक केबल काटिए, या ${lets}।`,
      tunableChecks: `Write quorum किसी तरफ़ नहीं, इसलिए हर ${one} मना। Read फिर भी चलते हैं।`,
    },
    buttons: { payAmount: (p) => button(p.amount) },
    phone: {
      payLabel: (p) => `${p.name}: ${button(p.amount)}`,
      check: read,
      checkLabel: (p) => `${p.name}: ${read}`,
      amount: which,
      behindBalance: (p) => `${p.name} को ${asShown(p.balance)} बताया गया। इसके पीछे के ऑपरेशन दिखाइए।`,
    },
    outcome: {
      paying: (p) => `${button(p.amount)} …`,
      checking: 'पूछा …',
      paid: 'हो गया',
      left: (p) => `अब ${sum(p.left)}`,
      checked: 'देखा',
      sees: (p) => (name === 'platform' && p.sees === 0 ? 'अभी नहीं' : sign(p.sees)),
      failedPay: 'कुछ नहीं बदला',
      onlyLeft: (p) => (p.asked <= p.left ? 'यहाँ इतनी सीटें नहीं' : `सिर्फ़ ${sum(p.left)}`),
    },
    verdict: {
      notKnownWhy: (p) => `${count(p.pending)} ${one} अभी पेंडिंग`,
      paidFrom: (p) =>
        adds
          ? `${name === 'likes' ? `${count(p.paid)} लोगों ने लाइक किया` : `${count(p.paid)} जोड़े गए`}, गिनती 1 ही बढ़ी।`
          : `${sum(p.paid)} बिकीं, जबकि सिर्फ़ ${count(p.had)} थीं।`,
      paidFromWhy: (p) =>
        `${p.n === 2 ? 'दोनों' : `सारे ${p.n}`} ${one} एक ही वैल्यू से शुरू हुए (${sum(p.had)}), और ${p.n === 2 ? 'दोनों' : 'सब'} को हाँ मिली। इन्हें किसी भी क्रम में रखिए, हिसाब नहीं बैठता।`,
      several: (p) => `${p.n} ${one} एक ही वैल्यू से शुरू हुए (${sum(p.had)}); सबको हाँ मिली।`,
      double: (p) => `${p.a} और ${p.b}, दोनों एक ही वैल्यू से आगे बढ़े (${sum(p.had)}); दोनों को हाँ मिली।`,
      doubleSame: (p) => `${p.a} को एक ही वैल्यू से (${sum(p.had)}) दो बार हाँ मिली।`,
      stale: (p) =>
        `${p.b} को बताया गया: ${sum(p.shown)}। ${duration(p.after)} पहले ${p.a} ने उसे ${sum(p.made)} कर दिया था।`,
      backwards: (p) => `${p.b} को बताया गया: ${sum(p.saw)}, बाद में पुराना: ${sum(p.later)}।`,
      backwardsTwo: (p) =>
        `${p.a} को ${sum(p.saw)} बताया गया, उसके बाद ${p.b} को पुराना: ${sum(p.later)}।`,
      own: (p) => `${p.a} ने write किया, फिर read: अपना ही write नहीं दिखा।`,
      lost: (p) =>
        `${p.a} का ${it.deed('write', p.amount)} कन्फ़र्म हुआ था; ${p.repaired ? 'रिपेयर के बाद' : 'अब'} वह किसी replica पर नहीं है।`,
      thinAir: (p) => `${p.b} को ${sum(p.shown)} बताया गया, जो किसी ने कभी लिखा ही नहीं।`,
      steps: {
        paid: (p) => `${p.name}: ${button(p.amount)}`,
        saw: (p) => `${p.name} को बताया गया: ${sum(p.sees)}`,
        declined: (p) => `${p.name} के लिए सिर्फ़ ${sum(p.left)}`,
      },
    },
    operations: {
      pay: (p) => it.deed('pay', p.amount),
      add: (p) => it.deed('add', p.amount),
      write: (p) => it.deed('write', p.amount),
      check: 'read',
      saw: (p) => `${sum(p.saw)} से शुरू`,
    },
    notices: { busy: 'एक बार में एक काम: यह फ़ोन अभी जवाब का इंतज़ार कर रहा है।' },
    undone: {
      check: (p) => `${p.who} का read`,
      amount: (p) => `${p.who} का ${it.deed('write', p.amount)}`,
    },
  };
}

/** Text overrides for AP with bounded staleness, which may refuse and so cannot be named "Always answer". */
export const darkening: Partly<Messages> = {
  rules: { ap: { name: 'Bounded staleness' } },
  free: {
    apAll: (p) => `${isApart(p.cut)} अगर replica ज़्यादा stale न हो, तो जवाब देता है।`,
    apParts: (p) =>
      `Network partition: ${p.parts} हिस्से। अगर replica ज़्यादा stale न हो, तो जवाब देता है।`,
  },
};
