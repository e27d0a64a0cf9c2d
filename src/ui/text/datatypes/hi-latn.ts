/**
 * Hinglish words for each kind of stored value. In Hindi, the words around a noun must agree with
 * its gender. All nouns for a change, such as "payment", are masculine here, so one sentence
 * template works with all of them.
 */
import { count, rupees, plural } from '../format.ts';
import type { ValueNounsHi } from './hi.ts';
import { scoreText } from './record.ts';
import type { ValueSubject, ValueNouns, ValueKind } from './record.ts';
import { kindAndTermsOf } from './terms.ts';
import type { ValueTerms } from './terms.ts';

export const MONEY_NOUNS: ValueNounsHi = {
  formatAmount: rupees,
  changeSingular: 'payment',
  changePlural: 'payments',
  recordNoun: 'wallet',
  changeName: (f, n) => `${rupees(n)} ${{ pay: 'pay', add: 'deposit', write: 'write' }[f]} kiye`,
  attemptName: (_, n) => `${rupees(n)} pay karne ki koshish`,
  nouns: { pay: 'payment', add: 'deposit', write: 'write', check: 'check' },
  obliqueAmount: rupees,
  changeByAuthor: ({ clientName, amount }) => `${clientName} ke ${rupees(amount)} ke payment`,
  valueAfter: (n) => `${rupees(n)} bache`,
  initialValue: (n) => `Wallet ka balance ${rupees(n)} tha.`,
  valueNoun: 'balance',
  readName: 'balance check',
  successText: 'Paid',
  actionNoun: 'pay',
};

const other =
  (
    usual: ValueNouns['formatAmount'],
    [noun, recordNoun, valueNoun]: readonly [string, string, string],
  ) =>
  (terms: ValueTerms): ValueNounsHi => {
    const {
      mapLabel: formatAmount = usual,
      changeSingular = noun,
      changePlural = `${noun}s`,
    } = terms;
    const changeName = (_: unknown, n: number) => {
      if (changeSingular !== noun)
        return recordNoun === 'board' ? `${changeSingular} (${formatAmount(n)})` : changeSingular;
      const isBare = ['list', 'page'].includes(recordNoun) || (noun === 'like' && n === 1);
      return isBare ? noun : `${formatAmount(n)} ka ${noun}`;
    };
    return {
      formatAmount,
      changeSingular,
      changePlural,
      recordNoun,
      changeName,
      attemptName: (f, n) => `${changeName(f, n)} karne ki koshish`,
      nouns: { pay: changeSingular, add: changeSingular, write: changeSingular, check: 'read' },
      obliqueAmount: formatAmount,
      changeByAuthor: ({ clientName }) => `${clientName} ke ${changeSingular}`,
      valueAfter: (n) => `ab ${formatAmount(n)}`,
      initialValue: (n) => `Shuru mein: ${formatAmount(n)}.`,
      valueNoun,
      readName: 'dekha',
      successText: 'Ho gaya',
      actionNoun: changeSingular,
    };
  };

const announced = (sum: ValueNouns['formatAmount']) =>
  other(sum, ['announcement', 'board', 'board']);
const of = (noun: string) => (n: number) => plural(n, noun);

const NOUNS: Readonly<Record<ValueKind, (terms: ValueTerms) => ValueNounsHi>> = {
  rupees: () => MONEY_NOUNS,
  minutes: announced(of('minute')),
  score: announced(scoreText),
  platform: announced((n) => (n === 0 ? 'platform tay nahi' : `platform ${count(n)}`)),
  board: announced(count),
  likes: other(of('like'), ['like', 'counter', 'count']),
  seats: other(of('seat'), ['ticket', 'stock', 'stock']),
  pieces: other(of('piece'), ['order', 'stock', 'stock']),
  count: other(count, ['write', 'counter', 'count']),
  list: other((n) => plural(n, 'cheez', 'cheezein'), ['write', 'list', 'haal']),
  text: other((n) => plural(n, 'letter'), ['write', 'page', 'haal']),
};

/** Returns the Hinglish words for a kind of stored value, such as money or seats. */
export function valueNounsFor(subject: ValueSubject): ValueNounsHi {
  const [kind, terms] = kindAndTermsOf(subject);
  return NOUNS[kind](terms);
}
