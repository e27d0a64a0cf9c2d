/**
 * Finds the reason why a request went unanswered, in two stages.
 *
 * `unreachableReasonOf` checks whether a crash or a network fault separated the request from something
 * that it needed: its replica, a quorum, the leader or another service. If not, `reasonWhenReachable`
 * looks for other causes, such as overload, an election, a false suspicion or contention. In both
 * stages the first reason that applies is returned, so the order of the checks matters.
 */
import type { OperationRecord } from '../../../engine/history/history.ts';
import type { UnsentRequest } from '../../../engine/history/request-log.ts';
import type { Slot } from '../../../engine/kernel/ports.ts';
import type { AnyRequest } from '../../../engine/measure/outcomes/judge.ts';
import type { Key, Micros, OperationId } from '../../../engine/model.ts';
import type { Simulation } from '../../../engine/simulation/simulation.ts';
import type { UnansweredReason } from './classes.ts';
import type { ConnectivityObserver, ConnectivityPeriod } from './connectivity.ts';
import type { ElectionObserver } from './elections.ts';
import type { EvidenceObserver, MessageFault } from './evidence.ts';
import type { SuspicionObserver } from './suspicions.ts';
import { ALERT_TICK_MICROS } from './targets.ts';
import { isAbandoned } from './abandoned.ts';

interface RunObservers {
  readonly simulation: Simulation;
  readonly connectivity: ConnectivityObserver;
  readonly elections: ElectionObserver;
  readonly evidence: EvidenceObserver;
  readonly suspicions: SuspicionObserver;
  readonly ticks: readonly {
    readonly queueDelayByService: readonly number[];
    readonly isSlowed: boolean;
  }[];
}

type Attempt = Pick<
  OperationRecord,
  'id' | 'service' | 'replica' | 'op' | 'place' | 'invokedAt' | 'finishedAt' | 'why' | 'reply'
>;

/**
 * The failure reasons which mean that the system was unavailable. Any other reason means that it
 * enforced a limit, such as a spending cap.
 */
const NOT_LIMITS = ['timed-out', 'no-leader', 'stepped-down', 'no-quorum', 'overload', 'switched'];
const isLimit = ({ why }: Attempt): boolean => !NOT_LIMITS.includes(why ?? 'timed-out');

function slotOf({ connectivity }: RunObservers, { service, replica }: Attempt): Slot {
  return connectivity.world.services.find(({ name }) => name === service)!.slots[replica]!;
}

/**
 * Returns what replica `slot` cannot reach in the network state `epoch`: a quorum or the leader.
 * Returns null if it can reach both.
 */
function lackOf(
  { simulation, connectivity }: RunObservers,
  epoch: ConnectivityPeriod,
  slot: Slot,
  key: Key,
  isRead: boolean,
): UnansweredReason | null {
  const { name, slots } = connectivity.world.services[connectivity.world.slots[slot]!.service]!;
  const reached = slots.filter((other) => connectivity.reaches(epoch, slot, other));
  const leaders = epoch.leaders.filter((leader) => slots.includes(leader));
  if (leaders.some((leader) => reached.includes(leader))) return null;
  const idOf = (replica: Slot): string =>
    simulation.scenario.hosts[connectivity.world.slots[replica]!.host]!.id;
  const hosts = reached.map(idOf);
  const declared = simulation.abilities(name, key, hosts)?.[reached.indexOf(slot)];
  if (declared) return declared.read && (isRead || declared.write) ? null : 'no-quorum';
  const hasMajority = simulation
    .deciders(name, key, hosts)
    .every((group) => 2 * group.filter((host) => hosts.includes(host)).length > group.length);
  return hasMajority ? (leaders.length > 0 ? 'leader-unreachable' : null) : 'no-quorum';
}

/**
 * Returns the crash or network fault that explains an unanswered request, such as an unreachable
 * quorum, or null if there is none.
 */
