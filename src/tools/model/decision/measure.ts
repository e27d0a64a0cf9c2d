/**
 * Measures one consistency level and seed under several failures. The measurer nearly doubles the cost of a run, so it is
 * attached only where stale reads cannot be counted without it. All other figures come from the history and the replicas'
 * final state.
 */
import { sum } from 'd3-array';
import { LinearizabilityChecker } from '../../../engine/checker/linearizability.ts';
import type { OperationRecord } from '../../../engine/history/history.ts';
import { eventsOf } from '../../../engine/history/recorder.ts';
import { NoTrace } from '../../../engine/kernel/no-trace.ts';
import { isServed } from '../../../engine/history/history.ts';
import { Measurer } from '../../../engine/measure/measurer.ts';
import { stalenessOf } from '../../../engine/measure/read-back.ts';
import { INITIAL, SECOND } from '../../../engine/model.ts';
import type { Micros, OperationId, VersionId } from '../../../engine/model.ts';
import { branchesOf } from '../../../engine/reading/branches.ts';
import { createSimulation } from '../../../engine/run/create.ts';
import { lostIn } from '../../../engine/money/missing.ts';
import type { Simulation } from '../../../engine/simulation/simulation.ts';
import type { Intervention, Run, Scenario } from '../../../engine/scenario/types.ts';
import { FAILURE_SPAN, GRID_RUN_END, SETTLED_AT } from './decision.ts';
import { replicaSitesOf } from './scenario.ts';
import { MessageTally, isDuring } from './tally.ts';

export interface SiteFigures {
  /** The latency in ms of each read between `settledAtOf` and the end of the failure; Infinity if unanswered. */
  readonly readMs: readonly number[];
  readonly writeMs: readonly number[];
  /** Of those requests: the unanswered ones, and the writes among them whose outcome is unknown. */
  readonly unanswered: number;
  readonly timedOutWrites: number;
  /** The same for the requests that met a rival for their key. */
  readonly contended: number;
  readonly contendedUnanswered: number;
  readonly contendedTimeouts: number;
  /** The longest outage, measured from an unanswered request to the next answered request. */
  readonly outageMs: number;
  /** Number of requests sent during the failure. The following fields count only these requests. */
  readonly requestsDuringFailure: number;
  readonly answeredReads: number;
  readonly staleReads: number;
  readonly lostWrites: number;
  /** Double spends: successful writes based on the same version as another successful write. */
  readonly doubledWrites: number;
  /** Of the lost writes, those that only a destroyed data centre held. */
  readonly destroyedWrites: number;
  /** For each replica, the messages that it processes for an average request. Counted only with no failure. */
  readonly messagesPerRequest: readonly number[];
}

export interface RunFigures {
  readonly sites: readonly SiteFigures[];
  /** Messages sent for clients' requests during the failure. */
  readonly messages: number;
  /** Number of acknowledged CRDT updates that were lost: no replica holds them. */
  readonly lostMerges: number;
}

export interface GridTask {
  readonly run: Run;
  /** Number of data centres. They come first in the scenario's list of sites. */
  readonly siteCount: number;
  readonly interventionsByColumn: readonly (readonly Intervention[])[];
}

/** The lost writes: acknowledged writes from which no replica's final version descends. */
function lostWritesIn(simulation: Simulation, { parentVersions }: MessageTally): OperationRecord[] {
  const surviving = new Set<VersionId>([INITIAL]);
  /**
   * For each key, the time back to which its final version's ancestry can be traced. Earlier writes may be ancestors
   * too, so they do not count as lost.
   */
  const unknownBefore = new Map<string, Micros>();
  for (const key of Object.keys(simulation.scenario.services['main']!.initial)) {
    for (const { slot } of simulation.replicas) {
      let version = simulation.held(slot, key)?.id;
      let child = GRID_RUN_END;
      while (version !== undefined && !surviving.has(version)) {
        surviving.add(version);
        const write = simulation.operation(version)!;
        version = write.seen?.id ?? parentVersions.get(version);
        if (version === undefined) unknownBefore.set(key, child);
        else if (write.outcome === 'ok') child = write.finishedAt;
      }
    }
  }
  return simulation.history.filter(
    ({ id, op, outcome, invokedAt }) =>
      op.f !== 'read' &&
      outcome === 'ok' &&
      !surviving.has(id) &&
      invokedAt >= (unknownBefore.get(op.key) ?? 0),
  );
}

