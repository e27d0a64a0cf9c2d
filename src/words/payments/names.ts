/** Banks, their machines and their customers on the built-in stages, by the names of their cities. */
import type { Messages } from '../en.ts';
import type { Partly } from '../kept/page/partly.ts';

export interface Naming {
  readonly bank: (city: string) => string;
  readonly switchAt: (city: string) => string;
  readonly customer: (city: string, n: number) => string;
  readonly answersLost: string;
  readonly others: string;
}

const BANKS = ['mumbai', 'delhi', 'bengaluru'];
const SWITCHES = ['mumbai', 'hyderabad', 'chennai'];
const CABLES = [
  ['mumbai', 'hyderabad'],
  ['delhi', 'hyderabad'],
  ['hyderabad', 'bengaluru'],
  ['hyderabad', 'chennai'],
  ['bengaluru', 'chennai'],
] as const;
const CUSTOMERS = 80;

const upTo = (n: number): number[] => Array.from({ length: n }, (_, i) => i + 1);
const table = (entries: readonly (readonly [string, string])[]) => Object.fromEntries(entries);

export function namesBy(
  naming: Naming,
  cities: Readonly<Record<string, string>>,
): Partly<Messages> {
  const city = (id: string): string => cities[id]!;
  const bank = (id: string): string => naming.bank(city(id));
  const groups = { 'bank-bengaluru': bank('bengaluru'), 'all-others': naming.others };
  return {
    places: table([
      ...BANKS.map((id) => [`bank-${id}`, bank(id)] as const),
      ...BANKS.flatMap((id) =>
        upTo(3).map((n) => [`bank-${id}-${n}`, `${bank(id)} ${n}`] as const),
      ),
      ...SWITCHES.map((id) => [`switch-${id}`, naming.switchAt(city(id))] as const),
    ]),
    people: table(
      BANKS.flatMap((id) =>
        upTo(CUSTOMERS).map((n) => [`${id}-${n}`, naming.customer(city(id), n)] as const),
      ),
    ),
    fibres: table([
      ...CABLES.map(([a, b]) => [`${a}-${b}`, `${city(a)}-${city(b)}`] as const),
      ...BANKS.map((id) => [`bank-${id}-line`, bank(id)] as const),
    ]),
    cuts: table([
      ['bank-line', bank('bengaluru')],
      ['answers-lost', naming.answersLost],
      ['mumbai-off', city('mumbai')],
    ]),
    groups: table(Object.entries(groups)),
    inGroup: table(Object.entries(groups)),
  };
}
