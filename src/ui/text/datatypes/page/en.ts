/** Alternative wording of the UI text, for keys that hold something other than money. */
import type { Messages } from '../../en.ts';
import { spellOutNumber } from '../../grammar/en.ts';
import { count, duration, plural } from '../../format.ts';
import { valueNounsFor } from '../en.ts';
import { scoreText } from '../record.ts';
import type { ValueSubject, ValueKind } from '../record.ts';
import { kindAndTermsOf } from '../terms.ts';
import { createValueShortener } from './brief.ts';
import type { DeepPartialMessages } from './partly.ts';

interface ValueKindLabels {
  readonly mapLabel: (n: number) => string;
  /** The label of the button that writes the amount `n`. */
  readonly buttonLabel: (n: number) => string;
  readonly amountPrompt: string;
  /** The verb phrase that completes the hint "Cut a cable, or let someone …". */
  readonly hintClause: string;
}

const announce = (mapLabel: ValueKindLabels['mapLabel']): ValueKindLabels => ({
  mapLabel,
  buttonLabel: (n) => `Announce ${mapLabel(n)}`,
  amountPrompt: 'What to announce',
  hintClause: 'look up',
});

const BRIEF: Readonly<Record<ValueKind, ValueKindLabels>> = {
  rupees: announce(count),
  minutes: announce((n) => `${count(n)}\u00a0min`),
  score: announce(scoreText),
  platform: announce((n) => (n === 0 ? '—' : `PF\u00a0${count(n)}`)),
  board: announce(count),
  likes: {
    mapLabel: (n) => `♥\u00a0${count(n)}`,
    buttonLabel: (n) => (n === 1 ? 'Like' : `Like ${count(n)} times`),
    amountPrompt: 'How many likes',
    hintClause: 'like it',
  },
  seats: {
    mapLabel: (n) => plural(n, 'seat', 'seats'),
    buttonLabel: (n) => `Book ${count(n)}`,
    amountPrompt: 'How many',
    hintClause: 'book one',
  },
  pieces: {
    mapLabel: (n) => plural(n, 'piece', 'pieces'),
    buttonLabel: (n) => `Buy ${count(n)}`,
    amountPrompt: 'How many pieces',
    hintClause: 'buy one',
  },
  count: {
    mapLabel: count,
    buttonLabel: (n) => `Add ${count(n)}`,
    amountPrompt: 'How many',
    hintClause: 'add one',
  },
  list: {
    mapLabel: (n) => (n === 0 ? 'empty' : valueNounsFor('list').formatAmount(n)),
    buttonLabel: () => 'Change',
    amountPrompt: 'What',
    hintClause: 'change the list',
  },
  text: {
    mapLabel: (n) => (n === 0 ? 'empty' : valueNounsFor('text').formatAmount(n)),
    buttonLabel: () => 'Write',
    amountPrompt: 'What',
    hintClause: 'write',
  },
};

/**
 * Returns the messages that replace the usual ones when the displayed key holds this kind of value.
 */
