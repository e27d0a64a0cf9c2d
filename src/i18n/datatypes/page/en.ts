/** Alternative wording of the UI text, for keys that hold something other than money. */
import type { Messages } from '../../en.ts';
import { inWords, isCutOff } from '../../grammar/en.ts';
import { count, duration, plural } from '../../format.ts';
import { valueNouns } from '../en.ts';
import type { ValueKind } from '../record.ts';
import { briefly } from './brief.ts';
import type { Partly } from './partly.ts';
import type { Terms } from './terms.ts';

interface Brief {
  readonly sign: (n: number) => string;
  /** The label of the button that writes the amount `n`. */
  readonly button: (n: number) => string;
  readonly which: string;
  /** The verb phrase that completes the hint "Cut a cable, or let someone …". */
  readonly let: string;
}

const announce = (sign: Brief['sign']): Brief => ({
  sign,
  button: (n) => `Announce ${sign(n)}`,
  which: 'What to announce',
  let: 'look up',
});

const BRIEF: Readonly<Record<ValueKind, Brief>> = {
  rupees: announce(count),
  minutes: announce((n) => `${count(n)}\u00a0min`),
  platform: announce((n) => (n === 0 ? '—' : `PF\u00a0${count(n)}`)),
  board: announce(count),
  likes: {
    sign: (n) => `♥\u00a0${count(n)}`,
    button: (n) => (n === 1 ? 'Like' : `Like ${count(n)} times`),
    which: 'How many likes',
    let: 'like it',
  },
  seats: {
    sign: (n) => plural(n, 'seat', 'seats'),
    button: (n) => `Book ${count(n)}`,
    which: 'How many seats',
    let: 'book a seat',
  },
  pieces: {
    sign: (n) => plural(n, 'piece', 'pieces'),
    button: (n) => `Buy ${count(n)}`,
    which: 'How many pieces',
    let: 'buy one',
  },
  count: { sign: count, button: (n) => `Add ${count(n)}`, which: 'How many', let: 'add one' },
  list: {
    sign: (n) => (n === 0 ? 'empty' : valueNouns.list.sum(n)),
    button: () => 'Change',
    which: 'What',
    let: 'change the list',
  },
  text: {
    sign: (n) => (n === 0 ? 'empty' : valueNouns.text.sum(n)),
    button: () => 'Write',
    which: 'What',
    let: 'write',
  },
};

export function about(name: ValueKind, terms: Terms = {}): Partly<Messages> {
  const isBare = name === 'board' || name === 'count';
  const it = { ...valueNouns[name], ...terms, ...(isBare && terms.sign && { sum: terms.sign }) };
  const { sum, one, many } = it;
  const adds = name === 'likes' || name === 'count';
  const { sign, button, which, let: lets, read = 'Look up' } = { ...BRIEF[name], ...terms };
  // A button's accessible name must contain its visible text, where minutes and platforms are abbreviated.
  const asShown = name === 'minutes' || name === 'platform' ? sign : sum;
  return {
    map: {
      brief: briefly('differ'),
      request: (p) => button(p.amount).toLowerCase(),
      check: 'what is it now?',
      answer: (p) => sign(p.amount),
    },
    free: {
      act: `Cut a cable, or let someone ${lets}.`,
      tunableChecks: `No side has a write quorum, so ${many} are refused. Reads are still answered.`,
    },
    buttons: { payAmount: (p) => button(p.amount) },
    phone: {
      payLabel: (p) => `${p.name}: ${button(p.amount)}`,
      check: read,
      checkLabel: (p) => `${p.name}: ${read}`,
      amount: which,
      behindBalance: (p) =>
        `${p.name} was told ${asShown(p.balance)}. Show the operations behind it.`,
    },
    outcome: {
      paying: (p) => `${button(p.amount)} …`,
      checking: 'Looking up …',
      paid: 'Done',
      left: (p) => `now ${sum(p.left)}`,
      checked: 'Looked up',
      sees: (p) => (name === 'platform' && p.sees === 0 ? 'not yet' : sign(p.sees)),
      failedPay: 'nothing was changed',
      onlyLeft: (p) =>
        p.asked <= p.left ? 'not so many to sell here' : `only ${sum(p.left)} left`,
    },
    verdict: {
      notKnownWhy: (p) => `${plural(p.pending, one, many)} still pending`,
      paidFrom: (p) =>
        adds
          ? `${name === 'likes' ? `${count(p.paid)} people liked it` : `${count(p.paid)} were added`}, and the count went up by 1.`
          : `${sum(p.paid)} promised, there ${p.had === 1 ? 'was' : 'were'} ${count(p.had)}.`,
      paidFromWhy: (p) =>
        `${p.n === 2 ? 'Both' : `All ${p.n}`} ${many} started from the same ${sum(p.had)}, and ${p.n === 2 ? 'both' : 'all'} were told yes. No single order explains that.`,
      several: (p) =>
        `${inWords(p.n)} ${many} started from the same ${sum(p.had)}; all were told yes.`,
      double: (p) =>
        `${p.a} and ${p.b} both started from the same ${sum(p.had)}; both were told yes.`,
      doubleSame: (p) => `${p.a} started twice from the same ${sum(p.had)}; both were told yes.`,
      stale: (p) =>
        `${p.b} was told ${sum(p.shown)}, ${duration(p.after)} after ${p.a} had made it ${sum(p.made)}.`,
      backwards: (p) => `${p.b} was told ${sum(p.saw)}, later the older ${sum(p.later)}.`,
      backwardsTwo: (p) =>
        `${p.b} was told ${sum(p.later)} after ${p.a} had been told ${sum(p.saw)}.`,
      own: (p) => `${p.a} wrote, then read: the write was missing.`,
      lost: (p) =>
        `${it.whose({ who: p.a, amount: p.amount })} (${sum(p.amount)}) was confirmed; ${p.repaired ? 'after the repair' : 'now'} no replica has it.`,
      thinAir: (p) => `${p.b} was told ${sum(p.shown)}, which nobody had ever written.`,
      steps: {
        paid: (p) => `${p.name}: ${button(p.amount)}`,
        saw: (p) => `${p.name} was told ${sum(p.sees)}`,
        declined: (p) => `${p.name} found only ${sum(p.left)}`,
      },
    },
    operations: {
      pay: (p) => it.to('pay', p.amount),
      add: (p) => it.to('add', p.amount),
      write: (p) => it.to('write', p.amount),
      check: 'read',
      saw: (p) => `started from ${sum(p.saw)}`,
    },
    notices: { busy: 'One thing at a time: this phone still waits for its answer.' },
    undone: {
      check: (p) => `${p.who}’s read`,
      amount: (p) => it.whose(p),
    },
  };
}

/** Text overrides for AP mode with bounded staleness. It may refuse reads, so it cannot be named "Always answer". */
export const darkening: Partly<Messages> = {
  rules: { ap: { name: 'Bounded staleness' } },
  free: {
    apAll: (p) => `${isCutOff(p.cut)} Every side answers until its replicas are too stale.`,
    apParts: (p) => `Network partition: ${p.parts} sides. Each answers until it is too stale.`,
  },
};
