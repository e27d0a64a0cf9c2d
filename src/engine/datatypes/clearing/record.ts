/**
 * The data type of an account at a clearing centre, as in NEFT (India's batched bank transfers).
 * Payment orders are deduplicated by id, and wait in a queue for the next batch. Each order is
 * answered when its batch settles. The payer's balance is not checked until then, whereas real NEFT
 * debits the payer at once.
 */
import type { Content, Json, Micros, OperationId } from '../../model.ts';
import { actionFieldsOf } from '../record.ts';
import type { DataKind } from '../record.ts';

interface ClearedTransfer {
  readonly id: OperationId;
  /** The change to the balance, in rupees. It is always negative. */
  readonly amount: number;
  readonly status: 'queued' | 'done' | 'refused';
  /** When the batch containing this transfer was settled, by the clearing centre's clock. */
  readonly batch?: Micros;
}

interface Clearing {
  readonly balance: number;
  readonly postings: readonly ClearedTransfer[];
}

/** NEFT, India's batched bank transfer system, settles every half hour (RBI, December 2019). */
export const CLEARING_INTERVAL: Micros = 1_800_000_000;

export const clearingAccountOf = ({ data, is }: Content): Clearing =>
  (is as unknown as Clearing | undefined) ?? { balance: data ?? 0, postings: [] };
const contentOf = (clearing: Clearing): Content => ({
  data: clearing.balance,
  is: clearing as unknown as Json,
});

/** Settles the queued orders in arrival order, refusing those that the balance does not cover. */
function settleBatch({ balance: before, postings: all }: Clearing, batch: Micros): Clearing {
  let balance = before;
  const postings = all.map((posting): ClearedTransfer => {
    if (posting.status !== 'queued') return posting;
    const isCovered = balance + posting.amount >= 0;
    if (isCovered) balance += posting.amount;
    return { ...posting, status: isCovered ? 'done' : 'refused', batch };
  });
  return { balance, postings };
}

const batches = (every: Micros): NonNullable<DataKind['batches']> => ({
  every,
  first: (content) =>
    clearingAccountOf(content).postings.find(({ status }) => status === 'queued')?.id,
});

/** The data type of an account at a clearing centre, which settles payment orders in batches. */
export const clearingKind: DataKind = {
  name: 'clearing',
  acts: [],
  serves: ['order'],
  initial: (written) => contentOf({ balance: written, postings: [] }),
  change: (seen, request, { id = 0 }) => {
    const { balance, postings } = clearingAccountOf(seen);
    const batch = actionFieldsOf(request, 'batch');
    if (batch) return contentOf(settleBatch({ balance, postings }, Number(batch['at'])));
    const order = actionFieldsOf(request, 'order');
    if (!order) return null;
    if (postings.some((posting) => posting.id === id)) return seen;
    const queued = { id, amount: -Number(order['amount']), status: 'queued' } as const;
    return contentOf({ balance, postings: [...postings, queued] });
  },
  storedResult: (content, id, request) => {
    if (actionFieldsOf(request, 'batch')) return 'ok';
    const status = clearingAccountOf(content).postings.find((posting) => posting.id === id)?.status;
    if (status === 'refused') return 'insufficient';
    return status === 'done' ? 'ok' : null;
  },
  batches: batches(CLEARING_INTERVAL),
  under: ({ every }) => (every === undefined ? {} : { batches: batches(every) }),
};