function doubledIn(history: readonly OperationRecord[]): Set<OperationId> {
  const checker = new LinearizabilityChecker();
  const doubled = new Set<OperationId>();
  for (const event of eventsOf(history)) {
    const violation = checker.push(event);
    if (violation?.kind === 'fork') doubled.add(violation.blame);
  }
  return doubled;
}

function outageMsOf(requests: readonly OperationRecord[]): number {
  let since = Infinity;
  let longest = 0;
  for (const request of requests) {
    if (request.outcome === null || request.invokedAt < FAILURE_SPAN.from) continue;
    longest = Math.max(longest, request.invokedAt - since);
    since = isServed(request) ? Infinity : Math.min(since, request.invokedAt);
  }
  return longest / 1000;
}

export const latencyMsOf = (one: OperationRecord): number =>
  isServed(one) ? (one.finishedAt - one.invokedAt) / 1000 : Infinity;

const hasMergingKeys = ({ services }: Scenario): boolean =>
  Object.values(services['main']!.keys ?? {}).some(({ join }) => join);

/**
 * True if two writes can build on the same version. A read can then lack a confirmed write although it missed no newer
 * one, and only the measurer knows whether that write was already lost. Raft and `SERIAL` put all writes in one order.
 */
function canFork(scenario: Scenario): boolean {
  const { dynamo, write } = scenario.services['main']!;
  return dynamo !== undefined && write !== 'SERIAL' && !hasMergingKeys(scenario);
}

/** The reads that lack a write which was confirmed before they began. Each write adds 1 to a counter that merges. */
function staleIn(simulation: Simulation): Set<OperationId> {
  const { history, scenario } = simulation;
  const measurer = simulation.observer(Measurer);
  if (measurer) return new Set(history.flatMap(({ id }) => (measurer.staleness(id) ? id : [])));
  if (!hasMergingKeys(scenario))
    return new Set([...stalenessOf(history)].flatMap(([id, { k }]) => (k > 0 ? id : [])));
  const confirmedAt = new Map<string, Micros[]>();
  const stale = new Set<OperationId>();
  for (const { id, op, outcome, invokedAt, finishedAt, seen } of history) {
    if (outcome !== 'ok') continue;
    const times = confirmedAt.get(op.key) ?? confirmedAt.set(op.key, []).get(op.key)!;
    if (op.f !== 'read') times.push(finishedAt);
    else if ((seen?.data ?? 0) < times.filter((at) => at < invokedAt).length) stale.add(id);
  }
  return stale;
}

const isRead = ({ op }: OperationRecord): boolean => op.f === 'read';
const isMiss = (one: OperationRecord): boolean => !isServed(one);
const isTimedOutWrite = (one: OperationRecord): boolean =>
  !isRead(one) && one.outcome === 'unknown';

/** Reads and writes weigh half each, whatever the run happened to draw. */
function workOf(
  requests: readonly OperationRecord[],
  { requestsByReplica }: MessageTally,
): number[] {
  const reads = requests.filter(isRead).length;
  const weights = new Map(
    requests.map((request) => [
      request.id,
      0.5 / (isRead(request) ? reads : requests.length - reads),
    ]),
  );
  return requestsByReplica.map((ids) => sum(ids, (id) => weights.get(id) ?? 0));
}

/** Leaves time for two elections, as far as that leaves requests to count. RTO measures the election itself. */
function settledAtOf({ services, clients }: Scenario): Micros {
  const elected = FAILURE_SPAN.from + 2 * (services['main']!.raft?.electionTimeoutMax ?? 0);
  const latest =
    FAILURE_SPAN.to - Math.max(...clients.map(({ deadline }) => deadline)) - 5 * SECOND;
  return Math.max(SETTLED_AT, Math.min(elected, latest));
}