export function unreachableReasonOf(
  watched: RunObservers,
  record: Attempt,
): UnansweredReason | null {
  const { connectivity, evidence } = watched;
  const { services, slots } = connectivity.world;
  const { op, reply, place } = record;
  const slot = slotOf(watched, record);
  const epochs = connectivity.during(record.invokedAt, record.finishedAt);
  if (epochs.some(({ isLiveByReplica }) => !isLiveByReplica[slot])) return 'replica-down';
  if (
    epochs.some(
      ({ componentOfSite }) => componentOfSite[place] !== componentOfSite[slots[slot]!.site],
    )
  )
    return 'replica-unreachable';
  const { messageFaults, calls } = evidence.forRequest(record.id);
  const peersOf = (replica: Slot): readonly Slot[] => services[slots[replica]!.service]!.slots;
  for (const epoch of epochs) {
    const lack = lackOf(watched, epoch, slot, op.key, op.f === 'read');
    if (lack) return lack;
    // Also check the quorum size reported in the reply: a policy rule may have raised it above the configured size.
    const reached = peersOf(slot).filter((peer) => connectivity.reaches(epoch, slot, peer));
    if (reached.length < (reply?.gathered?.need ?? 0)) return 'no-quorum';
    const serves = (from: Slot, to: Slot): boolean =>
      connectivity.reaches(epoch, from, to) && !lackOf(watched, epoch, to, op.key, false);
    const isCutOff = ([from, to]: (typeof calls)[number]): boolean =>
      epoch.isLiveByReplica[from]! && !peersOf(to).some((peer) => serves(from, peer));
    if (calls.some(isCutOff)) return 'service-unreachable';
  }
  if (record.why === 'timed-out' && messageFaults.has('lost')) return 'messages-lost';
  const isPartitioned = (epoch: ConnectivityPeriod): boolean =>
    slots.some((_, other) => !connectivity.reaches(epoch, slot, other));
  return isLimit(record) && epochs.some(isPartitioned) ? 'partition-limit' : null;
}

/**
 * Like `unreachableReasonOf`, but for a single moment during a request's wait. To learn which other
 * services the request needs, it looks at the calls that operation `id` made.
 */
export function unreachableReasonAt(
  watched: RunObservers,
  request: AnyRequest,
  time: Micros,
  id: OperationId = 'id' in request ? request.id : 0,
): UnansweredReason | null {
  const { service, replica, op, place } = request;
  return unreachableReasonOf(watched, {
    id,
    service,
    replica,
    op,
    place,
    invokedAt: time,
    finishedAt: time,
  });
}

/**
 * Returns why a request was never sent. When the request was due, its client was still waiting for
 * the operation `blocking`. So the reason is whatever was delaying that operation at the time.
 */
export function skippedRequestReason(
  watched: RunObservers,
  request: UnsentRequest,
  blocking: OperationId,
): UnansweredReason {
  const outOfReach = unreachableReasonAt(watched, request, request.dueAt, blocking);
  if (outOfReach) return outOfReach;
  return watched.evidence.forRequest(blocking).messageFaults.has('full')
    ? 'queue-full'
    : 'client-busy';
}

/** A timeout is blamed on queueing if a service's queueing delay exceeded this fraction of the client's wait. */
const QUEUE_SHARE = 0.1;
/** How long (µs) a lost message can still do harm, e.g. by stalling a connection or causing an election. */
const AFTER_LOSS = 2_000_000;

/**
 * Returns true if there was a relevant election while the request was pending. An election is
 * relevant if one of the `involved` replicas could reach the candidate.
 */
function hadElection(
  { connectivity, elections }: RunObservers,
  { invokedAt, finishedAt }: Attempt,
  involved: readonly Slot[],
): boolean {
  const { services, slots } = connectivity.world;
  const epochs = connectivity.during(invokedAt, finishedAt);
  const near = involved.flatMap((replica) =>
    services[slots[replica]!.service]!.slots.filter((peer) =>
      epochs.some((epoch) => connectivity.reaches(epoch, replica, peer)),
    ),
  );
  return elections.wasHeld(near, invokedAt, finishedAt);
}

/**
 * Returns why the services in `leaderless` had no leader with a majority at some time during the
 * request.
 */
