/** Numbers, copies and sides inside sentences. */
import { count } from '../format.ts';

const numbers = ['No', 'One', 'Two', 'Three', 'Four', 'Five'];
export const inWords = (n: number): string => numbers[n] ?? count(n);
/** Whether a name takes the verb of many: "BKC and Andheri", "The western suburbs". */
export const many = (name: string): boolean => / and |suburbs$/i.test(name);
export const isCutOff = (cut: string): string => `${cut} ${many(cut) ? 'are' : 'is'} cut off.`;
export const noMajority = (side: string): string =>
  `${side} ${many(side) ? 'have' : 'has'} no majority`;
export const plural = (n: number, one: string, many: string): string =>
  `${count(n)} ${n === 1 ? one : many}`;
export const cablesCut = (n: number): string =>
  n === 1 ? 'A cable is cut' : `${inWords(n)} cables are cut`;

/** Where the copies have to be that a level asks for. */
export type Where = 'anywhere' | 'own-region' | 'every-region';
/** What a side can still do. */
export type Can = 'both' | 'read' | 'write' | 'neither';

/** How many copies a level asks for, of how many where it counts. */
export interface Share {
  readonly need: number;
  readonly of: number;
  readonly where: Where;
}

/** `each`: the copies are those of one region, not the sum over all. */
export function ofCopies(copies: string, where: Where, each?: 'each'): string {
  if (where === 'anywhere') return copies;
  if (where === 'own-region') return `${copies} in its own region`;
  return each ? `${copies} in every region` : `${copies}, a majority in every region`;
}

const SHORT_WHERE = { anywhere: '', 'own-region': ' locally', 'every-region': ' in each' } as const;
export const shareOf = ({ need, of, where }: Share): string =>
  `${need} of ${of}${SHORT_WHERE[where]}`;
