/**
 * Gives each intervention with a meaning its machine and its time, when the run reaches it. Interventions keep their
 * order, so those behind an unresolved one wait too. The first that waits goes through each `Phase` in turn.
 */
import type { Kernel } from '../kernel/kernel.ts';
import type { Micros } from '../model.ts';
import { AS_LISTED, startOf, withoutMeaning } from '../scenario/meaning.ts';
import type { Miss, Resolution } from '../scenario/meaning.ts';
import { isSameRunPart } from '../scenario/same.ts';
import type { Intervention, Meaning, PlainIntervention, Scenario } from '../scenario/types.ts';
import type { SimulatedClients } from '../workload/clients.ts';
import { leaderOf } from './leader.ts';
import { PaymentWatch } from './payment-watch.ts';

export interface ResolverPort {
  readonly scenario: Scenario;
  readonly kernel: Kernel;
  schedule(intervention: PlainIntervention): void;
}

/** The time at which an intervention is played, and whether its stop was found. */
interface Timing {
  readonly at: Micros;
  readonly isAtStop: boolean;
}

/**
 * - `leader`: shortly before a fault that remembers who led, hand the leadership back to that machine. Others skip this.
 * - `time`: choose when it strikes, which may mean looking ahead for a payment's stop.
 * - `machine`: just before that time, choose whom it hits, and schedule it.
 */
type Phase = 'leader' | 'time' | 'machine';

/** Looking for a stop goes no further past it than this. */
const STRIDE: Micros = 10_000;
/** A request in a waiting room has no deadline. */
const LONGEST_WAIT: Micros = 60_000_000;

export class MeaningResolver {
  resolution: Resolution = AS_LISTED;
  /** The hosts that the faults meant for a leader have hit, in order. */
  private leadersHit: readonly string[] = [];
  private listed: readonly Intervention[] = [];
  /** When each intervention so far was, or will be, played. The others wait. */
  private timings: readonly Timing[] = [];
  /** What the phases `leader` and `time` have settled for the first one that waits. */
  private hasLeader = false;
  private timing: Timing | undefined;

  /** `earlier` have no meaning, and are scheduled already. */
  constructor(earlier: readonly Intervention[]) {
    this.listed = earlier;
    this.timings = earlier.map(({ at }) => ({ at, isAtStop: false }));
  }

  clone(): MeaningResolver {
    return Object.assign(new MeaningResolver([]), this);
  }

  get scheduledCount(): number {
    return this.timings.length;
  }

  add(intervention: Intervention, port: ResolverPort): void {
    this.listed = [...this.listed, intervention];
    this.schedulePlain(port);
  }

  /** The time up to which the run must be simulated before `decide`. Infinity if nothing waits. */
  get decidesAt(): Micros {
    const { next, phase } = this;
    if (!next) return Infinity;
    if (phase === 'leader') return startOf(next) - 1;
    if (phase === 'machine') return this.timing!.at - 1;
    const stop = next.meant?.stop;
    return stop && !this.sharedTiming
      ? Math.max(Math.min(stop.paidAt, next.at - 1), this.lastAt)
      : 0;
  }

