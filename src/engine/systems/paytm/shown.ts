/** What there is to try with the wallet, a card and NEFT, and what a run of them comes to. */
import type { OperationRecord } from '../../history/history.ts';
import type { Micros } from '../../model.ts';
import { billOf, rupeesOf } from '../../scenario/bill.ts';
import type { ConflictKind } from '../../scenario/bill.ts';
import { booksIn } from '../../scenario/books.ts';
import type { Way } from '../../scenario/books.ts';
import { ms } from '../../scenario/common.ts';
import type { Simulation } from '../../scenario/simulation.ts';
import { apartIn } from '../apart.ts';
import type { Deed, Try } from '../system.ts';
import { ACCOUNT, CARD, CUT, IN_WALLET, NORTH_OFF, WALLET, pays } from './scenario.ts';

const step = (after: Micros, deed: Deed) => ({ after, deed });
const turn = (after: Micros, deed: Deed) => ({ after, deed, turns: true }) as const;
const under = (name: string) => step(0, { kind: 'strategy', name });
const cut = step(0, { kind: 'cut', fibres: NORTH_OFF });
/** Else time would be slowed for each time that a sale or an order is sent again. */
const realTime = step(0, { kind: 'speed', factor: 1 });
const repair = { kind: 'repair' } as const;

/** Every service has a leader by then, and nobody else pays for a while. */
const EARLY = ms(2000);
const WALLETS = { sight: { service: 'wallet', key: WALLET }, look: 'delhi', from: EARLY };

/** The south has had the time to elect a leader, if it needs one. */
const BOTH_PAY = [
  cut,
  step(ms(2000), pays('divya', 200)),
  turn(ms(3000), pays('kabir', 200)),
  turn(ms(6500), repair),
];

export const TRIES: readonly Try[] = [
  { id: 'both', steps: BOTH_PAY, ...WALLETS },
  { id: 'later-wins', steps: [under('later-wins'), ...BOTH_PAY], ...WALLETS },
  {
    id: 'shared-out',
    steps: [
      under('shared-out'),
      cut,
      step(ms(2000), pays('divya', 50)),
      turn(ms(3000), pays('kabir', 200)),
      step(ms(6500), repair),
    ],
    ...WALLETS,
  },
  { id: 'majority', steps: [under('majority'), ...BOTH_PAY], ...WALLETS },
  {
    id: 'card',
    steps: [
      realTime,
      cut,
      step(ms(2000), pays('divya-card', 400)),
      turn(ms(3000), pays('kabir-card', 300)),
      turn(ms(8500), repair),
    ],
    ...WALLETS,
    sight: { service: 'cards', key: CARD },
  },
  {
    id: 'neft',
    // Her order goes with the batch of 10 s, his with that of 20 s.
    from: ms(6000),
    steps: [
      realTime,
      cut,
      step(ms(1500), pays('divya-neft', 400)),
      turn(ms(2000), pays('kabir-neft', 300)),
      turn(ms(7000), repair),
      step(ms(10_000), { kind: 'watch' }),
    ],
    sight: { service: 'neft', key: ACCOUNT },
    look: 'delhi',
  },
  {
    id: 'crowd',
    steps: [
      step(0, { kind: 'speed', factor: 4 }),
      cut,
      turn(CUT.to - CUT.from, repair),
      // The batch of 60 s pays the last orders.
      step(ms(36_000), { kind: 'watch' }),
    ],
    ...WALLETS,
    from: CUT.from,
  },
];

const isPaid = ({ outcome }: OperationRecord): boolean => outcome === 'ok';

export function told(simulation: Simulation) {
  const books = booksIn(simulation);
  const { conflicts } = billOf(simulation, books);
  const found = (kind: ConflictKind, key?: string) =>
    conflicts.filter((one) => one.kind === kind && (key ?? one.key) === one.key);
  const by = (way: Way) =>
    books
      .flatMap((book) => (book.way === way ? book.asked : []))
      .filter(({ outcome }) => outcome !== null);
  const { asked: isApart } = apartIn(simulation);
  const [wallet, card, neft] = [by('wallet'), by('card'), by('neft')];
  const times = wallet
    .filter(isPaid)
    .map(({ invokedAt, finishedAt }) => finishedAt - invokedAt)
    .sort((a, b) => a - b);
  const family = books.find(({ key }) => key === WALLET);
  const [late] = found('late', ACCOUNT);
  return {
    asked: wallet.length,
    answered: wallet.filter((one) => isPaid(one) || one.outcome === 'declined').length,
    median: times[Math.floor(times.length / 2)] ?? 0,
    // On the side that was cut off.
    walletAsked: wallet.filter(isApart).length,
    walletPaid: wallet.filter(isApart).filter(isPaid).length,
    cardAsked: card.filter(isApart).length,
    cardPaid: card.filter(isApart).filter(isPaid).length,
    neftAsked: neft.filter(isApart).length,
    neftPaid: neft.filter(isApart).filter(isPaid).length,
    wallets: books.filter(({ way }) => way === 'wallet').length,
    belowZero: found('below-zero').length,
    owed: rupeesOf(found('below-zero')),
    forgotten: rupeesOf(found('forgotten')),
    // Of Kabir and Divya.
    had: family?.first ?? IN_WALLET,
    tried: family?.asked.length ?? 0,
    left: family?.balance ?? IN_WALLET,
    paid: family?.asked.filter(isPaid).length ?? 0,
    neverTaken: rupeesOf(found('forgotten', WALLET)),
    shopLacks: rupeesOf(found('declined', CARD)),
    waited: late ? late.paidAt! - late.payments[0]!.at : 0,
  };
}
