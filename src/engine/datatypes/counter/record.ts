/**
 * The data type of a counter for likes, stars or stock. A replica never subtracts more than the
 * value that it sees, but concurrent decrements can drive the total below zero.
 */
import type { Content, Json } from '../../model.ts';
import type { RequestedChange, DataKind } from '../record.ts';
import {
  EMPTY_PN_COUNTER,
  addToCounter,
  joinCounters,
  joinCountersBySumming,
  counterTotal,
} from './state.ts';
import type { PnCounter } from './state.ts';

export interface CounterState extends PnCounter {
  /** The initial value from the scenario, equal on all replicas. */
  readonly from: number;
}

export const counterStateOf = ({ data, is }: Content): CounterState =>
  (is as unknown as CounterState | undefined) ?? { ...EMPTY_PN_COUNTER, from: data ?? 0 };
/**
 * Converts a counter's state to the content that a replica stores, which includes the counter's
 * total.
 */
export const counterContentOf = (state: CounterState): Content => ({
  data: state.from + counterTotal(state),
  is: state as unknown as Json,
});

const joinContentsWith =
  (merge: typeof joinCounters) =>
  (a: Content, b: Content): Content => {
    const state = counterStateOf(a);
    const other = counterStateOf(b);
    return counterContentOf({ ...merge(state, other), from: state.from });
  };

/**
 * Measures lost updates. Returns how far the counter is below the lowest value that `requests`
 * could produce.
 */
function missingFromCounter(
  content: Content,
  requests: readonly RequestedChange[],
  first: Content,
): number {
  const least = requests.reduce((sum, { change, outcome }) => {
    if (change.kind === 'act' || outcome === 'failed' || outcome === 'declined') return sum;
    const amount = change.kind === 'add' ? change.amount : -change.amount;
    return sum + (outcome === 'ok' ? amount : Math.min(0, amount));
  }, first.data ?? 0);
  return Math.max(0, least - (content.data ?? 0));
}

export const counterKind: DataKind = {
  name: 'counter',
  initial: (written) => counterContentOf({ ...EMPTY_PN_COUNTER, from: written }),
  change: (seen, change, { replica }) => {
    const state = counterStateOf(seen);
    if (change.kind === 'act') return null;
    if (change.kind === 'pay' && state.from + counterTotal(state) < change.amount) return null;
    const amount = change.kind === 'add' ? change.amount : -change.amount;
    return counterContentOf({ ...state, ...addToCounter(state, replica, amount) });
  },
  join: joinContentsWith(joinCounters),
  missing: missingFromCounter,
  mistakes: { 'adds-when-merging': { join: joinContentsWith(joinCountersBySumming) } },
};
