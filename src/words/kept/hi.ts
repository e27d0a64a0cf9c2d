/** What is kept, in Hindi. Every noun of a change is masculine, so that one sentence fits them all. */
import { count, rupees } from '../format.ts';
import type { ByChange, Kept, KeptName } from './record.ts';

/** Hindi and Hinglish ask for the same. */
export interface KeptHi extends Kept {
  /** By what was done: "₹400 का पेमेंट", "4 मिनट का अनाउंसमेंट"; and what was tried in vain. */
  readonly deed: Says;
  readonly tried: Says;
  readonly nouns: ByChange<string> & { readonly check: string };
  /** Before का: "2 सीटों". */
  readonly before: (n: number) => string;
  /** Before का, के, को: "आशा के ₹400 के पेमेंट". */
  readonly whose: (p: { readonly who: string; readonly amount: number }) => string;
  /** "₹200 बचे", "अब 4 मिनट". */
  readonly left: (n: number) => string;
  readonly began: (n: number) => string;
  /** What a look finds: "बैलेंस", "बोर्ड"; and the look itself. */
  readonly state: string;
  readonly looked: string;
  /** What a phone is told that was told yes. */
  readonly done: string;
  /** Those who are many, before का and को. */
  readonly people: string;
  /** What is gone. */
  readonly lost: (n: number, amount: number) => string;
  /** Before कीजिए and करके. */
  readonly act: string;
}
type Says = (f: keyof ByChange<unknown>, n: number) => string;

export const money: KeptHi = {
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
  people: 'ग्राहकों',
  lost: (_, amount) => `कन्फ़र्म हो चुके ${rupees(amount)} खो दिए`,
  act: 'पेमेंट',
};

function other(
  sum: Kept['sum'],
  [one, record, state]: readonly [string, string, string],
  before = sum,
): KeptHi {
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
    people: 'लोगों',
    lost: (n) => `कन्फ़र्म हो चुके ${count(n)} ${one} खो दिए`,
    act: one,
  };
}

const announced = (sum: Kept['sum']): KeptHi => other(sum, ['अनाउंसमेंट', 'बोर्ड', 'बोर्ड']);

export const kept: Readonly<Record<KeptName, KeptHi>> = {
  rupees: money,
  minutes: announced((n) => `${count(n)} मिनट`),
  platform: announced((n) => (n === 0 ? 'प्लेटफ़ॉर्म तय नहीं' : `प्लेटफ़ॉर्म ${count(n)}`)),
  board: announced(count),
  likes: other((n) => `${count(n)} लाइक`, ['लाइक', 'काउंटर', 'काउंट']),
  seats: other(
    (n) => `${count(n)} ${n === 1 ? 'सीट' : 'सीटें'}`,
    ['टिकट', 'स्टॉक', 'स्टॉक'],
    (n) => `${count(n)} ${n === 1 ? 'सीट' : 'सीटों'}`,
  ),
  count: other(count, ['write', 'काउंटर', 'काउंट']),
  list: other(
    (n) => `${count(n)} ${n === 1 ? 'चीज़' : 'चीज़ें'}`,
    ['write', 'लिस्ट', 'हाल'],
    (n) => `${count(n)} ${n === 1 ? 'चीज़' : 'चीज़ों'}`,
  ),
  text: other(
    (n) => `${count(n)} अक्षर`,
    ['write', 'पेज', 'हाल'],
    (n) => `${count(n)} ${n === 1 ? 'अक्षर' : 'अक्षरों'}`,
  ),
};