export function forValueKind(subject: ValueSubject): DeepPartialMessages<Messages> {
  const [name, terms] = kindAndTermsOf(subject);
  const valueNouns = valueNounsFor(subject);
  const { formatAmount, changeSingular, changePlural } = valueNouns;
  const adds = name === 'likes' || name === 'count';
  const {
    mapLabel,
    buttonLabel,
    amountPrompt,
    hintClause,
    read = 'Look up',
  } = { ...BRIEF[name], ...terms };
  // A button's accessible name must contain its visible text, so abbreviate minutes and platforms
  // as the button does.
  const asShown = name === 'minutes' || name === 'platform' ? mapLabel : formatAmount;
  return {
    map: {
      brief: createValueShortener('differ'),
      request: (p) => buttonLabel(p.amount).toLowerCase(),
      check: 'what is it now?',
      answer: (p) => mapLabel(p.amount),
    },
    free: {
      act: `Cut a cable, or let someone ${hintClause}.`,
    },
    buttons: { payAmount: (p) => buttonLabel(p.amount) },
    phone: {
      payLabel: (p) => `${p.clientName}: ${buttonLabel(p.amount)}`,
      check: read,
      checkLabel: (p) => `${p.clientName}: ${read}`,
      amount: amountPrompt,
      behindBalance: (p) =>
        `${p.clientName} was told ${asShown(p.balance)}. Show the operations behind it.`,
    },
    outcome: {
      paying: (p) => `${buttonLabel(p.amount)} …`,
      checking: 'Looking up …',
      paid: 'Done',
      left: (p) => `now ${formatAmount(p.balanceLeft)}`,
      checked: 'Looked up',
      sees: (p) => (name === 'platform' && p.valueSeen === 0 ? 'not yet' : mapLabel(p.valueSeen)),
      declined: 'Not enough left',
      failedPay: 'nothing was changed',
      onlyLeft: (p) =>
        p.requestedAmount <= p.balanceLeft
          ? 'not so many to sell here'
          : `only ${formatAmount(p.balanceLeft)} left`,
    },
    verdict: {
      notKnownWhy: (p) => `${plural(p.pendingCount, changeSingular, changePlural)} still pending`,
      paidFrom: (p) =>
        adds
          ? `${name === 'likes' ? `${count(p.sold)} people liked it` : `${count(p.sold)} were added`}, and the count went up by 1.`
          : `${formatAmount(p.sold)} promised, there ${p.available === 1 ? 'was' : 'were'} ${count(p.available)}.`,
      paidFromWhy: (p) =>
        `${p.paymentCount === 2 ? 'Both' : `All ${p.paymentCount}`} ${changePlural} started from the same ${formatAmount(p.startBalance)}, and ${p.paymentCount === 2 ? 'both' : 'all'} were told yes. No single order explains that.`,
      several: (p) =>
        `${spellOutNumber(p.paymentCount)} ${changePlural} started from the same ${formatAmount(p.startBalance)}; all were told yes.`,
      double: (p) =>
        `${p.firstClient} and ${p.secondClient} both started from the same ${formatAmount(p.startBalance)}; both were told yes.`,
      doubleSame: (p) =>
        `${p.writerName} started twice from the same ${formatAmount(p.startBalance)}; both were told yes.`,
      stale: (p) =>
        `${p.readerName} was told ${formatAmount(p.valueShown)}, ${duration(p.timeSinceWrite)} after ${p.writerName} had made it ${formatAmount(p.valueWritten)}.`,
      lacks: (p) =>
        `${p.readerName} was told ${formatAmount(p.valueShown)}, not ${formatAmount(p.shouldBe)}. Among the ${changePlural} that it lacks is ${p.writerName}’s.`,
      backwards: (p) =>
        `${p.readerName} was told ${formatAmount(p.valueSeen)}, later the older ${formatAmount(p.laterValue)}.`,
      backwardsTwo: (p) =>
        `${p.secondClient} was told ${formatAmount(p.laterValue)} after ${p.firstClient} had been told ${formatAmount(p.valueSeen)}.`,
      own: (p) => `${p.writerName} wrote, then read: the write was missing.`,
      lost: (p) =>
        `${valueNouns.changeByAuthor({ clientName: p.writerName, amount: p.amount })} (${formatAmount(p.amount)}) was confirmed; now no replica has it.`,
      wrongAmount: (p) =>
        `${p.readerName} was told ${formatAmount(p.valueShown)}, where ${formatAmount(p.balance)} is right.`,
      wrongDecline: (p) =>
        `${p.readerName} was told no, although ${formatAmount(p.balance)} was enough.`,
      overdraft: (p) =>
        `${p.readerName} took more than the ${formatAmount(p.balance)} that remained.`,
      thinAir: (p) =>
        `${p.readerName} was told ${formatAmount(p.valueShown)}, which nobody had ever written.`,
      steps: {
        paid: (p) => `${p.clientName}: ${buttonLabel(p.amount)}`,
        saw: (p) => `${p.clientName} was told ${formatAmount(p.valueSeen)}`,
        declined: (p) => `${p.clientName} found only ${formatAmount(p.balanceLeft)}`,
      },
    },
    operations: {
      pay: (p) => valueNouns.infinitive('pay', p.amount),
      add: (p) => valueNouns.infinitive('add', p.amount),
      write: (p) => valueNouns.infinitive('write', p.amount),
      check: 'read',
      saw: (p) => `started from ${formatAmount(p.valueSeen)}`,
    },
    notices: { busy: 'One thing at a time: this phone still waits for its answer.' },
    undone: {
      check: (p) => `${p.clientName}’s read`,
      amount: (p) => valueNouns.changeByAuthor(p),
    },
  };
}

/**
 * Text overrides for AP mode with bounded staleness. In that configuration a replica may refuse
 * reads, so the mode's usual name, "Always answers", would be false.
 */
export const boundedStalenessOverrides: DeepPartialMessages<Messages> = {
  rules: { ap: { plainName: 'Bounded staleness' } },
};
