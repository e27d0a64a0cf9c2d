import type { Messages } from '../../en.ts';
import { count, duration, plural } from '../../format.ts';
import { valueNounsFor } from '../hi.ts';
import { scoreText } from '../record.ts';
import type { ValueSubject, ValueKind } from '../record.ts';
import { kindAndTermsOf } from '../terms.ts';
import { createValueShortener } from './brief.ts';
import type { DeepPartialMessages } from './partly.ts';

interface ValueKindLabels {
  readonly mapLabel: (n: number) => string;
  readonly buttonLabel: (n: number) => string;
  readonly amountPrompt: string;
  /** The clause that completes the Hindi prompt "एक केबल काटिए, या" ("Cut a cable, or") by suggesting another action. */
  readonly hintClause: string;
}

const announce = (mapLabel: ValueKindLabels['mapLabel']): ValueKindLabels => ({
  mapLabel,
  buttonLabel: (n) => `${mapLabel(n)} अनाउंस`,
  amountPrompt: 'क्या अनाउंस करना है',
  hintClause: 'किसी के लिए बोर्ड देखिए',
});

const BRIEF: Readonly<Record<ValueKind, ValueKindLabels>> = {
  rupees: announce(count),
  minutes: announce((n) => `${count(n)}\u00a0मिनट`),
  score: announce(scoreText),
  platform: announce((n) => (n === 0 ? '—' : `PF\u00a0${count(n)}`)),
  board: announce(count),
  likes: {
    mapLabel: (n) => `♥\u00a0${count(n)}`,
    buttonLabel: (n) => (n === 1 ? 'लाइक' : `${count(n)} लाइक`),
    amountPrompt: 'कितने लाइक',
    hintClause: 'किसी की तरफ़ से लाइक कीजिए',
  },
  seats: {
    mapLabel: (n) => plural(n, 'सीट', 'सीटें'),
    buttonLabel: (n) => `${count(n)} बुक`,
    amountPrompt: 'कितनी',
    hintClause: 'किसी की बुकिंग कीजिए',
  },
  pieces: {
    mapLabel: (n) => `${count(n)} पीस`,
    buttonLabel: (n) => `${count(n)} ख़रीदें`,
    amountPrompt: 'कितने पीस',
    hintClause: 'किसी के फ़ोन से ऑर्डर कीजिए',
  },
  count: {
    mapLabel: count,
    buttonLabel: (n) => `${count(n)} जोड़िए`,
    amountPrompt: 'कितना',
    hintClause: 'किसी से एक जुड़वाइए',
  },
  list: {
    mapLabel: (n) => (n === 0 ? 'ख़ाली' : valueNounsFor('list').formatAmount(n)),
    buttonLabel: () => 'बदलिए',
    amountPrompt: 'क्या',
    hintClause: 'लिस्ट में बदलाव कीजिए',
  },
  text: {
    mapLabel: (n) => (n === 0 ? 'ख़ाली' : valueNounsFor('text').formatAmount(n)),
    buttonLabel: () => 'लिखिए',
    amountPrompt: 'क्या',
    hintClause: 'पेज पर लिखिए',
  },
};

/**
 * Returns the messages that replace the usual ones when the displayed key holds this kind of value.
 */
