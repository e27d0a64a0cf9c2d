/** What is kept, in English. */
import { plural } from '../counted/en.ts';
import { count, rupees } from '../format.ts';
import type { ByChange, Kept, KeptName } from './record.ts';

export interface KeptEn extends Kept {
  /** "pay ₹400", "pays ₹400", "paid ₹400". */
  readonly to: Says;
  readonly does: Says;
  readonly did: Says;
  readonly nouns: ByChange<string> & { readonly check: string };
  /** "a payment". */
  readonly a: string;
  /** "payment of ₹400"; what is always one alike goes without: "like". */
  readonly named: Says;
  /** What is gone: "a confirmed ₹400", "2 confirmed likes". */
  readonly lost: (n: number, amount: number) => string;
  /** What a phone is told that was told yes. */
  readonly done: string;
  /** Those who are many. */
  readonly people: string;
  /** What they ask for, and what they ask to do. */
  readonly state: string;
  readonly crowd: string;
  /** What is usually asked for. */
  readonly usual: keyof ByChange<unknown>;
  /** What a visitor is invited to do. */
  readonly tryIt: string;
  /** After a change: "₹200 left", "now 4 minutes". */
  readonly left: (n: number) => string;
  /** "Asha’s ₹400", "the control room’s announcement". */
  readonly whose: (p: { readonly who: string; readonly amount: number }) => string;
  /** What the run began with. */
  readonly began: (n: number) => string;
}
type Says = (f: keyof ByChange<unknown>, n: number) => string;

/** To do, does, did. */
type Verb = readonly [to: string, does: string, did: string];
const ADD: Verb = ['add', 'adds', 'added'];
const TAKE: Verb = ['take', 'takes', 'took'];
const SET: Verb = ['write', 'writes', 'wrote'];
const ANNOUNCE: Verb = ['announce', 'announces', 'announced'];

const verbs = (sum: Kept['sum'], of: ByChange<Verb>): Pick<KeptEn, 'to' | 'does' | 'did'> => ({
  to: (f, n) => `${of[f][0]} ${sum(n)}`,
  does: (f, n) => `${of[f][1]} ${sum(n)}`,
  did: (f, n) => `${of[f][2]} ${sum(n)}`,
});

export const money: KeptEn = {
  sum: rupees,
  one: 'payment',
  many: 'payments',
  record: 'wallet',
  ...verbs(rupees, { pay: ['pay', 'pays', 'paid'], add: ADD, write: SET }),
  nouns: { pay: 'payment', add: 'addition', write: 'write', check: 'check' },
  a: 'a payment',
  named: (f, n) => `${{ pay: 'payment', add: 'deposit', write: 'entry' }[f]} of ${rupees(n)}`,
  lost: (_, amount) => `a confirmed ${rupees(amount)}`,
  done: 'Paid',
  people: 'Customers',
  state: 'the balance',
  crowd: 'pay',
  usual: 'pay',
  tryIt: 'Pay',
  left: (n) => `${rupees(n)} left`,
  whose: ({ who, amount }) => `${who}’s ${rupees(amount)}`,
  began: (n) => `The wallet had ${rupees(n)}.`,
};

function other(
  sum: Kept['sum'],
  [one, many, record, tryIt]: readonly [string, string, string, string],
  of: Partial<ByChange<Verb>> = {},
): KeptEn {
  return {
    sum,
    one,
    many,
    record,
    ...verbs(sum, { pay: TAKE, add: ADD, write: SET, ...of }),
    nouns: { pay: one, add: one, write: one, check: 'read' },
    a: `${/^[aeiou]/.test(one) ? 'an' : 'a'} ${one}`,
    named: (_, n) => (one === 'like' && n === 1 ? one : `${one} of ${sum(n)}`),
    lost: (n) => (n === 1 ? `a confirmed ${one}` : `${count(n)} confirmed ${many}`),
    done: 'Done',
    people: 'People',
    state: 'the latest',
    crowd: tryIt.toLowerCase(),
    usual: of.write ? 'write' : of.pay ? 'pay' : 'add',
    tryIt,
    left: (n) => `now ${sum(n)}`,
    whose: ({ who }) => `${who}’s ${one}`,
    began: (n) => `It began with ${sum(n)}.`,
  };
}

const announced = (sum: Kept['sum']): KeptEn =>
  other(sum, ['announcement', 'announcements', 'board', 'Announce'], { write: ANNOUNCE });
const of = (one: string, many: string) => (n: number) => plural(n, one, many);

export const kept: Readonly<Record<KeptName, KeptEn>> = {
  rupees: money,
  minutes: announced(of('minute', 'minutes')),
  platform: announced((n) => (n === 0 ? 'no platform' : `platform ${count(n)}`)),
  board: announced(count),
  likes: other(of('like', 'likes'), ['like', 'likes', 'counter', 'Like']),
  seats: other(of('seat', 'seats'), ['booking', 'bookings', 'stock', 'Book'], {
    pay: ['book', 'books', 'booked'],
  }),
  count: other(count, ['write', 'writes', 'counter', 'Count']),
  list: other(of('item', 'items'), ['write', 'writes', 'list', 'Add']),
  text: other(of('letter', 'letters'), ['write', 'writes', 'text', 'Write']),
};
