/**
 * Chooses the host and the time for each intervention that has an intent (its `meant` field). The
 * choice is made when the run reaches the intervention.
 *
 * Examples of intents are "crash whichever host leads" and "act when this payment reaches its
 * second replica". A point in a payment's progress, as in the second example, is called a stop. A
 * replay in another consistency mode may elect another leader, or reach a stop at another time. The
 * recorded host and time are therefore used only if the intent cannot be resolved.
 *
 * Interventions keep their order, so an unresolved intervention makes all later ones wait. The
 * first waiting intervention goes through each `Phase` in turn. The caller runs the simulation up
 * to `decidesAt`, calls `decide`, and repeats. To look ahead, the resolver simulates a clone of the
 * kernel, so the real run is never affected.
 */
import type { Kernel } from '../kernel/kernel.ts';
import type { Micros } from '../model.ts';
import {
  EMPTY_RESOLUTION,
  earliestEffectTimeOf,
  toPlainIntervention,
} from '../scenario/meaning.ts';
import type { MissedTargetReason, InterventionResolution } from '../scenario/meaning.ts';
import { isSameRunPart } from '../scenario/same.ts';
import type {
  Intervention,
  InterventionIntent,
  PlainIntervention,
  Scenario,
} from '../scenario/types.ts';
import type { SimulatedClients } from '../workload/clients.ts';
import { leaderOf } from './leader.ts';
import { PaymentTracker } from './payment-watch.ts';

/**
 * The parts of a simulation that an `IntentResolver` uses to inspect the run and schedule
 * interventions.
 */
export interface IntentResolverPort {
  readonly scenario: Scenario;
  readonly kernel: Kernel;
  schedule(intervention: PlainIntervention): void;
}

/**
 * The time at which an intervention is applied. `isAtStop` is true if that time was set by a stop,
 * a point in a payment's progress that the intervention was waiting for.
 */
interface Timing {
  readonly at: Micros;
  readonly isAtStop: boolean;
}

/**
 * The phases in resolving an intervention, in order.
 * - `leader`: A fault may record which host was the leader when the user made it. If so, transfer
 *   the leadership back to that host shortly before the fault. Other interventions skip this phase.
 * - `time`: Choose when the intervention is applied. This may require looking ahead for a payment's
 *   stop.
 * - `machine`: Just before that time, choose the target host and schedule the intervention.
 */
type Phase = 'leader' | 'time' | 'machine';

/**
 * While looking ahead for a payment's stop, the cloned simulation advances by this much at a time.
 * It can therefore run past the stop by at most this much.
 */
const LOOK_AHEAD_STEP: Micros = 10_000;
/**
 * The longest time to look ahead for a payment's stop. The look-ahead normally ends at the
 * payment's deadline, but a request in a waiting room (an admission queue) has no deadline.
 */
const LONGEST_WAIT: Micros = 60_000_000;

export class IntentResolver {
  resolution: InterventionResolution = EMPTY_RESOLUTION;
  /** For each fault that was aimed at the leader, in order, the host that it actually hit. */
  private leadersHit: readonly string[] = [];
  private listed: readonly Intervention[] = [];
  /**
   * The timing of each intervention that has been scheduled so far. The remaining interventions in
   * `listed` are still waiting.
   */
  private timings: readonly Timing[] = [];
  /**
   * True if the first waiting intervention has completed the `leader` phase. `timing` is set once
   * it has completed the `time` phase.
   */
  private hasLeader = false;
  private timing: Timing | undefined;

  /**
   * Creates a resolver for a run that already has the interventions `earlier`. They must already be
   * scheduled, and must have no intent to resolve.
   */
  constructor(earlier: readonly Intervention[]) {
    this.listed = earlier;
    this.timings = earlier.map(({ at }) => ({ at, isAtStop: false }));
  }

  clone(): IntentResolver {
    return Object.assign(new IntentResolver([]), this);
  }

  get scheduledCount(): number {
    return this.timings.length;
  }

  add(intervention: Intervention, port: IntentResolverPort): void {
    this.listed = [...this.listed, intervention];
    this.schedulePlain(port);
  }

  /**
   * The time up to which the run must be simulated before `decide` is called. It is Infinity if no
   * intervention is waiting.
   */
  get decidesAt(): Micros {
    const { next, phase } = this;
    if (!next) return Infinity;
    if (phase === 'leader') return earliestEffectTimeOf(next) - 1;
    if (phase === 'machine') return this.timing!.at - 1;
    const stop = next.meant?.stop;
    return stop && !this.sharedTiming
      ? Math.max(Math.min(stop.paidAt, next.at - 1), this.lastAt)
      : 0;
  }

