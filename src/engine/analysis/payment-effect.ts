/**
 * Finds out whether a payment took effect although its client got no answer. The client cannot know
 * this, but the simulator can, because it sees the state of the replicas.
 */
import type { OperationRecord } from '../history/history.ts';
import type { ReplicaView } from '../kernel/ports.ts';
import { branchRankOf } from '../measure/branches.ts';
import { INITIAL_VERSION_ID } from '../model.ts';
import { PaymentTracker } from '../simulation/payment-watch.ts';
import type { TrackedPayment } from '../simulation/payment-watch.ts';
import type { Simulation } from '../simulation/simulation.ts';

/**
 * Whether an unanswered payment took effect (`result`), and the reason (`why`). `host` and `hosts`
 * are the replicas to which the reason refers.
 */
export type PaymentEffect =
  /** The leader `host` committed the payment in the same term in which it accepted the payment. */
  | { readonly result: 'paid'; readonly why: 'committed'; readonly host: string }
  /**
   * `host` held the payment's log entry from an earlier term, was elected leader, and committed the
   * entry.
   */
  | { readonly result: 'paid'; readonly why: 'inherited'; readonly host: string }
  /** In a protocol without a log, the payment has reached every running replica. */
  | { readonly result: 'paid'; readonly why: 'spread' }
  /**
   * The payment's log entry was committed, but the payment was declined because the balance was too
   * low.
   */
  | { readonly result: 'dropped'; readonly why: 'declined' }
  | { readonly result: 'dropped'; readonly why: 'never-stored' }
  /** `hosts` held the payment's log entry, but `host` was elected leader without that entry. */
  | {
      readonly result: 'dropped';
      readonly why: 'outvoted';
      readonly host: string;
      readonly hosts: readonly string[];
    }
  /**
   * `hosts` held the payment, but a newer write overwrote it without having seen it. This happens
   * only in a protocol without a log.
   */
  | { readonly result: 'dropped'; readonly why: 'overwritten'; readonly hosts: readonly string[] }
  /** `hosts` hold the payment, and it is not yet decided whether it will take effect. */
  | { readonly result: 'open'; readonly why: 'held'; readonly hosts: readonly string[] };

const hostOf = ({ scenario, replicas }: Simulation, slot: number): string =>
  scenario.hosts[replicas[slot]!.host]!.id;

/**
 * Returns what happened to an unanswered payment. Returns null if that cannot be determined, for
 * example while the payment is still in flight, after a mode switch or a forced failover, or if a
 * bug is injected into Raft.
 */
export function paymentEffectOf(
  simulation: Simulation,
  payment: OperationRecord,
): PaymentEffect | null {
  const service = Object.keys(simulation.scenario.services).indexOf(payment.service);
  const replicas = simulation.replicas.filter((replica) => replica.service === service);
  const { marks } = simulation.writes.ofService(service);
  const isSwitched = marks.at(0)?.kind === 'switch' && marks.at(0)!.at >= payment.invokedAt;
  const hasBug = simulation.scenario.services[payment.service]!.raft?.bug !== undefined;
  if (isSwitched || hasBug || replicas.some((replica) => branchRankOf(replica) > 0)) return null;
  const watch = simulation.observer(PaymentTracker)!;
  const watched = watch.find(payment.id);
  if (!watched && watch.mayHaveArrived(payment.id)) return null;
  if (!watched?.holders.length) {
    const isOnItsWay = simulation
      .flights(0)
      .some(({ serves, death }) => serves === payment.id && !death);
    return isOnItsWay ? null : { result: 'dropped', why: 'never-stored' };
  }
  if (watched.entry) return effectInLog(simulation, watched);
  const { agreesBy } = replicas[0]!.protocol;
  const isRecorded = agreesBy === 'versions' && simulation.writes.covers(service);
  return isRecorded ? effectInVersions(simulation, watched, replicas) : null;
}

const holdersOf = (simulation: Simulation, { holders }: TrackedPayment): string[] =>
  holders.map(({ slot }) => hostOf(simulation, slot));

function effectInLog(simulation: Simulation, payment: TrackedPayment): PaymentEffect | null {
  const { committed, dropped, applied } = payment;
  const hosts = holdersOf(simulation, payment);
  if (committed) {
    if (applied !== 'ok') return applied ? { result: 'dropped', why: 'declined' } : null;
    const why = committed.isInherited ? 'inherited' : 'committed';
    return { result: 'paid', why, host: hostOf(simulation, committed.slot) };
  }
  return dropped
    ? { result: 'dropped', why: 'outvoted', host: hostOf(simulation, dropped.slot), hosts }
    : { result: 'open', why: 'held', hosts };
}

function effectInVersions(
  simulation: Simulation,
  payment: TrackedPayment,
  replicas: readonly ReplicaView[],
): PaymentEffect | null {
  const { writes } = simulation;
  const { versions } = writes.ofService(payment.service);
  const position = versions.positionOf(payment.id);
  if (position === undefined) return null;
  const name = Object.keys(simulation.scenario.services)[payment.service]!;
  const owners = simulation.replicaHosts(name, payment.key);
  const holding = replicas.filter(({ id }) => versions.is('has', position, id));
  if (holding.length === 0)
    return { result: 'dropped', why: 'overwritten', hosts: holdersOf(simulation, payment) };
  // `isBehind` is true for a replica that is down and holds only an older version. Such a replica
  // cannot undo the payment when it restarts, so `hasSpread` does not wait for it.
  const isBehind = ({ slot, up }: ReplicaView): boolean => {
    const latest = writes.ofReplica(slot).latest.get(payment.key) ?? INITIAL_VERSION_ID;
    const at = versions.positionOf(latest);
    return !up && (at === undefined || holding.some(({ id }) => versions.is('has', at, id)));
  };
  const hasSpread =
    holding.some(({ up }) => up) &&
    replicas.every(
      (replica) =>
        holding.includes(replica) ||
        !owners.includes(hostOf(simulation, replica.slot)) ||
        isBehind(replica),
    );
  return hasSpread
    ? { result: 'paid', why: 'spread' }
    : { result: 'open', why: 'held', hosts: holding.map(({ slot }) => hostOf(simulation, slot)) };
}
