/** Numbers, copies and sides inside sentences. */
import { count } from '../format.ts';
import type { Share, Where } from './en.ts';

const numbers = ['Koi nahi', 'Ek', 'Do', 'Teen', 'Chaar', 'Paanch'];
export const inWords = (n: number): string => numbers[n] ?? count(n);
export const cablesCut = (n: number): string =>
  n === 1 ? 'Ek cable kati hai' : `${count(n)} cables kati hain`;

export function ofCopies(copies: string, where: Where): string {
  if (where === 'anywhere') return copies;
  return where === 'own-region'
    ? `apne region ke ${copies}`
    : `har region ki majority, yaani ${copies}`;
}

/** "South baaki se alag hai.", with hain for several. */
export const isApart = (cut: string): string =>
  `${cut} baaki se alag ${/ aur /.test(cut) ? 'hain' : 'hai'}.`;

/** Whole seconds for ages that tick, said in full, or "sec" where room is short. */
export function seconds(micros: number, short?: 'sec'): string {
  const whole = Math.floor(micros / 1_000_000);
  return `${whole}\u00a0${short ?? (whole === 1 ? 'second' : 'seconds')}`;
}

/** An English noun, which takes its plural from 2 on: "1 payment", "2 payments". */
export const plural = (n: number, one: string, many = `${one}s`): string =>
  `${count(n)} ${n === 1 ? one : many}`;
export const copiesOf = (n: number): string => plural(n, 'replica');

const WHOSE = { anywhere: '', 'own-region': 'apne region ke ', 'every-region': 'har region ke ' };
export const shareOf = ({ need, of, where }: Share): string =>
  `${WHOSE[where]}${of} mein se ${need}`;
