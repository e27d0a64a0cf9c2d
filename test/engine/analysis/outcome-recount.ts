/** Recounts outcomes from the workloads' schedules, the history, the checkers' reports and the kernel's faults. */
import {
  OPERATION_FLAG,
  createSimulation,
  isRegisterKey,
  skippedRequestsIn,
} from '../../../src/engine/internal.ts';
import type {
  Micros,
  OperationRecord,
  Run,
  Simulation,
  RequestOutcome,
} from '../../../src/engine/internal.ts';
import { KeyedRandom } from '../../../src/engine/kernel/random.ts';
import { connectedComponentsOf } from '../../../src/engine/scenario/sides.ts';
import { firstArrivalTime, nextArrivalTime } from '../../../src/engine/workload/schedule.ts';

export interface Recounted {
  readonly dueAt: Micros;
  readonly outcome: RequestOutcome | 'waiting';
  readonly isDown: boolean;
  readonly isOverdue: boolean;
  readonly record: OperationRecord | undefined;
  /** The index of the client's site. */
  readonly place: number;
}

function isHealthy({ cuts, replicas, faults, scenario }: Simulation): boolean {
  const isDegraded = scenario.fibres.some(({ id, loss = 0 }) => {
    const now = faults.fibres[id];
    return now && (now.loss > loss || now.extra > 0 || now.stormUntil !== null);
  });
  const others = faults.blocked.length + faults.held.length + Object.keys(faults.hosts).length;
  return (
    !isDegraded && others === 0 && cuts.every((at) => at < 0) && replicas.every(({ up }) => up)
  );
}

/** A run that stops wherever a fault may begin or end, to ask the kernel what is broken. */
export class ObservedRun {
  simulation: Simulation;
  window: { since: Micros; until: Micros | null } | null = null;
  private readonly edges: Micros[];
  private readonly states: { at: Micros; down: string[]; sides: string[] }[] = [];

  constructor(run: Run, chronicle = false) {
    this.simulation = createSimulation(run, { chronicle });
    this.edges = [...this.simulation.scenario.timeline, ...run.interventions]
      .flatMap((one) => (one.kind === 'storm' ? [one.at, one.at + one.duration] : [one.at]))
      .sort((a, b) => a - b);
  }

  runUntil(end: Micros): void {
    // The worker goes on in clones, so the counts must carry over to one.
    const simulation = (this.simulation = this.simulation.clone());
    while (this.edges[0]! <= end) {
      const at = this.edges.shift()!;
      simulation.runUntil(at);
      const down = simulation.replicas.filter(({ up, paused }) => !up || paused);
      const { hosts, fibres } = simulation.scenario;
      const cut = fibres.filter((_, fibre) => simulation.cuts[fibre]! >= 0).map(({ id }) => id);
      const roots = [...connectedComponentsOf(simulation.scenario, new Set(cut)).values()];
      const sides = roots.map((root) => String(roots.indexOf(root)));
      this.states.push({ at, down: down.map(({ host }) => hosts[host]!.id), sides });
      if (this.window?.until !== null) {
        if (!isHealthy(simulation)) this.window = { since: at, until: null };
      } else if (isHealthy(simulation)) this.window.until = at;
    }
    simulation.runUntil(end);
  }

  /** The side of each site at a moment, and the time for which the sides were those. Null if all were connected. */
  splitAt(time: Micros) {
    const { states } = this;
    const own = states.findLastIndex(({ at }) => at <= time);
    const sides = states[own]?.sides;
    if (!sides || new Set(sides).size < 2) return null;
    const differs = (state: (typeof states)[number], at: number): boolean =>
      state.sides.join() !== sides.join() && states[at + 1]?.at !== state.at;
    const first = 1 + states.findLastIndex((state, at) => at < own && differs(state, at));
    const until = states.find((state, at) => at > own && differs(state, at))?.at ?? Infinity;
    return { sides, since: states[first]!.at, until };
  }