export function forValueKind(subject: ValueSubject): DeepPartialMessages<Messages> {
  const [name, terms] = kindAndTermsOf(subject);
  const valueNouns = valueNounsFor(subject);
  const adds = name === 'likes' || name === 'count';
  const { formatAmount, changeSingular } = valueNouns;
  const {
    mapLabel,
    buttonLabel,
    amountPrompt,
    hintClause,
    read = 'देखिए',
  } = { ...BRIEF[name], ...terms };
  // Buttons abbreviate minutes and platform numbers, so their accessible names must do the same.
  const asShown = name === 'minutes' || name === 'platform' ? mapLabel : formatAmount;
  return {
    map: {
      brief: createValueShortener('अलग'),
      request: (p) => buttonLabel(p.amount),
      check: 'अभी क्या है?',
      answer: (p) => mapLabel(p.amount),
    },
    free: {
      act: `एक केबल काटिए, या ${hintClause}।`,
    },
    buttons: { payAmount: (p) => buttonLabel(p.amount) },
    phone: {
      payLabel: (p) => `${p.clientName}: ${buttonLabel(p.amount)}`,
      check: read,
      checkLabel: (p) => `${p.clientName}: ${read}`,
      amount: amountPrompt,
      behindBalance: (p) =>
        `${p.clientName} को ${asShown(p.balance)} बताया गया। इसके पीछे के ऑपरेशन दिखाइए।`,
    },
    outcome: {
      paying: (p) => `${buttonLabel(p.amount)} …`,
      checking: 'पूछा …',
      paid: 'हो गया',
      left: (p) => `अब ${formatAmount(p.balanceLeft)}`,
      checked: 'देखा',
      sees: (p) => (name === 'platform' && p.valueSeen === 0 ? 'अभी नहीं' : mapLabel(p.valueSeen)),
      declined: 'इतने नहीं बचे',
      failedPay: 'कुछ नहीं बदला',
      onlyLeft: (p) =>
        p.requestedAmount <= p.balanceLeft
          ? 'यहाँ इतनी सीटें नहीं'
          : `सिर्फ़ ${formatAmount(p.balanceLeft)}`,
    },
    verdict: {
      notKnownWhy: (p) => `${count(p.pendingCount)} ${changeSingular} अभी पेंडिंग`,
      paidFrom: (p) =>
        adds
          ? `${name === 'likes' ? `${count(p.sold)} लोगों ने लाइक किया` : `${count(p.sold)} जोड़े गए`}, गिनती 1 ही बढ़ी।`
          : `${formatAmount(p.sold)} बिकीं, जबकि सिर्फ़ ${count(p.available)} थीं।`,
      paidFromWhy: (p) =>
        `${p.paymentCount === 2 ? 'दोनों' : `सारे ${p.paymentCount}`} ${changeSingular} एक ही वैल्यू से शुरू हुए (${formatAmount(p.startBalance)}), और ${p.paymentCount === 2 ? 'दोनों' : 'सब'} को हाँ मिली। इन्हें किसी भी क्रम में रखिए, हिसाब नहीं बैठता।`,
      several: (p) =>
        `${p.paymentCount} ${changeSingular} एक ही वैल्यू से शुरू हुए (${formatAmount(p.startBalance)}); सबको हाँ मिली।`,
      double: (p) =>
        `${p.firstClient} और ${p.secondClient}, दोनों एक ही वैल्यू से आगे बढ़े (${formatAmount(p.startBalance)}); दोनों को हाँ मिली।`,
      doubleSame: (p) =>
        `${p.writerName} को एक ही वैल्यू से (${formatAmount(p.startBalance)}) दो बार हाँ मिली।`,
      stale: (p) =>
        `${p.readerName} को बताया गया: ${formatAmount(p.valueShown)}। ${duration(p.timeSinceWrite)} पहले ${p.writerName} ने उसे ${formatAmount(p.valueWritten)} कर दिया था।`,
      lacks: (p) =>
        `${p.readerName} को ${formatAmount(p.valueShown)} बताया गया, जबकि सही ${formatAmount(p.shouldBe)} है। छूटे हुए बदलावों में एक ${p.writerName} का भी है।`,
      backwards: (p) =>
        `${p.readerName} को बताया गया: ${formatAmount(p.valueSeen)}, बाद में पुराना: ${formatAmount(p.laterValue)}।`,
      backwardsTwo: (p) =>
        `${p.firstClient} को ${formatAmount(p.valueSeen)} बताया गया, उसके बाद ${p.secondClient} को पुराना: ${formatAmount(p.laterValue)}।`,
      own: (p) => `${p.writerName} ने write किया, फिर read: अपना ही write नहीं दिखा।`,
      lost: (p) =>
        `${p.writerName} का ${valueNouns.changeName('write', p.amount)} कन्फ़र्म हुआ था; अब वह किसी replica पर नहीं है।`,
      wrongAmount: (p) =>
        `${p.readerName} को ${formatAmount(p.valueShown)} बताया गया, जबकि सही ${formatAmount(p.balance)} है।`,
      wrongDecline: (p) =>
        `${formatAmount(p.balance)} होते हुए भी ${p.readerName} को मना कर दिया गया।`,
      overdraft: (p) => `${p.readerName} ने बचे हुए ${formatAmount(p.balance)} से ज़्यादा ले लिया।`,
      thinAir: (p) =>
        `${p.readerName} को ${formatAmount(p.valueShown)} बताया गया, जो किसी ने कभी लिखा ही नहीं।`,
      steps: {
        paid: (p) => `${p.clientName}: ${buttonLabel(p.amount)}`,
        saw: (p) => `${p.clientName} को बताया गया: ${formatAmount(p.valueSeen)}`,
        declined: (p) => `${p.clientName} के लिए सिर्फ़ ${formatAmount(p.balanceLeft)}`,
      },
    },
    operations: {
      pay: (p) => valueNouns.changeName('pay', p.amount),
      add: (p) => valueNouns.changeName('add', p.amount),
      write: (p) => valueNouns.changeName('write', p.amount),
      check: 'read',
      saw: (p) => `${formatAmount(p.valueSeen)} से शुरू`,
    },
    notices: { busy: 'एक बार में एक काम: यह फ़ोन अभी जवाब का इंतज़ार कर रहा है।' },
    undone: {
      check: (p) => `${p.clientName} का read`,
      amount: (p) => `${p.clientName} का ${valueNouns.changeName('write', p.amount)}`,
    },
  };
}

/**
 * Text overrides for AP mode with bounded staleness. In that configuration a replica may refuse
 * reads, so the mode's usual name, "Always answer", would be false.
 */
export const boundedStalenessOverrides: DeepPartialMessages<Messages> = {
  rules: { ap: { plainName: 'Bounded staleness' } },
};
