import { count, rupees, plural } from '../format.ts';
import { scoreText } from './record.ts';
import type { ByWriteKind, ValueSubject, ValueNouns, ValueKind } from './record.ts';
import { kindAndTermsOf } from './terms.ts';
import type { ValueTerms } from './terms.ts';

export interface ValueNounsEn extends ValueNouns {
  /** Verb phrases for a change: "pay ₹400", "pays ₹400", "paid ₹400". */
  readonly infinitive: ChangePhrase;
  readonly presentTense: ChangePhrase;
  readonly pastTense: ChangePhrase;
  readonly nouns: ByWriteKind<string> & { readonly check: string };
  /** The noun for one change to the value, with its indefinite article, e.g. "a payment". */
  readonly nounWithArticle: string;
  /**
   * Names a change, e.g. "payment of ₹400". If the amount is always 1, as for a social media
   * "like", the name has no amount.
   */
  readonly changeName: ChangePhrase;
  /** The text on a client's phone screen after a successful change. */
  readonly successText: string;
  /** `valueNoun` names what a read returns, e.g. "the balance". `writeVerb` is the verb for a write, e.g. "pay". */
  readonly valueNoun: string;
  readonly writeVerb: string;
  /** The most common kind of change (pay, add or write) for this kind of value. */
  readonly usualChange: keyof ByWriteKind<unknown>;
  /** The verb for a typical request, e.g. "Pay". Used in prompts to the user. */
  readonly promptVerb: string;
  /** Names a change by its author, e.g. "Asha’s ₹400" or "the control room’s announcement". */
  readonly changeByAuthor: (p: { readonly clientName: string; readonly amount: number }) => string;
  readonly initialValue: (n: number) => string;
}
type ChangePhrase = (f: keyof ByWriteKind<unknown>, n: number) => string;

/** A verb's infinitive, third person and past forms. */
type Verb = readonly [to: string, does: string, did: string];
const ADD: Verb = ['add', 'adds', 'added'];
const TAKE: Verb = ['take', 'takes', 'took'];
const SET: Verb = ['write', 'writes', 'wrote'];
const ANNOUNCE: Verb = ['announce', 'announces', 'announced'];

const verbs = (
  sum: ValueNouns['formatAmount'],
  of: ByWriteKind<Verb>,
): Pick<ValueNounsEn, 'infinitive' | 'presentTense' | 'pastTense'> => ({
  infinitive: (f, n) => `${of[f][0]} ${sum(n)}`,
  presentTense: (f, n) => `${of[f][1]} ${sum(n)}`,
  pastTense: (f, n) => `${of[f][2]} ${sum(n)}`,
});

export const MONEY_NOUNS: ValueNounsEn = {
  formatAmount: rupees,
  changeSingular: 'payment',
  changePlural: 'payments',
  recordNoun: 'wallet',
  ...verbs(rupees, { pay: ['pay', 'pays', 'paid'], add: ADD, write: SET }),
  nouns: { pay: 'payment', add: 'addition', write: 'write', check: 'check' },
  nounWithArticle: 'a payment',
  changeName: (f, n) => `${{ pay: 'payment', add: 'deposit', write: 'entry' }[f]} of ${rupees(n)}`,
  successText: 'Paid',
  valueNoun: 'the balance',
  writeVerb: 'pay',
  usualChange: 'pay',
  promptVerb: 'Pay',
  changeByAuthor: ({ clientName, amount }) => `${clientName}’s ${rupees(amount)}`,
  initialValue: (n) => `The wallet had ${rupees(n)}.`,
};

type Names = readonly [singular: string, plural: string, record: string, prompt: string];

const other =
  (usual: ValueNouns['formatAmount'], names: Names, of: Partial<ByWriteKind<Verb>> = {}) =>
  ({ mapLabel: formatAmount = usual, buttonLabel, ...terms }: ValueTerms): ValueNounsEn => {
    const { changeSingular = names[0], changePlural = names[1] } = terms;
    const isRenamed = changeSingular !== names[0];
    const promptVerb = isRenamed ? 'Write' : names[3];
    const own = isRenamed && of.write ? { pay: SET, add: SET } : of;
    // An edit of a list or a text has no amount.
    const isEdit = names[2] === 'list' || names[2] === 'text';
    return {
      formatAmount,
      changeSingular,
      changePlural,
      recordNoun: names[2],
      ...verbs(formatAmount, { pay: TAKE, add: ADD, write: SET, ...own }),
      ...(isEdit && { infinitive: () => `change the ${names[2]}` }),
      ...(buttonLabel && {
        infinitive: (_, n) => buttonLabel(n).replace(/^./, (first) => first.toLowerCase()),
      }),
      nouns: { pay: changeSingular, add: changeSingular, write: changeSingular, check: 'read' },
      nounWithArticle: `${/^[aeiou]/.test(changeSingular) ? 'an' : 'a'} ${changeSingular}`,
      changeName(_, n) {
        if (isRenamed && of.write) return `${changeSingular} (${formatAmount(n)})`;
        const isBare = isRenamed || isEdit || (changeSingular === 'like' && n === 1);
        return isBare ? changeSingular : `${changeSingular} of ${formatAmount(n)}`;
      },
      successText: 'Done',
      valueNoun: 'the latest',
      writeVerb: promptVerb.toLowerCase(),
      usualChange: of.write ? 'write' : of.pay ? 'pay' : 'add',
      promptVerb,
      changeByAuthor: ({ clientName }) => `${clientName}’s ${changeSingular}`,
      initialValue: (n) => `It began with ${formatAmount(n)}.`,
    };
  };

/**
 * Builds the nouns for a display board, such as a departure board. On such a board, every kind of
 * change is called an announcement.
 */
const announced = (sum: ValueNouns['formatAmount']) =>
  other(sum, ['announcement', 'announcements', 'board', 'Announce'], {
    pay: ANNOUNCE,
    add: ANNOUNCE,
    write: ANNOUNCE,
  });
const of = (singular: string, many: string) => (n: number) => plural(n, singular, many);

const NOUNS: Readonly<Record<ValueKind, (terms: ValueTerms) => ValueNounsEn>> = {
  rupees: () => MONEY_NOUNS,
  minutes: announced(of('minute', 'minutes')),
  score: announced(scoreText),
  platform: announced((n) => (n === 0 ? 'no platform' : `platform ${count(n)}`)),
  board: announced(count),
  likes: other(of('like', 'likes'), ['like', 'likes', 'counter', 'Like']),
  seats: other(of('seat', 'seats'), ['booking', 'bookings', 'stock', 'Book'], {
    pay: ['book', 'books', 'booked'],
  }),
  pieces: other(of('piece', 'pieces'), ['order', 'orders', 'stock', 'Buy'], {
    pay: ['buy', 'buys', 'bought'],
  }),
  count: other(count, ['write', 'writes', 'counter', 'Count']),
  list: other(of('item', 'items'), ['write', 'writes', 'list', 'Add']),
  text: other(of('letter', 'letters'), ['write', 'writes', 'text', 'Write']),
};

/** Returns the English words for a kind of stored value, such as money or seats. */
export function valueNounsFor(subject: ValueSubject): ValueNounsEn {
  const [kind, terms] = kindAndTermsOf(subject);
  return NOUNS[kind](terms);
}
