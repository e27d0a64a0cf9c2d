/**
 * Hinglish words for each kind of stored value. The nouns for changes, such as "payment", are all masculine, so the
 * same sentences fit them all.
 */
import { count, rupees, plural } from '../format.ts';
import type { ValueNounsHi } from './hi.ts';
import type { ValueNouns, ValueKind } from './record.ts';

export const money: ValueNounsHi = {
  sum: rupees,
  one: 'payment',
  many: 'payments',
  record: 'wallet',
  deed: (f, n) => `${rupees(n)} ${{ pay: 'pay', add: 'deposit', write: 'write' }[f]} kiye`,
  tried: (_, n) => `${rupees(n)} pay karne ki koshish`,
  nouns: { pay: 'payment', add: 'deposit', write: 'write', check: 'check' },
  before: rupees,
  whose: ({ who, amount }) => `${who} ke ${rupees(amount)} ke payment`,
  left: (n) => `${rupees(n)} bache`,
  began: (n) => `Wallet ka balance ${rupees(n)} tha.`,
  state: 'balance',
  looked: 'balance check',
  done: 'Paid',
  act: 'pay',
};

function other(
  sum: ValueNouns['sum'],
  [one, record, state]: readonly [string, string, string],
): ValueNounsHi {
  const many = `${one}s`;
  const deed = (_: unknown, n: number) => (one === 'like' && n === 1 ? one : `${sum(n)} ka ${one}`);
  return {
    sum,
    one,
    many,
    record,
    deed,
    tried: (f, n) => `${deed(f, n)} karne ki koshish`,
    nouns: { pay: one, add: one, write: one, check: 'read' },
    before: sum,
    whose: ({ who }) => `${who} ke ${one}`,
    left: (n) => `ab ${sum(n)}`,
    began: (n) => `Shuru mein: ${sum(n)}.`,
    state,
    looked: 'dekha',
    done: 'Ho gaya',
    act: one,
  };
}

const announced = (sum: ValueNouns['sum']): ValueNounsHi =>
  other(sum, ['announcement', 'board', 'board']);
const of = (one: string) => (n: number) => plural(n, one);

export const valueNouns: Readonly<Record<ValueKind, ValueNounsHi>> = {
  rupees: money,
  minutes: announced(of('minute')),
  platform: announced((n) => (n === 0 ? 'platform tay nahi' : `platform ${count(n)}`)),
  board: announced(count),
  likes: other(of('like'), ['like', 'counter', 'count']),
  seats: other(of('seat'), ['ticket', 'stock', 'stock']),
  pieces: other(of('piece'), ['order', 'stock', 'stock']),
  count: other(count, ['write', 'counter', 'count']),
  list: other((n) => plural(n, 'cheez', 'cheezein'), ['write', 'list', 'haal']),
  text: other((n) => plural(n, 'letter'), ['write', 'page', 'haal']),
};
