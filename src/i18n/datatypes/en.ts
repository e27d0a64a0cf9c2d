import { count, rupees, plural } from '../format.ts';
import type { ByChange, ValueNouns, ValueKind } from './record.ts';

export interface ValueNounsEn extends ValueNouns {
  /** Verb phrases for a change: "pay ₹400" (`to`), "pays ₹400" (`does`), "paid ₹400" (`did`). */
  readonly to: ChangePhrase;
  readonly does: ChangePhrase;
  readonly did: ChangePhrase;
  readonly nouns: ByChange<string> & { readonly check: string };
  /** The noun for one change to the value, with its indefinite article, e.g. "a payment". */
  readonly a: string;
  /** Names a change, e.g. "payment of ₹400", or just "like" where the amount is always one. */
  readonly named: ChangePhrase;
  /** The text on a client's phone screen after a successful change. */
  readonly done: string;
  /** `state` names what a read returns, e.g. "the balance". `crowd` is the verb for a write, e.g. "pay". */
  readonly state: string;
  readonly crowd: string;
  /** The most common kind of change (pay, add or write) for this kind of value. */
  readonly usual: keyof ByChange<unknown>;
  /** The verb for a typical request, e.g. "Pay". Used in prompts to the user. */
  readonly tryIt: string;
  /** The value after a change, e.g. "₹200 left" or "now 4 minutes". */
  readonly left: (n: number) => string;
  /** Names a change by its author, e.g. "Asha’s ₹400" or "the control room’s announcement". */
  readonly whose: (p: { readonly who: string; readonly amount: number }) => string;
  /** Describes the initial value. */
  readonly began: (n: number) => string;
}
type ChangePhrase = (f: keyof ByChange<unknown>, n: number) => string;

/** A verb's infinitive, third person and past forms. */
type Verb = readonly [to: string, does: string, did: string];
const ADD: Verb = ['add', 'adds', 'added'];
const TAKE: Verb = ['take', 'takes', 'took'];
const SET: Verb = ['write', 'writes', 'wrote'];
const ANNOUNCE: Verb = ['announce', 'announces', 'announced'];

const verbs = (
  sum: ValueNouns['sum'],
  of: ByChange<Verb>,
): Pick<ValueNounsEn, 'to' | 'does' | 'did'> => ({
  to: (f, n) => `${of[f][0]} ${sum(n)}`,
  does: (f, n) => `${of[f][1]} ${sum(n)}`,
  did: (f, n) => `${of[f][2]} ${sum(n)}`,
});

export const money: ValueNounsEn = {
  sum: rupees,
  one: 'payment',
  many: 'payments',
  record: 'wallet',
  ...verbs(rupees, { pay: ['pay', 'pays', 'paid'], add: ADD, write: SET }),
  nouns: { pay: 'payment', add: 'addition', write: 'write', check: 'check' },
  a: 'a payment',
  named: (f, n) => `${{ pay: 'payment', add: 'deposit', write: 'entry' }[f]} of ${rupees(n)}`,
  done: 'Paid',
  state: 'the balance',
  crowd: 'pay',
  usual: 'pay',
  tryIt: 'Pay',
  left: (n) => `${rupees(n)} left`,
  whose: ({ who, amount }) => `${who}’s ${rupees(amount)}`,
  began: (n) => `The wallet had ${rupees(n)}.`,
};

function other(
  sum: ValueNouns['sum'],
  [one, many, record, tryIt]: readonly [string, string, string, string],
  of: Partial<ByChange<Verb>> = {},
): ValueNounsEn {
  return {
    sum,
    one,
    many,
    record,
    ...verbs(sum, { pay: TAKE, add: ADD, write: SET, ...of }),
    nouns: { pay: one, add: one, write: one, check: 'read' },
    a: `${/^[aeiou]/.test(one) ? 'an' : 'a'} ${one}`,
    named: (_, n) => (one === 'like' && n === 1 ? one : `${one} of ${sum(n)}`),
    done: 'Done',
    state: 'the latest',
    crowd: tryIt.toLowerCase(),
    usual: of.write ? 'write' : of.pay ? 'pay' : 'add',
    tryIt,
    left: (n) => `now ${sum(n)}`,
    whose: ({ who }) => `${who}’s ${one}`,
    began: (n) => `It began with ${sum(n)}.`,
  };
}

const announced = (sum: ValueNouns['sum']): ValueNounsEn =>
  other(sum, ['announcement', 'announcements', 'board', 'Announce'], { write: ANNOUNCE });
const of = (one: string, many: string) => (n: number) => plural(n, one, many);

export const valueNouns: Readonly<Record<ValueKind, ValueNounsEn>> = {
  rupees: money,
  minutes: announced(of('minute', 'minutes')),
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
