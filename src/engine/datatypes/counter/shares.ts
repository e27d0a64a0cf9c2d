/**
 * A bounded counter without transfers (Balegas et al. 2015): the stock is split up front and each replica sells
 * only its own share. Nothing is oversold, but one replica may refuse while another has stock.
 *
 * After a switch of consistency mode no replica knows how much stock is left, so each records a snapshot of its
 * counter:
 * - replicas that now sell independently split the remaining stock only once they have all the snapshots;
 * - a replicated log sells the remaining stock minus the shares of replicas whose snapshots it lacks.
 *
 * The cost: while a replica stays partitioned across a switch to independent selling, no replica can sell.
 */
import type { Content, ReplicaId } from '../../model.ts';
import { takenBy } from '../record.ts';
import type { ReachablePeers, ChangeContext, Kind, ModeSwitchContext } from '../record.ts';
import { gainOf, give, joinTransfers } from './transfers.ts';
import type { RightsTransfers } from './transfers.ts';
import { contentOf, counter, counterStateOf } from './record.ts';
import type { CounterState } from './record.ts';
import { EMPTY, join, netOf, total } from './state.ts';
import type { PnCounter } from './state.ts';

/** Counter snapshots that replicas exchange after a consistency mode switch, to learn how much stock is left. */
interface SwitchSnapshots extends PnCounter {
  readonly since: ModeSwitchContext['since'];
  readonly replicaCount: number;
  readonly of: readonly ReplicaId[];
}

interface Shared extends CounterState {
  /** The replicas' counter snapshots from the last switch to a mode in which they sell without coordinating. */
  readonly versions?: SwitchSnapshots;
  /** The counter snapshots that replicas exchanged at the last switch to a log-based mode such as Raft, if any. */
  readonly log?: SwitchSnapshots;
  readonly gifts?: RightsTransfers;
}

const sharedOf = (content: Content): Shared => counterStateOf(content);

const isWhole = ({ of, replicaCount }: SwitchSnapshots): boolean => of.length === replicaCount;

/** The stock that a replica may sell without coordination. */
function partOf(state: Shared, replica: ReplicaId, replicaCount: number): number {
  const { from, versions, gifts } = state;
  if (versions && !isWhole(versions)) return 0;
  const then = versions ?? EMPTY;
  const left = from + total(then);
  const part = Math.floor(left / replicaCount) + (replica < left % replicaCount ? 1 : 0);
  const gain = gainOf(gifts, versions?.since ?? 0, replica);
  return part + gain + netOf(state, replica) - netOf(then, replica);
}

/**
 * The stock that is safe to sell after a switch to Raft. Before the switch, each replica sold from its own share. A
 * replica that has not yet reported its sales is assumed to have sold all of that share.
 */
function commonIn(state: Shared): number {
  const { from, log, versions } = state;
  const left = from + total(state);
  if (!log || isWhole(log)) return left;
  // The replicas' shares of the stock are computed from the snapshots in `versions`. If any is missing, the shares are
  // unknown, so sell nothing.
  if (versions && !isWhole(versions)) return 0;
  const unheard = Array.from({ length: log.replicaCount }, (_, replicaId) => replicaId).filter(
    (replicaId) => !log.of.includes(replicaId),
  );
  return unheard.reduce((sum, replicaId) => sum - partOf(state, replicaId, log.replicaCount), left);
}

/** Merges two sets of replica snapshots. If they come from different mode switches, keeps only the newer set. */
function joined(
  a: SwitchSnapshots | undefined,
  b: SwitchSnapshots | undefined,
): SwitchSnapshots | undefined {
  if (!a || !b || a.since !== b.since) return (a?.since ?? -1) > (b?.since ?? -1) ? a : b;
  const of = [...new Set([...a.of, ...b.of])].sort((one, other) => one - other);
  return { ...a, ...join(a, b), of };
}

function withSnapshot(
  state: Shared,
  { to, replica, since, replicaCount }: ModeSwitchContext,
): Shared {
  const { up, down } = state;
  return { ...state, [to]: { since, replicaCount, of: [replica], up, down } };
}

const mayTake = (content: Content, { replica, replicaCount }: ChangeContext): number => {
  const state = sharedOf(content);
  return replicaCount === undefined ? commonIn(state) : partOf(state, replica, replicaCount);
};

export const shares: Kind = {
  ...counter,
  name: 'shares',
  shareOf: mayTake,
  change: (seen, change, at) =>
    takenBy(change) > Math.max(0, mayTake(seen, at)) ? null : counter.change(seen, change, at),
  limited: (seen, change) => (takenBy(change) > (seen.data ?? 0) ? null : { why: 'share-limit' }),
  join: (a, b) => {
    const ours = sharedOf(a);
    const theirs = sharedOf(b);
    const versions = joined(ours.versions, theirs.versions);
    const log = joined(ours.log, theirs.log);
    const gifts = joinTransfers(ours.gifts, theirs.gifts);
    const all = {
      ...counterStateOf(counter.join!(a, b)),
      ...(versions && { versions }),
      ...(log && { log }),
      ...(gifts && { gifts }),
    };
    return contentOf(all);
  },
  move: (content, moving) => contentOf(withSnapshot(sharedOf(content), moving)),
};

/**
 * Rebalances a bounded counter: this replica gives some of its spending rights to each reachable replica that has
 * fewer.
 */
function levelled(
  content: Content,
  { replica, replicaCount, heard }: ReachablePeers,
): Content | null {
  const state = sharedOf(content);
  const own = partOf(state, replica, replicaCount);
  const amounts = heard
    .map((other) => {
      const difference = own - Math.max(0, partOf(state, other, replicaCount));
      return [other, Math.floor(difference / (heard.length + 1))] as const;
    })
    .filter(([, amount]) => amount > 0);
  if (amounts.length === 0) return null;
  const gifts = give(state.gifts, state.versions?.since ?? 0, replica, amounts);
  const after: Shared = { ...state, gifts };
  return contentOf(after);
}

/** A bounded counter whose replicas pass unused spending rights to reachable replicas that need them. */
export const rights: Kind = { ...shares, tend: levelled };
