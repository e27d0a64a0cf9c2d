/** Hindi nouns for each kind of value. All nouns for a change are masculine, so one sentence template fits them all. */
import { count, rupees, plural } from '../format.ts';
import type { ByChange, ValueNouns, ValueKind } from './record.ts';

export interface ValueNounsHi extends ValueNouns {
  /**
   * `deed` gives the Hindi name of a write, such as "₹400 का पेमेंट" (a payment of ₹400). `tried` gives the name of a
   * write that was attempted but failed.
   */
  readonly deed: Says;
  readonly tried: Says;
  readonly nouns: ByChange<string> & { readonly check: string };
  /** Formats an amount in Hindi's oblique case, as needed before का ("of"), e.g. "2 सीटों" ("2 seats"). */
  readonly before: (n: number) => string;
  /** Names a change by its author, e.g. "आशा के ₹400 के पेमेंट" (Asha's ₹400 payment), for use before का, के or को. */
  readonly whose: (p: { readonly who: string; readonly amount: number }) => string;
  /** The value after a change, e.g. "₹200 बचे" or "अब 4 मिनट". */
  readonly left: (n: number) => string;
  readonly began: (n: number) => string;
  /** The Hindi noun for the value that a read returns, such as "बैलेंस" (balance). `looked` names the read itself. */
  readonly state: string;
  readonly looked: string;
  /** The text on a client's phone screen after a successful change. */
  readonly done: string;
  /** Hindi noun for the user's action, in the form that fits before कीजिए ("please do") and करके ("having done"). */
  readonly act: string;
}
type Says = (f: keyof ByChange<unknown>, n: number) => string;

export const money: ValueNounsHi = {
  sum: rupees,
  one: 'पेमेंट',
  many: 'पेमेंट',
  record: 'वॉलेट',
  deed: (f, n) =>
    f === 'write' ? `${rupees(n)} लिखे` : `${rupees(n)} का ${f === 'pay' ? 'पेमेंट' : 'डिपॉज़िट'}`,
  tried: (_, n) => `${rupees(n)} देने की कोशिश`,
  nouns: { pay: 'पेमेंट', add: 'डिपॉज़िट', write: 'बदलाव', check: 'सवाल' },
  before: rupees,
  whose: ({ who, amount }) => `${who} के ${rupees(amount)} के पेमेंट`,
  left: (n) => `${rupees(n)} बचे`,
  began: (n) => `वॉलेट में ${rupees(n)} थे।`,
  state: 'बैलेंस',
  looked: 'बैलेंस देखा',
  done: 'पेमेंट हुआ',
  act: 'पेमेंट',
};

function other(
  sum: ValueNouns['sum'],
  [one, record, state]: readonly [string, string, string],
  before = sum,
): ValueNounsHi {
  const deed = (_: unknown, n: number) =>
    one === 'लाइक' && n === 1 ? one : `${before(n)} का ${one}`;
  return {
    sum,
    one,
    many: one,
    record,
    deed,
    tried: (f, n) => `${deed(f, n)} करने की कोशिश`,
    nouns: { pay: one, add: one, write: one, check: 'read' },
    before,
    whose: ({ who }) => `${who} के ${one}`,
    left: (n) => `अब ${sum(n)}`,
    began: (n) => `शुरू में: ${sum(n)}।`,
    state,
    looked: 'देखा',
    done: 'हो गया',
    act: one,
  };
}

const announced = (sum: ValueNouns['sum']): ValueNounsHi => other(sum, ['अनाउंसमेंट', 'बोर्ड', 'बोर्ड']);

export const valueNouns: Readonly<Record<ValueKind, ValueNounsHi>> = {
  rupees: money,
  minutes: announced((n) => `${count(n)} मिनट`),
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
