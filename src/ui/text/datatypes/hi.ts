/** Hindi nouns for each kind of value. All nouns for a change are masculine, so one sentence template fits them all. */
import { count, rupees, plural } from '../format.ts';
import { scoreText } from './record.ts';
import type { ByWriteKind, ValueSubject, ValueNouns, ValueKind } from './record.ts';
import { kindAndTermsOf } from './terms.ts';
import type { ValueTerms } from './terms.ts';

export interface ValueNounsHi extends ValueNouns {
  /**
   * `changeName` gives the Hindi name of a write, such as "₹400 का पेमेंट" (a payment of ₹400). `attemptName` gives the name of a
   * write that was attempted but failed.
   */
  readonly changeName: ChangePhrase;
  readonly attemptName: ChangePhrase;
  readonly nouns: ByWriteKind<string> & { readonly check: string };
  /** Formats an amount in Hindi's oblique case, as needed before का ("of"), e.g. "2 सीटों" ("2 seats"). */
  readonly obliqueAmount: (n: number) => string;
  /** Names a change by its author, e.g. "आशा के ₹400 के पेमेंट" (Asha's ₹400 payment), for use before का, के or को. */
  readonly changeByAuthor: (p: { readonly clientName: string; readonly amount: number }) => string;
  /** The value after a change, e.g. "₹200 बचे" or "अब 4 मिनट". */
  readonly valueAfter: (n: number) => string;
  readonly initialValue: (n: number) => string;
  /** The Hindi noun for the value that a read returns, such as "बैलेंस" (balance). `readName` names the read itself. */
  readonly valueNoun: string;
  readonly readName: string;
  /** The text on a client's phone screen after a successful change. */
  readonly successText: string;
  /** Hindi noun for the user's action, in the form that fits before कीजिए ("please do") and करके ("having done"). */
  readonly actionNoun: string;
}
type ChangePhrase = (f: keyof ByWriteKind<unknown>, n: number) => string;

export const MONEY_NOUNS: ValueNounsHi = {
  formatAmount: rupees,
  changeSingular: 'पेमेंट',
  changePlural: 'पेमेंट',
  recordNoun: 'वॉलेट',
  changeName: (f, n) =>
    f === 'write' ? `${rupees(n)} लिखे` : `${rupees(n)} का ${f === 'pay' ? 'पेमेंट' : 'डिपॉज़िट'}`,
  attemptName: (_, n) => `${rupees(n)} देने की कोशिश`,
  nouns: { pay: 'पेमेंट', add: 'डिपॉज़िट', write: 'बदलाव', check: 'सवाल' },
  obliqueAmount: rupees,
  changeByAuthor: ({ clientName, amount }) => `${clientName} के ${rupees(amount)} के पेमेंट`,
  valueAfter: (n) => `${rupees(n)} बचे`,
  initialValue: (n) => `वॉलेट में ${rupees(n)} थे।`,
  valueNoun: 'बैलेंस',
  readName: 'बैलेंस देखा',
  successText: 'पेमेंट हुआ',
  actionNoun: 'पेमेंट',
};

const other =
  (
    usual: ValueNouns['formatAmount'],
    [noun, recordNoun, valueNoun]: readonly [string, string, string],
    oblique = usual,
  ) =>
  (terms: ValueTerms): ValueNounsHi => {
    const { mapLabel: formatAmount = usual, changeSingular = noun, changePlural = noun } = terms;
    const obliqueAmount = terms.mapLabel ?? oblique;
    const changeName = (_: unknown, n: number) => {
      if (changeSingular !== noun)
        return recordNoun === 'बोर्ड' ? `${changeSingular} (${formatAmount(n)})` : changeSingular;
      const isBare = ['लिस्ट', 'पेज'].includes(recordNoun) || (noun === 'लाइक' && n === 1);
      return isBare ? noun : `${obliqueAmount(n)} का ${noun}`;
    };
    return {
      formatAmount,
      changeSingular,
      changePlural,
      recordNoun,
      changeName,
      attemptName: (f, n) => `${changeName(f, n)} करने की कोशिश`,
      nouns: { pay: changeSingular, add: changeSingular, write: changeSingular, check: 'read' },
      obliqueAmount,
      changeByAuthor: ({ clientName }) => `${clientName} के ${changeSingular}`,
      valueAfter: (n) => `अब ${formatAmount(n)}`,
      initialValue: (n) => `शुरू में: ${formatAmount(n)}।`,
      valueNoun,
      readName: 'देखा',
      successText: 'हो गया',
      actionNoun: changeSingular,
    };
  };

const announced = (sum: ValueNouns['formatAmount']) => other(sum, ['अनाउंसमेंट', 'बोर्ड', 'बोर्ड']);

const NOUNS: Readonly<Record<ValueKind, (terms: ValueTerms) => ValueNounsHi>> = {
  rupees: () => MONEY_NOUNS,
  minutes: announced((n) => `${count(n)} मिनट`),
  score: announced(scoreText),
  platform: announced((n) => (n === 0 ? 'प्लेटफ़ॉर्म तय नहीं' : `प्लेटफ़ॉर्म ${count(n)}`)),
  board: announced(count),
  likes: other((n) => `${count(n)} लाइक`, ['लाइक', 'काउंटर', 'काउंट']),
  seats: other(
    (n) => plural(n, 'सीट', 'सीटें'),
    ['टिकट', 'स्टॉक', 'स्टॉक'],
    (n) => plural(n, 'सीट', 'सीटों'),
  ),
  pieces: other((n) => `${count(n)} पीस`, ['ऑर्डर', 'स्टॉक', 'स्टॉक']),
  count: other(count, ['write', 'काउंटर', 'काउंट']),
  list: other(
    (n) => plural(n, 'चीज़', 'चीज़ें'),
    ['write', 'लिस्ट', 'हाल'],
    (n) => plural(n, 'चीज़', 'चीज़ों'),
  ),
  text: other(
    (n) => `${count(n)} अक्षर`,
    ['write', 'पेज', 'हाल'],
    (n) => plural(n, 'अक्षर', 'अक्षरों'),
  ),
};

/** Returns the Hindi words for a kind of stored value, such as money or seats. */
export function valueNounsFor(subject: ValueSubject): ValueNounsHi {
  const [kind, terms] = kindAndTermsOf(subject);
  return NOUNS[kind](terms);
}