  /** Completes one phase of the first waiting intervention. */
  decide(port: IntentResolverPort): void {
    const next = this.next!;
    if (this.phase === 'leader') {
      this.arrangeLeader(next, next.meant!.ledBy!, port);
      this.hasLeader = true;
    } else if (this.phase === 'time') this.timing = this.timingOf(next, port);
    else {
      this.schedule(next, this.timing!, port);
      this.schedulePlain(port);
    }
  }

  /**
   * Returns the host that the intervention's intent (`meant`) selects now. Returns undefined if the
   * intent selects no host, in which case the recorded host applies.
   */
  hostFor({ meant }: Intervention, { scenario, kernel }: IntentResolverPort): string | undefined {
    if (meant?.follows !== undefined) return this.leadersHit[meant.follows];
    if (meant?.leaderOf === undefined) return undefined;
    return leaderOf({ scenario, replicas: kernel.replicas }, meant.leaderOf) ?? undefined;
  }

  private get next(): Intervention | undefined {
    return this.listed[this.timings.length];
  }

  private get phase(): Phase {
    if (this.next?.meant?.ledBy && !this.hasLeader) return 'leader';
    return this.timing ? 'machine' : 'time';
  }

  private get lastAt(): Micros {
    return this.timings.at(-1)?.at ?? 0;
  }

  /**
   * The timing of the previous intervention, if it was recorded at the same instant as the next
   * one. Interventions that were recorded at the same instant form one action, and must be applied
   * together.
   */
  private get sharedTiming(): Timing | undefined {
    const { length } = this.timings;
    return this.listed[length - 1]?.at === this.next?.at ? this.timings.at(-1) : undefined;
  }

  private schedulePlain(port: IntentResolverPort): void {
    for (let { next } = this; next && !next.meant; { next } = this)
      this.schedule(next, this.timingOf(next, port), port);
  }

  private timingOf({ at, meant }: Intervention, port: IntentResolverPort): Timing {
    const { sharedTiming, lastAt } = this;
    const soonest = port.kernel.now + 1;
    if (sharedTiming && sharedTiming.at >= soonest) return sharedTiming;
    const before = this.listed[this.timings.length - 1];
    const isSameStop = meant?.stop && isSameRunPart(meant.stop, before?.meant?.stop);
    if (isSameStop && this.timings.at(-1)!.isAtStop && lastAt + 1 >= soonest)
      return { at: lastAt + 1, isAtStop: true };
    const reached = meant?.stop && this.timeOfStop(meant.stop, port);
    if (reached !== undefined && reached >= Math.max(lastAt, soonest - 1))
      return { at: reached + 1, isAtStop: true };
    // Keep this intervention after the previous one, which may have been postponed to `lastAt`.
    // This does not apply in an unsorted list, where this intervention's recorded time can be the
    // earlier of the two.
    const after = at >= (before?.at ?? 0) ? lastAt + 1 : 0;
    return { at: Math.max(at, after, soonest), isAtStop: false };
  }

  /**
   * Simulates ahead on a clone, and returns the time at which the payment reaches the stop. Returns
   * undefined if it does not reach the stop by its deadline.
   */
  private timeOfStop(
    { client, paidAt, name }: NonNullable<InterventionIntent['stop']>,
    { scenario, kernel }: IntentResolverPort,
  ): Micros | undefined {
    const sentAt = this.timings[this.listed.findIndex(({ at }) => at === paidAt)]?.at ?? paidAt;
    const watch = kernel.observers.find((observer) => observer instanceof PaymentTracker)!.clone();
    const ahead = kernel.clone([watch]);
    const { history } = ahead.clients as SimulatedClients;
    watch.attach(ahead.replicas, history);
    const payment = history.manualOperations.findLast(
      (operation) =>
        operation.invokedAt === sentAt && scenario.clients[operation.client]!.id === client,
    );
    if (!payment) return undefined;
    for (;;) {
      const stop = watch
        .stopsOf(history.operation(payment.id)!)
        .find(([stopName]) => stopName === name);
      if (stop) return stop[1];
      if (ahead.now >= Math.min(payment.deadline, sentAt + LONGEST_WAIT)) return undefined;
      ahead.runUntil(ahead.now + LOOK_AHEAD_STEP);
    }
  }