function figuresOf(simulation: Simulation, sites: number, isCalm: boolean): RunFigures {
  const { history, scenario, replicas } = simulation;
  const tally = simulation.observer(MessageTally)!;
  const merges = hasMergingKeys(scenario);
  const isDestroyed = (one: OperationRecord): boolean =>
    !replicas[one.replica]!.up &&
    !isRead(one) &&
    one.outcome === 'ok' &&
    !tally.replicatedOffSite.has(one.id);
  const settledAt = settledAtOf(scenario);
  const stale = staleIn(simulation);
  // Skip the register checks for a CRDT: its updates have no total order and do not overwrite each other.
  const doubled = doubledIn(merges ? [] : history);
  const lost = new Set(merges ? [] : lostWritesIn(simulation, tally));
  const ofSite = (site: number): SiteFigures => {
    const all = history.filter(({ place }) => place === site);
    const exposed = all.filter(({ invokedAt }) => isDuring(invokedAt));
    const settled = exposed.filter((one) => one.invokedAt >= settledAt && isDuring(one.deadline));
    const contended = settled.filter(({ id }) => tally.contendedOperations.has(id));
    const destroyedWrites = all.filter(isDestroyed).length;
    // Answered reads do not end an outage of writes.
    const isReadOnly = settled.some(isServed) && settled.filter(isServed).every(isRead);
    const count = (is: (one: OperationRecord) => unknown): number => exposed.filter(is).length;
    return {
      readMs: settled.filter(isRead).map(latencyMsOf),
      writeMs: settled.filter((one) => !isRead(one)).map(latencyMsOf),
      unanswered: settled.filter(isMiss).length,
      timedOutWrites: settled.filter(isTimedOutWrite).length,
      contended: contended.length,
      contendedUnanswered: contended.filter(isMiss).length,
      contendedTimeouts: contended.filter(isTimedOutWrite).length,
      outageMs: outageMsOf(isReadOnly ? all.filter((one) => !isRead(one)) : all),
      requestsDuringFailure: exposed.length,
      answeredReads: count((one) => isRead(one) && isServed(one)),
      staleReads: count(({ id }) => stale.has(id)),
      lostWrites: destroyedWrites + count((one) => lost.has(one) && !isDestroyed(one)),
      doubledWrites: count(({ id }) => doubled.has(id)),
      destroyedWrites,
      messagesPerRequest: isCalm ? workOf(exposed, tally) : [],
    };
  };
  return {
    sites: Array.from({ length: sites }, (_, site) => ofSite(site)),
    messages: tally.messageCount,
    lostMerges: merges && replicas.every(({ up }) => up) ? lostIn(simulation) : 0,
  };
}

/**
 * A run goes on after its failure so that the replicas converge. That is quick if messages were only delayed, and a
 * lost data centre never comes back.
 */
function endOf(failure: readonly Intervention[]): Micros {
  if (failure.some(({ kind }) => kind === 'crash')) return FAILURE_SPAN.to;
  return failure.every(({ kind }) => kind === 'set') ? FAILURE_SPAN.to + SECOND : GRID_RUN_END;
}

export function* measureFailures({
  run,
  siteCount,
  interventionsByColumn,
}: GridTask): Generator<RunFigures> {
  const tally = new MessageTally(replicaSitesOf(run.scenario as Scenario));
  const start = createSimulation(run, {
    measured: canFork(run.scenario as Scenario),
    chronicle: false,
    trace: new NoTrace(),
    observers: () => [tally],
  });
  let nth = 0;
  for (const branch of branchesOf(start, interventionsByColumn, FAILURE_SPAN.to)) {
    const failure = interventionsByColumn[nth++]!;
    branch.runUntil(endOf(failure));
    yield figuresOf(branch, siteCount, failure.length === 0);
  }
}
