import type { Messages } from '../../en.ts';
import { count, duration, plural } from '../../format.ts';
import { valueNounsFor } from '../hi-latn.ts';
import { scoreText } from '../record.ts';
import type { ValueSubject, ValueKind } from '../record.ts';
import { kindAndTermsOf } from '../terms.ts';
import { createValueShortener } from './brief.ts';
import type { DeepPartialMessages } from './partly.ts';

interface ValueKindLabels {
  readonly mapLabel: (n: number) => string;
  readonly buttonLabel: (n: number) => string;
  readonly amountPrompt: string;
  /** The clause that completes the hint "Ek cable kaatiye, ya" ("Cut a cable, or"). */
  readonly hintClause: string;
}

const announce = (mapLabel: ValueKindLabels['mapLabel']): ValueKindLabels => ({
  mapLabel,
  buttonLabel: (n) => `Announce ${mapLabel(n)}`,
  amountPrompt: 'Kya announce karna hai',
  hintClause: 'kisi ke liye board dekhiye',
});

const BRIEF: Readonly<Record<ValueKind, ValueKindLabels>> = {
  rupees: announce(count),
  minutes: announce((n) => `${count(n)}\u00a0min`),
  score: announce(scoreText),
  platform: announce((n) => (n === 0 ? '—' : `PF\u00a0${count(n)}`)),
  board: announce(count),
  likes: {
    mapLabel: (n) => `♥\u00a0${count(n)}`,
    buttonLabel: (n) => (n === 1 ? 'Like' : `${count(n)} likes`),
    amountPrompt: 'Kitne likes',
    hintClause: 'kisi ki taraf se like kijiye',
  },
  seats: {
    mapLabel: (n) => plural(n, 'seat'),
    buttonLabel: (n) => `Book ${count(n)}`,
    amountPrompt: 'Kitni',
    hintClause: 'kisi ki booking kijiye',
  },
  pieces: {
    mapLabel: (n) => plural(n, 'piece'),
    buttonLabel: (n) => `Buy ${count(n)}`,
    amountPrompt: 'Kitne pieces',
    hintClause: 'kisi ke phone se order kijiye',
  },
  count: {
    mapLabel: count,
    buttonLabel: (n) => `Add ${count(n)}`,
    amountPrompt: 'Kitna',
    hintClause: 'kisi se ek judwaiye',
  },
  list: {
    mapLabel: (n) => (n === 0 ? 'khaali' : valueNounsFor('list').formatAmount(n)),
    buttonLabel: () => 'Badaliye',
    amountPrompt: 'Kya',
    hintClause: 'list mein badlaav kijiye',
  },
  text: {
    mapLabel: (n) => (n === 0 ? 'khaali' : valueNounsFor('text').formatAmount(n)),
    buttonLabel: () => 'Likhiye',
    amountPrompt: 'Kya',
    hintClause: 'page par likhiye',
  },
};

/**
 * Returns the messages that replace the usual ones when the displayed key holds this kind of value.
 */
