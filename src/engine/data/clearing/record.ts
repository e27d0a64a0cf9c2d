/**
 * An account at a clearing centre, as in NEFT: orders are collected, and paid together with the next batch.
 * Each is kept by its id, so it is paid once however often it is handed in; whoever hands one in is answered
 * when its batch is settled. The balance is checked only then, whereas real NEFT debits the payer at once.
 */
import type { Content, Json, Micros, OperationId } from '../../model.ts';
import { fieldsOf } from '../record.ts';
import type { Kind } from '../record.ts';

export interface Cleared {
  readonly id: OperationId;
  /** Rupees that it adds to the balance: below 0. */
  readonly amount: number;
  readonly fate: 'queued' | 'done' | 'refused';
  /** When its batch was settled, by the centre's clock. */
  readonly batch?: Micros;
}

interface Clearing {
  readonly balance: number;
  readonly postings: readonly Cleared[];
}

/** NEFT settles every half hour (RBI, December 2019). */
export const BATCH: Micros = 1_800_000_000;

export const clearingOf = ({ data, is }: Content): Clearing =>
  (is as unknown as Clearing | undefined) ?? { balance: data ?? 0, postings: [] };
const contentOf = (clearing: Clearing): Content => ({
  data: clearing.balance,
  is: clearing as unknown as Json,
});

/** In the order in which they came, as far as the money lasts. */
function settled({ balance: before, postings: all }: Clearing, batch: Micros): Clearing {
  let balance = before;
  const postings = all.map((posting): Cleared => {
    if (posting.fate !== 'queued') return posting;
    const isCovered = balance + posting.amount >= 0;
    if (isCovered) balance += posting.amount;
    return { ...posting, fate: isCovered ? 'done' : 'refused', batch };
  });
  return { balance, postings };
}

const batches = (every: Micros): NonNullable<Kind['batches']> => ({
  every,
  first: (content) => clearingOf(content).postings.find(({ fate }) => fate === 'queued')?.id,
});

export const clearing: Kind = {
  name: 'clearing',
  // Only order books ask for them: a customer's phone offers none.
  acts: [],
  serves: ['order'],
  initial: (written) => contentOf({ balance: written, postings: [] }),
  change: (seen, asked, { id = 0 }) => {
    const { balance, postings } = clearingOf(seen);
    const batch = fieldsOf(asked, 'batch');
    if (batch) return contentOf(settled({ balance, postings }, Number(batch['at'])));
    const order = fieldsOf(asked, 'order');
    if (!order) return null;
    if (postings.some((posting) => posting.id === id)) return seen;
    const queued = { id, amount: -Number(order['amount']), fate: 'queued' } as const;
    return contentOf({ balance, postings: [...postings, queued] });
  },
  told: (content, id, asked) => {
    if (fieldsOf(asked, 'batch')) return 'ok';
    const fate = clearingOf(content).postings.find((posting) => posting.id === id)?.fate;
    if (fate === 'refused') return 'insufficient';
    return fate === 'done' ? 'ok' : null;
  },
  batches: batches(BATCH),
  under: ({ every }) => (every === undefined ? {} : { batches: batches(every) }),
};