  /** A moment of the latest partition. One of less than a millisecond lies between the cuts of a paused run. */
  latestSplitAt(): Micros {
    const lasts = (at: Micros): boolean => {
      const split = this.splitAt(at);
      return split !== null && split.until - split.since >= 1000;
    };
    return this.states.findLast(({ at }) => lasts(at))?.at ?? 0;
  }

  /** True for an answer that came after a partition in which its side answered no request of its kind. */
  waitedForRepair({ dueAt, record }: Recounted): boolean {
    const split = this.splitAt(dueAt);
    if (!split || !record || record.finishedAt <= split.until) return false;
    const { scenario } = this.simulation;
    const sideOf = (replica: number) => {
      const host = scenario.services[record.service]!.hosts[replica];
      const { site } = scenario.hosts.find(({ id }) => id === host)!;
      return split.sides[scenario.sites.findIndex(({ id }) => id === site)];
    };
    if (split.until - dueAt < 1000)
      return record.reply!.answeredBy.some((one) => sideOf(one) !== split.sides[record.place]);
    return !this.simulation.history.some(
      ({ outcome, invokedAt, finishedAt, service, place, op }) =>
        (outcome === 'ok' || outcome === 'declined') &&
        invokedAt >= split.since &&
        finishedAt <= split.until &&
        service === record.service &&
        split.sides[place] === split.sides[record.place] &&
        (op.f === 'read') === (record.op.f === 'read'),
    );
  }

  wasDown(host: string, from: Micros, to: Micros): boolean {
    return this.states.some(
      ({ at, down }, i) =>
        at <= to && (this.states[i + 1]?.at ?? Infinity) > from && down.includes(host),
    );
  }
}

function arrivalsOf({ scenario, run, now }: Simulation, client: number): Micros[] {
  const { workload } = scenario.clients[client]!;
  if (!workload) return [];
  const random = new KeyedRandom(run.seed);
  const draw = random.client.bind(random);
  const times: Micros[] = [];
  for (
    let at = firstArrivalTime(workload, client, draw);
    at <= Math.min(now, workload.end ?? now);
  ) {
    times.push(at);
    at = nextArrivalTime(workload, client, times.length - 1, at, draw);
  }
  return times;
}

function outcomesById(simulation: Simulation): Map<number, Recounted['outcome']> {
  const { violations, lostWrites, marks } = simulation.measures();
  // snapshot.property.test.ts recounts the findings of the wallet audit, from the amounts.
  const { audit } = simulation.requests.measurer.wallets;
  const blamed = new Set(violations.map(({ blame }) => blame).filter((id) => !audit.isExcused(id)));
  const lost = lostWrites.filter(({ version, replacedBy, cause }) => {
    const write = simulation.operation(version)!;
    let winner = simulation.operation(replacedBy);
    while (winner?.op.f === 'update') winner = winner.seen && simulation.operation(winner.seen.id);
    const mayFollow =
      winner && !(winner.outcome === 'ok' && winner.finishedIndex < write.invokedIndex);
    return !(
      write.op.f === 'write' &&
      cause === 'concurrent-lww' &&
      mayFollow &&
      !blamed.has(version)
    );
  });
  const gone = new Set(lost.map(({ version }) => version));
  const outcomeOf = (
    { id, outcome, service, op }: OperationRecord,
    at: number,
  ): Recounted['outcome'] => {
    if (outcome === null) return 'waiting';
    if (outcome === 'unknown') return 'timedOut';
    if (outcome === 'failed' && !blamed.has(id)) return 'refused';
    if (gone.has(id)) return 'lostWrite';
    if (marks[at]! & OPERATION_FLAG.stale) return 'staleRead';
    if (blamed.has(id) || audit.isAnomaly(id)) return 'otherAnomaly';
    // lacking.property.test.ts recounts what an answer lacks, from the amounts.
    const lacked = simulation.requests.measurer.lackedBy(id);
    if (lacked) return lacked.surviving > 0 ? 'otherAnomaly' : 'agreed';
    if (audit.findingOf(id)) return 'agreed';
    return isRegisterKey(simulation.scenario.services[service]!, op.key) ? 'correct' : 'unchecked';
  };
  return new Map(simulation.history.map((one, at) => [one.id, outcomeOf(one, at)]));
}