function whyLeaderless(
  watched: RunObservers,
  record: Attempt,
  involved: readonly Slot[],
  leaderless: readonly number[],
): UnansweredReason {
  const { connectivity } = watched;
  const isOwn = (slot: Slot) => leaderless.includes(connectivity.world.slots[slot]!.service);
  if (hadElection(watched, record, involved.filter(isOwn))) return 'election';
  const isStranded = connectivity
    .during(record.invokedAt, record.finishedAt)
    .some(({ leaders, strandedLeaders }) => !leaders.some(isOwn) && strandedLeaders.some(isOwn));
  return isStranded ? 'leader-without-majority' : 'no-leader';
}

/** Returns why a request went unanswered although everything that it needed was reachable. */
export function reasonWhenReachable(
  watched: RunObservers,
  record: OperationRecord,
): UnansweredReason {
  const { simulation, connectivity, evidence, suspicions } = watched;
  const { why, invokedAt: from, finishedAt: to } = record;
  const { messageFaults, calls, lastActivityAt } = evidence.forRequest(record.id);
  if (why === 'overload' || messageFaults.has('full')) return 'queue-full';
  if (why === 'switched') return 'mode-switch';
  if (isLimit(record)) return 'limit';
  const slot = slotOf(watched, record);
  const involved = [slot, ...calls.map(([, callee]) => callee)];
  const services = [
    ...new Set(involved.map((replica) => connectivity.world.slots[replica]!.service)),
  ];
  const hadFault = (messageFault: MessageFault, since = from): boolean =>
    services.some((service) => evidence.hadMessageFault(service, messageFault, since, to));
  const ticks = watched.ticks.slice(
    Math.floor(from / ALERT_TICK_MICROS),
    Math.ceil(to / ALERT_TICK_MICROS) + 1,
  );
  const epochs = connectivity.during(from, to);
  const isLeaderless = (service: number): boolean => {
    const { slots } = connectivity.world.services[service]!;
    const elects = slots.some(
      (replica) => (simulation.facts(replica)?.role ?? 'member') !== 'member',
    );
    return (
      elects && epochs.some(({ leaders }) => !leaders.some((leader) => slots.includes(leader)))
    );
  };
  const isQueued = ({ queueDelayByService }: RunObservers['ticks'][number]): boolean =>
    services.some((service) => queueDelayByService[service]! > QUEUE_SHARE * (to - from));
  const leaderless = services.filter(isLeaderless);
  const isWhole = epochs.every((epoch) =>
    epoch.isLiveByReplica.every((_, peer) => connectivity.reaches(epoch, slot, peer)),
  );
  // Returns true if this kind of message fault dropped messages during the request or just before
  // it, and so explains the failure. Returns false if a service had no leader while a replica was
  // unreachable, because the missing leader is then the better explanation.
  const dropped = (messageFault: MessageFault): boolean =>
    hadFault(messageFault, from - AFTER_LOSS) && (isWhole || leaderless.length === 0);
  if (dropped('full')) return 'queue-full';
  if (why === 'timed-out' && ticks.some(isQueued)) return 'queue-long';
  if (dropped('lost')) return 'messages-lost';
  if (leaderless.length > 0) return whyLeaderless(watched, record, involved, leaderless);
  if (why === 'timed-out' && hadFault('rerouted')) return 'messages-lost';
  const suspectsWrongly = suspicions.all.some(
    ({ observer, suspect, since, until }) =>
      observer === slot &&
      since <= to &&
      (until ?? Infinity) >= from &&
      (suspect === null || epochs.some((epoch) => connectivity.reaches(epoch, observer, suspect))),
  );
  if (suspectsWrongly) return 'false-suspicion';
  if (why === 'no-leader' || why === 'stepped-down')
    return hadElection(watched, record, involved) ? 'election' : 'leader-unknown';
  if (messageFaults.has('contended')) return 'contention';
  if (messageFaults.has('misdirected')) return 'undetected';
  if (isAbandoned(simulation, record)) return 'abandoned';
  if (lastActivityAt >= to || ticks.some(({ isSlowed }) => isSlowed)) return 'short-timeout';
  return 'unknown';
}