export function forValueKind(subject: ValueSubject): DeepPartialMessages<Messages> {
  const [name, terms] = kindAndTermsOf(subject);
  const valueNouns = valueNounsFor(subject);
  const adds = name === 'likes' || name === 'count';
  const { formatAmount, changeSingular, changePlural } = valueNouns;
  const {
    mapLabel,
    buttonLabel,
    amountPrompt,
    hintClause,
    read = 'Dekhiye',
  } = { ...BRIEF[name], ...terms };
  // The button shows minutes and platforms abbreviated, so its accessible name must abbreviate them too.
  const asShown = name === 'minutes' || name === 'platform' ? mapLabel : formatAmount;
  return {
    map: {
      brief: createValueShortener('alag'),
      request: (p) => buttonLabel(p.amount).toLowerCase(),
      check: 'abhi kya hai?',
      answer: (p) => mapLabel(p.amount),
    },
    free: {
      act: `Ek cable kaatiye, ya ${hintClause}.`,
    },
    buttons: { payAmount: (p) => buttonLabel(p.amount) },
    phone: {
      payLabel: (p) => `${p.clientName}: ${buttonLabel(p.amount)}`,
      check: read,
      checkLabel: (p) => `${p.clientName}: ${read}`,
      amount: amountPrompt,
      behindBalance: (p) =>
        `${p.clientName} ko ${asShown(p.balance)} bataya gaya. Iske peeche ke operations dikhaiye.`,
    },
    outcome: {
      paying: (p) => `${buttonLabel(p.amount)} …`,
      checking: 'Poocha …',
      paid: 'Ho gaya',
      left: (p) => `ab ${formatAmount(p.balanceLeft)}`,
      checked: 'Dekha',
      sees: (p) => (name === 'platform' && p.valueSeen === 0 ? 'abhi nahi' : mapLabel(p.valueSeen)),
      declined: 'Itne nahi bache',
      failedPay: 'kuch nahi badla',
      onlyLeft: (p) =>
        p.requestedAmount <= p.balanceLeft
          ? 'yahan itni seats nahi'
          : `sirf ${formatAmount(p.balanceLeft)}`,
    },
    verdict: {
      notKnownWhy: (p) => `${plural(p.pendingCount, changeSingular, changePlural)} abhi pending`,
      paidFrom: (p) =>
        adds
          ? `${name === 'likes' ? `${count(p.sold)} logon ne like kiya` : `${count(p.sold)} jode gaye`}, count 1 hi badha.`
          : `${formatAmount(p.sold)} biki, jabki sirf ${count(p.available)} thi.`,
      paidFromWhy: (p) =>
        `${p.paymentCount === 2 ? 'Dono' : `Saare ${p.paymentCount}`} ${changePlural} ek hi value se shuru hue (${formatAmount(p.startBalance)}), aur ${p.paymentCount === 2 ? 'dono' : 'sab'} ko haan mili. Inko kisi bhi order mein rakhiye, hisaab nahi baithta.`,
      several: (p) =>
        `${p.paymentCount} ${changePlural} ek hi value se shuru hue (${formatAmount(p.startBalance)}); sabko haan mili.`,
      double: (p) =>
        `${p.firstClient} aur ${p.secondClient}, dono ek hi value se aage badhe (${formatAmount(p.startBalance)}); dono ko haan mili.`,
      doubleSame: (p) =>
        `${p.writerName} ko ek hi value se (${formatAmount(p.startBalance)}) do baar haan mili.`,
      stale: (p) =>
        `${p.readerName} ko bataya gaya: ${formatAmount(p.valueShown)}. ${duration(p.timeSinceWrite)} pehle ${p.writerName} ne usko ${formatAmount(p.valueWritten)} kar diya tha.`,
      lacks: (p) =>
        `${p.readerName} ko ${formatAmount(p.valueShown)} bataya gaya, jabki sahi ${formatAmount(p.shouldBe)} hai. Chhoote hue changes mein ek ${p.writerName} ka bhi hai.`,
      backwards: (p) =>
        `${p.readerName} ko bataya gaya: ${formatAmount(p.valueSeen)}, baad mein purana: ${formatAmount(p.laterValue)}.`,
      backwardsTwo: (p) =>
        `${p.firstClient} ko ${formatAmount(p.valueSeen)} bataya gaya, uske baad ${p.secondClient} ko purana: ${formatAmount(p.laterValue)}.`,
      own: (p) => `${p.writerName} ne write kiya, phir read: apna hi write nahi dikha.`,
      lost: (p) =>
        `${p.writerName} ka ${valueNouns.changeName('write', p.amount)} confirm hua tha; ab woh kisi replica par nahi hai.`,
      wrongAmount: (p) =>
        `${p.readerName} ko ${formatAmount(p.valueShown)} bataya gaya, jabki sahi ${formatAmount(p.balance)} hai.`,
      wrongDecline: (p) =>
        `${formatAmount(p.balance)} hote hue bhi ${p.readerName} ko mana kar diya gaya.`,
      overdraft: (p) => `${p.readerName} ne bache hue ${formatAmount(p.balance)} se zyada le liya.`,
      thinAir: (p) =>
        `${p.readerName} ko ${formatAmount(p.valueShown)} bataya gaya, jo kisi ne kabhi likha hi nahi.`,
      steps: {
        paid: (p) => `${p.clientName}: ${buttonLabel(p.amount)}`,
        saw: (p) => `${p.clientName} ko bataya gaya: ${formatAmount(p.valueSeen)}`,
        declined: (p) => `${p.clientName} ke liye sirf ${formatAmount(p.balanceLeft)}`,
      },
    },
    operations: {
      pay: (p) => valueNouns.changeName('pay', p.amount),
      add: (p) => valueNouns.changeName('add', p.amount),
      write: (p) => valueNouns.changeName('write', p.amount),
      check: 'read',
      saw: (p) => `${formatAmount(p.valueSeen)} se shuru`,
    },
    notices: { busy: 'Ek baar mein ek kaam: yeh phone abhi jawab ka intezaar kar raha hai.' },
    undone: {
      check: (p) => `${p.clientName} ka read`,
      amount: (p) => `${p.clientName} ka ${valueNouns.changeName('write', p.amount)}`,
    },
  };
}

/** Text overrides for AP with bounded staleness, where the usual name "Always answer" would be false. */
export const boundedStalenessOverrides: DeepPartialMessages<Messages> = {
  rules: { ap: { plainName: 'Bounded staleness' } },
};