export function recount(observed: ObservedRun): Recounted[] {
  const { simulation } = observed;
  const { scenario, now } = simulation;
  const outcomes = outcomesById(simulation);
  const skipped = skippedRequestsIn(simulation);
  const opening = scenario.timeline.find(
    (one) => one.kind === 'set' && one.path === 'waitingRoom.rate',
  );
  const roomOpensAt = (scenario.waitingRoom?.rate ?? 0) > 0 ? 0 : (opening?.at ?? Infinity);
  return scenario.clients.flatMap(({ id, site, host, service, deadline, workload }, client) => {
    const request = (
      dueAt: Micros,
      outcome: Recounted['outcome'],
      record?: OperationRecord,
    ): Recounted => ({
      dueAt,
      outcome,
      record,
      place: record?.place ?? scenario.sites.findIndex((one) => one.id === site),
      isOverdue: outcome === 'waiting' && now > dueAt + deadline,
      isDown:
        ['refused', 'timedOut', 'notSent', 'waiting'].includes(outcome) &&
        (record
          ? observed.wasDown(
              scenario.services[service]!.hosts[record.replica]!,
              record.invokedAt,
              outcome === 'waiting' ? now : record.finishedAt,
            )
          : observed.wasDown(host, dueAt, dueAt)),
    });
    const arrivals = arrivalsOf(simulation, client);
    const sent = simulation.operations.ofClient(client).map((one) => {
      const isArrival =
        workload && !one.byHand && (simulation.firstTry(one.id) ?? one.id) === one.id;
      // A waiting room admits a client's requests in order. Without one, a request is sent when it is due or never.
      const [dueAt] = isArrival
        ? arrivals.splice(
            arrivals.findIndex((at) => at >= Math.min(roomOpensAt, one.invokedAt)),
            1,
          )
        : [one.invokedAt];
      return request(dueAt!, outcomes.get(one.id)!, one);
    });
    return [
      ...sent,
      ...arrivals.map((at) => request(at, at >= roomOpensAt ? 'waiting' : 'notSent')),
      ...skipped.filter((one) => one.client === id).map(({ at }) => request(at, 'notSent')),
    ];
  });
}

/** Why a read after the repair was stale, where the history leaves no doubt. */
export function evidentCause(
  simulation: Simulation,
  read: OperationRecord,
  repairedAt: Micros,
): 'fault' | 'lag' | null {
  const written = simulation.operation(read.seen!.id)?.finishedIndex ?? -1;
  const missed = simulation.history.filter(
    ({ service, op, outcome, invokedIndex, finishedIndex }) =>
      service === read.service &&
      op.key === read.op.key &&
      op.f !== 'read' &&
      outcome === 'ok' &&
      invokedIndex > written &&
      finishedIndex < read.invokedIndex,
  );
  if (missed.some(({ finishedAt }) => finishedAt < repairedAt)) return 'fault';
  // A read may also be stale because it lacks a payment of the other side. The history alone does not show that.
  if (simulation.requests.measurer.lackedBy(read.id)?.surviving > missed.length) return null;
  const isOneBehind = missed.every(
    ({ invokedAt, seen }) => invokedAt >= repairedAt && seen?.id === read.seen!.id,
  );
  const reports = simulation
    .measures()
    .violations.filter(
      ({ blame, cause }) => blame === read.id || missed.some(({ id }) => id === cause.missed),
    );
  return isOneBehind && reports.every(({ cause }) => cause.kind === 'lag') ? 'lag' : null;
}