  /**
   * Restores the leader that the user saw when making the fault. If another host leads now, this
   * schedules a leadership transfer back to the recorded host.
   */
  private arrangeLeader(
    { at }: Intervention,
    ledBy: NonNullable<InterventionIntent['ledBy']>,
    port: IntentResolverPort,
  ): void {
    const { service, host } = ledBy;
    const { scenario, kernel } = port;
    const leaderIn = ({ replicas }: Kernel) => leaderOf({ scenario, replicas }, service);
    const leader = leaderIn(kernel);
    // Check that the host can become leader: it must be up, not paused, and running the built-in
    // Raft. No other protocol can transfer leadership. Raft is recognised by its `wanted` method.
    const canLead = kernel.replicas.some(
      (replica) =>
        scenario.hosts[replica.host]!.id === host &&
        replica.up &&
        !replica.paused &&
        replica.protocol.wanted !== undefined,
    );
    if (leader === null || leader === host || !canLead || isUnused(ledBy, scenario)) return;
    // Simulate ahead on a clone, and skip the transfer if the host gets elected before the fault
    // anyway. The original run may also have elected it only just before the fault.
    const ahead = kernel.clone([]);
    ahead.runUntil(at - 1);
    if (leaderIn(ahead) === host) return;
    const transfer = { kind: 'transfer', at: kernel.now + 1, service, host } as const;
    port.schedule(transfer);
    this.resolution = { ...this.resolution, transfers: [...this.resolution.transfers, transfer] };
  }

  private schedule(next: Intervention, timing: Timing, port: IntentResolverPort): void {
    const { meant = {} } = next;
    const { at } = timing;
    const listedHost = 'host' in next ? next.host : undefined;
    const found = this.hostFor(next, port);
    const host = found !== listedHost && listedHost !== undefined ? found : undefined;
    const { leaderOf: service, ledBy } = meant;
    // `ledBy` names the host that led when the fault was recorded, and a different leader is
    // normally reported as a miss. `isByRole` marks an exception: the fault is aimed at the leader
    // and that host does not exist in this scenario, so any leader will do.
    const isByRole =
      service !== undefined && port.scenario.hosts.every(({ id }) => id !== ledBy?.host);
    const isMeant = ledBy && !isByRole && !isUnused(ledBy, port.scenario);
    const other = isMeant ? otherLeader(ledBy, port) : undefined;
    const misses: MissedTargetReason[] = [];
    if (meant.stop && !timing.isAtStop) misses.push('no-stop');
    if (service !== undefined && found === undefined && hasLeaders(service, port))
      misses.push('no-leader');
    if (other) misses.push('other-leader');
    if (service !== undefined) this.leadersHit = [...this.leadersHit, found ?? listedHost!];
    const played = { at, ...(host !== undefined && { host }) };
    if (at !== next.at || host !== undefined || misses.length > 0) {
      const hit = { index: this.timings.length, ...played, misses, ...other };
      this.resolution = { ...this.resolution, hits: [...this.resolution.hits, hit] };
    }
    this.timings = [...this.timings, timing];
    this.hasLeader = false;
    this.timing = undefined;
    port.schedule({ ...toPlainIntervention(next), ...played });
  }
}

/**
 * Returns true if the recorded leader's host exists in this scenario, but does not run the service.
 */
const isUnused = (
  { service, host }: NonNullable<InterventionIntent['ledBy']>,
  { services, hosts }: Scenario,
) => hosts.some(({ id }) => id === host) && !services[service]!.hosts.includes(host);

/**
 * Returns undefined if `host` is the service's leader, or if the protocol has no leaders. Otherwise
 * returns the actual `leader`, or an empty object if there is none now.
 */
function otherLeader(
  { service, host }: NonNullable<InterventionIntent['ledBy']>,
  port: IntentResolverPort,
): { leader?: string } | undefined {
  const leader = leaderOf({ scenario: port.scenario, replicas: port.kernel.replicas }, service);
  if (leader !== null) return leader === host ? undefined : { leader };
  return hasLeaders(service, port) ? {} : undefined;
}

function hasLeaders(service: string, { scenario, kernel }: IntentResolverPort): boolean {
  const index = Object.keys(scenario.services).indexOf(service);
  return kernel.replicas.some(
    (replica) => replica.service === index && replica.protocol.agreesBy === 'log',
  );
}
