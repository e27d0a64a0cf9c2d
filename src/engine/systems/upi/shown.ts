/** What there is to try with payments between banks, and what a run of them comes to. */
import type { Micros } from '../../model.ts';
import { ms } from '../../scenario/common.ts';
import { blockOf } from '../../scenario/one-way.ts';
import type { Simulation } from '../../scenario/simulation.ts';
import type { Deed, HandAct, Try } from '../system.ts';
import { median, seenIn } from './measures.ts';
import { ANSWERS_LOST, BANK_LINE, CUT, addressOf, upi } from './scenario.ts';

const ADDRESSES = { meera: addressOf('meera', 'mumbai'), divya: addressOf('divya', 'bengaluru') };
type Friend = keyof typeof ADDRESSES;

export const pays = (client: Friend, payee: Friend): HandAct => ({
  kind: 'invoke',
  client,
  act: {
    kind: 'change',
    key: ADDRESSES[client],
    change: { kind: 'act', name: 'pay-to', fields: { to: ADDRESSES[payee], amount: 300 } },
  },
});

const first = (deed: Deed) => ({ after: 0, deed });
const turn = (after: Micros, deed: Deed = { kind: 'watch' }) =>
  ({ after, deed, turns: true }) as const;
/** For a hall to look at. */
const hold = (after: Micros) => ({ after, deed: { kind: 'watch' }, holds: true }) as const;
const under = (name: string) => first({ kind: 'strategy', name });
const cut = first({ kind: 'cut', fibres: BANK_LINE });
const repair = { kind: 'repair' } as const;
const TAP = ms(500);
/** The phone has given up waiting, and its first check is answered. */
const PENDING = TAP + ms(17_000);

const sight = { service: 'switch', key: ADDRESSES.meera };
/** Every service has a leader by then. */
const ONE = { sight, look: 'bank-bengaluru-1', from: ms(3000) };

export const TRIES: readonly Try[] = [
  { id: 'way', steps: [turn(0, pays('meera', 'divya'))], ...ONE },
  {
    id: 'pending',
    // The switch asks again 21 s after the tap, and the phone a second later.
    steps: [cut, turn(TAP, pays('meera', 'divya')), hold(PENDING), turn(ms(20_000), repair)],
    ...ONE,
  },
  {
    id: 'returned',
    steps: [cut, turn(TAP, pays('divya', 'meera')), hold(PENDING), turn(ms(20_000), repair)],
    ...ONE,
  },
  {
    id: 'hasty',
    steps: [
      under('hasty'),
      first(blockOf(upi, ANSWERS_LOST)),
      turn(TAP, pays('meera', 'divya')),
      { after: ms(8000), deed: repair },
    ],
    ...ONE,
  },
  {
    id: 'two-phase',
    steps: [
      under('two-phase'),
      cut,
      turn(TAP, pays('meera', 'divya')),
      { after: ms(8000), deed: repair },
    ],
    ...ONE,
  },
];

const BEGINS = CUT.from - ms(8000);
const EVENING = { sight, look: 'bank-bengaluru-1', from: BEGINS };
const fast = first({ kind: 'speed', factor: 4 });
const at = (moment: Micros, deed?: Deed) => turn(moment - BEGINS, deed);
const FIRST_PENDING = CUT.from + ms(15_000);
const worst = hold(CUT.to - ms(2000) - BEGINS);
const over = { after: CUT.to + ms(20_000) - BEGINS, deed: { kind: 'watch' } } as const;

export const EVENING_TRIES: readonly Try[] = [
  {
    id: 'evening',
    steps: [fast, at(CUT.from), at(FIRST_PENDING), worst, at(CUT.to), over],
    ...EVENING,
  },
  {
    id: 'storm',
    steps: [under('storm'), fast, at(FIRST_PENDING), worst, at(CUT.to), over],
    ...EVENING,
    look: 'switch-hyderabad',
  },
  {
    id: 'storm-breaker',
    steps: [
      under('storm-breaker'),
      fast,
      at(CUT.from + ms(9000), pays('meera', 'divya')),
      hold(CUT.from + ms(10_000) - BEGINS),
      at(CUT.to),
      over,
    ],
    ...EVENING,
  },
];

export function told(simulation: Simulation) {
  const { money, tally, banks, signs, phones } = seenIn(simulation);
  const { replicas, scenario } = simulation;
  const balanceOf = (friend: Friend): number => {
    const bank = banks.find(({ account }) => account === ADDRESSES[friend])?.service;
    const index = Object.keys(scenario.services).indexOf(bank ?? '');
    const up = replicas.find(({ service, state }) => service === index && state);
    return (up && signs[up.slot]) ?? NaN;
  };
  const last = Object.values(phones).toSorted((a, b) => b.invokedAt - a.invokedAt)[0];
  const toldAt = last?.learned?.told ? last.learned.last!.at : (last?.finishedAt ?? 0);
  const { bystanders, ...counts } = tally;
  return {
    ...counts,
    made: money?.made ?? NaN,
    medianMs: median(simulation),
    others: bystanders?.asked ?? 0,
    othersAnswered: bystanders?.answered ?? 0,
    meera: balanceOf('meera'),
    divya: balanceOf('divya'),
    took: last ? Math.max(0, toldAt - last.invokedAt) : 0,
  };
}
