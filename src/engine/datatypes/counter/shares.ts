/**
 * A bounded counter (Balegas et al. 2015). The stock is split among the replicas in advance, and
 * each replica sells only its own share. Nothing is oversold, but one replica may refuse a sale
 * while another still has stock.
 *
 * After a switch of consistency mode, no replica knows how much stock is left, because it may not
 * have heard of the others' latest sales. So each replica records a snapshot of its counter for the
 * others. What happens next depends on the new mode:
 * - If the replicas sell independently, they wait for all the snapshots and then split the
 *   remaining stock. While one replica is cut off, its snapshot is missing and no replica can sell.
 * - If the replicas share a replicated log, they can sell at once. But a replica whose snapshot is
 *   missing may have sold its whole share, so that share is not offered for sale.
 */
import type { Content, ReplicaId } from '../../model.ts';
import { amountSubtractedBy } from '../record.ts';
import type { ReachablePeers, ChangeContext, DataKind, ModeSwitchContext } from '../record.ts';
import { netRightsReceived, recordRightsTransfer, joinTransfers } from './transfers.ts';
import type { RightsTransfers } from './transfers.ts';
import { counterContentOf, counterKind, counterStateOf } from './record.ts';
import type { CounterState } from './record.ts';
import { EMPTY_PN_COUNTER, joinCounters, netChangeByReplica, counterTotal } from './state.ts';
import type { PnCounter } from './state.ts';

/** Counter snapshots that replicas exchange after a consistency mode switch, to learn how much stock is left. */
interface SwitchSnapshots extends PnCounter {
  readonly since: ModeSwitchContext['since'];
  readonly replicaCount: number;
  /** The replicas whose snapshots have been merged into this record. */
  readonly of: readonly ReplicaId[];
}

interface BoundedCounterState extends CounterState {
  /**
   * The counter snapshots from the last switch to a mode in which each replica sells independently.
   */
  readonly versions?: SwitchSnapshots;
  /** The counter snapshots that replicas exchanged at the last switch to a log-based mode such as Raft, if any. */
  readonly log?: SwitchSnapshots;
  /**
   * The transfers of spending rights between replicas. A spending right lets a replica sell one
   * unit of the stock.
   */
  readonly gifts?: RightsTransfers;
}

const boundedStateOf = (content: Content): BoundedCounterState => counterStateOf(content);

const hasAllSnapshots = ({ of, replicaCount }: SwitchSnapshots): boolean =>
  of.length === replicaCount;

/** Returns the stock that a replica may sell without coordination. */
function remainingShareOf(
  state: BoundedCounterState,
  replica: ReplicaId,
  replicaCount: number,
): number {
  const { from, versions, gifts } = state;
  if (versions && !hasAllSnapshots(versions)) return 0;
  const atSwitch = versions ?? EMPTY_PN_COUNTER;
  const left = from + counterTotal(atSwitch);
  const part = Math.floor(left / replicaCount) + (replica < left % replicaCount ? 1 : 0);
  const gain = netRightsReceived(gifts, versions?.since ?? 0, replica);
  return part + gain + netChangeByReplica(state, replica) - netChangeByReplica(atSwitch, replica);
}

/**
 * Returns the stock that is safe to sell after a switch to Raft. Before the switch, each replica
 * sold from its own share. A replica that has not yet reported its sales is assumed to have sold
 * all of that share.
 */
function stockAvailableToLog(state: BoundedCounterState): number {
  const { from, log, versions } = state;
  const left = from + counterTotal(state);
  if (!log || hasAllSnapshots(log)) return left;
  // `versions` holds the snapshots from the switch to independent selling, which determine each
  // replica's share. If one of these snapshots is missing, the shares are unknown, so sell nothing.
  if (versions && !hasAllSnapshots(versions)) return 0;
  const unreported = Array.from({ length: log.replicaCount }, (_, replicaId) => replicaId).filter(
    (replicaId) => !log.of.includes(replicaId),
  );
  return unreported.reduce(
    (sum, replicaId) => sum - remainingShareOf(state, replicaId, log.replicaCount),
    left,
  );
}

/** Merges two sets of replica snapshots. If they come from different mode switches, keeps only the newer set. */
function joinSnapshots(
  a: SwitchSnapshots | undefined,
  b: SwitchSnapshots | undefined,
): SwitchSnapshots | undefined {
  if (!a || !b || a.since !== b.since) return (a?.since ?? -1) > (b?.since ?? -1) ? a : b;
  const of = [...new Set([...a.of, ...b.of])].sort((left, other) => left - other);
  return { ...a, ...joinCounters(a, b), of };
}

function withSnapshot(
  state: BoundedCounterState,
  { to, replica, since, replicaCount }: ModeSwitchContext,
): BoundedCounterState {
  const { up, down } = state;
  return { ...state, [to]: { since, replicaCount, of: [replica], up, down } };
}

const sellableStock = (content: Content, { replica, replicaCount }: ChangeContext): number => {
  const state = boundedStateOf(content);
  return replicaCount === undefined
    ? stockAvailableToLog(state)
    : remainingShareOf(state, replica, replicaCount);
};

/** A bounded counter whose replicas keep their fixed shares, and never transfer spending rights. */
export const fixedSharesKind: DataKind = {
  ...counterKind,
  name: 'shares',
  shareOf: sellableStock,
  change: (seen, change, at) =>
    amountSubtractedBy(change) > Math.max(0, sellableStock(seen, at))
      ? null
      : counterKind.change(seen, change, at),
  limited: (seen, change) =>
    amountSubtractedBy(change) > (seen.data ?? 0) ? null : { why: 'share-limit' },
  join: (a, b) => {
    const ours = boundedStateOf(a);
    const theirs = boundedStateOf(b);
    const versions = joinSnapshots(ours.versions, theirs.versions);
    const log = joinSnapshots(ours.log, theirs.log);
    const gifts = joinTransfers(ours.gifts, theirs.gifts);
    const all = {
      ...counterStateOf(counterKind.join!(a, b)),
      ...(versions && { versions }),
      ...(log && { log }),
      ...(gifts && { gifts }),
    };
    return counterContentOf(all);
  },
  move: (content, moving) => counterContentOf(withSnapshot(boundedStateOf(content), moving)),
};

/**
 * Rebalances a bounded counter: this replica gives some of its spending rights to each reachable replica that has
 * fewer.
 */
function rebalanceRights(
  content: Content,
  { replica, replicaCount, heard }: ReachablePeers,
): Content | null {
  const state = boundedStateOf(content);
  const own = remainingShareOf(state, replica, replicaCount);
  const amounts = heard
    .map((other) => {
      const difference = own - Math.max(0, remainingShareOf(state, other, replicaCount));
      return [other, Math.floor(difference / (heard.length + 1))] as const;
    })
    .filter(([, amount]) => amount > 0);
  if (amounts.length === 0) return null;
  const gifts = recordRightsTransfer(state.gifts, state.versions?.since ?? 0, replica, amounts);
  const after: BoundedCounterState = { ...state, gifts };
  return counterContentOf(after);
}

/** A bounded counter whose replicas pass unused spending rights to reachable replicas that need them. */
export const transferableSharesKind: DataKind = { ...fixedSharesKind, tend: rebalanceRights };