  /** Completes one phase of the first intervention that waits. */
  decide(port: ResolverPort): void {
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

  /** The machine that the intervention would hit now. Undefined if that is the one that it names. */
  hostFor({ meant }: Intervention, { scenario, kernel }: ResolverPort): string | undefined {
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

  /** Interventions that were made at one instant are one action, and stay together. */
  private get sharedTiming(): Timing | undefined {
    const { length } = this.timings;
    return this.listed[length - 1]?.at === this.next?.at ? this.timings.at(-1) : undefined;
  }

  private schedulePlain(port: ResolverPort): void {
    for (let { next } = this; next && !next.meant; { next } = this)
      this.schedule(next, this.timingOf(next, port), port);
  }

  private timingOf({ at, meant }: Intervention, port: ResolverPort): Timing {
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
    // Only a list out of order has an earlier time than the one before it.
    const after = at >= (before?.at ?? 0) ? lastAt + 1 : 0;
    return { at: Math.max(at, after, soonest), isAtStop: false };
  }

  /** Looks ahead until the payment's deadline. Undefined if it does not reach the stop by then. */
  private timeOfStop(
    { client, paidAt, name }: NonNullable<Meaning['stop']>,
    { scenario, kernel }: ResolverPort,
  ): Micros | undefined {
    const sentAt = this.timings[this.listed.findIndex(({ at }) => at === paidAt)]?.at ?? paidAt;
    const watch = kernel.observers.find((observer) => observer instanceof PaymentWatch)!.clone();
    const ahead = kernel.clone([watch]);
    const { history } = ahead.clients as SimulatedClients;
    watch.attach(ahead.replicas, history);
    const payment = history.manualOperations.findLast(
      (operation) =>
        operation.invokedAt === sentAt && scenario.clients[operation.client]!.id === client,
    );
    if (!payment) return undefined;
    for (;;) {
      const stop = watch.stopsOf(history.operation(payment.id)!).find(([one]) => one === name);
      if (stop) return stop[1];
      if (ahead.now >= Math.min(payment.deadline, sentAt + LONGEST_WAIT)) return undefined;
      ahead.runUntil(ahead.now + STRIDE);
    }
  }

  private arrangeLeader(
    { at }: Intervention,
    ledBy: NonNullable<Meaning['ledBy']>,
    port: ResolverPort,
  ): void {
    const { service, host } = ledBy;
    const { scenario, kernel } = port;
    const leaderIn = ({ replicas }: Kernel) => leaderOf({ scenario, replicas }, service);
    const leader = leaderIn(kernel);
    // Only the built-in Raft, which has `wanted` voters, can hand over.
    const canLead = kernel.replicas.some(
      (replica) =>
        scenario.hosts[replica.host]!.id === host &&
        replica.up &&
        !replica.paused &&
        replica.protocol.wanted !== undefined,
    );
    if (leader === null || leader === host || !canLead || isUnused(ledBy, scenario)) return;
    // In the run in which the fault was made, its leader may have been elected at the last moment.
    const ahead = kernel.clone([]);
    ahead.runUntil(at - 1);
    if (leaderIn(ahead) === host) return;
    const transfer = { kind: 'transfer', at: kernel.now + 1, service, host } as const;
    port.schedule(transfer);
    this.resolution = { ...this.resolution, transfers: [...this.resolution.transfers, transfer] };
  }

  private schedule(next: Intervention, timing: Timing, port: ResolverPort): void {
    const { meant = {} } = next;
    const { at } = timing;
    const listedHost = 'host' in next ? next.host : undefined;
    const found = this.hostFor(next, port);
    const host = found !== listedHost && listedHost !== undefined ? found : undefined;
    const { leaderOf: service, ledBy } = meant;
    // Where the layout lacks the machine, the role is all that a fault on the leader can mean.
    const isByRole =
      service !== undefined && port.scenario.hosts.every(({ id }) => id !== ledBy?.host);
    const isMeant = ledBy && !isByRole && !isUnused(ledBy, port.scenario);
    const other = isMeant ? otherLeader(ledBy, port) : undefined;
    const misses: Miss[] = [];
    if (meant.stop && !timing.isAtStop) misses.push('no-stop');
    if (service !== undefined && found === undefined && elects(service, port))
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
    port.schedule({ ...withoutMeaning(next), ...played });
  }
}

/** True if this run's strategy puts the service on other machines. */
const isUnused = (
  { service, host }: NonNullable<Meaning['ledBy']>,
  { services, hosts }: Scenario,
) => hosts.some(({ id }) => id === host) && !services[service]!.hosts.includes(host);

/** Undefined if `host` leads, or if the service has no leaders in this mode. */
function otherLeader(
  { service, host }: NonNullable<Meaning['ledBy']>,
  port: ResolverPort,
): { leader?: string } | undefined {
  const leader = leaderOf({ scenario: port.scenario, replicas: port.kernel.replicas }, service);
  if (leader !== null) return leader === host ? undefined : { leader };
  return elects(service, port) ? {} : undefined;
}

function elects(service: string, { scenario, kernel }: ResolverPort): boolean {
  const index = Object.keys(scenario.services).indexOf(service);
  return kernel.replicas.some(
    (replica) => replica.service === index && replica.protocol.agreesBy === 'log',
  );
}
