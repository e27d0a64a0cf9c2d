/**
 * Measures one consistency level and seed under several failures. Uses only the history and the replicas' final state,
 * because the observers behind `Simulation.measures` would double the cost of a run.
 */
import { LinearizabilityChecker } from '../checker/linearizability.ts';
import type { OperationRecord } from '../history/history.ts';
import { eventsOf } from '../history/recorder.ts';
import type { Flight, Observer } from '../kernel/ports.ts';
import { isServed } from '../measure/availability.ts';
import { stalenessOf } from '../measure/read-back.ts';
import { INITIAL } from '../model.ts';
import type { HeldVersion, Micros, OperationId, VersionId } from '../model.ts';
import { branchesOf } from '../reading/branches.ts';
import { createSimulation } from '../scenario/create.ts';
import { lostIn } from '../scenario/missing.ts';
import type { Simulation } from '../scenario/simulation.ts';
import type { Intervention, Run } from '../scenario/types.ts';
import { FAILURE_SPAN, GRID_RUN_END, SETTLED_AT } from './decision.ts';

export interface SiteFigures {
  /** The latency in ms of each read between `SETTLED_AT` and the end of the failure; Infinity if unanswered. */
  readonly readMs: readonly number[];
  readonly writeMs: readonly number[];
  /** The longest outage, measured from an unanswered request to the next answered request. */
  readonly outageMs: number;
  /** Number of requests sent during the failure. The following fields count only these requests. */
  readonly exposed: number;
  readonly staleReads: number;
  readonly lostWrites: number;
  /** Double spends: successful writes based on the same version as another successful write. */
  readonly doubledWrites: number;
  readonly timedOutWrites: number;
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
  readonly sites: number;
  readonly failures: readonly (readonly Intervention[])[];
}

const isDuring = (at: Micros): boolean => at >= FAILURE_SPAN.from && at < FAILURE_SPAN.to;

/**
 * An observer that counts messages and records which version each write read. Its `clone` makes no copy: it resets and
 * returns `this`. That is safe because cloned simulations run one at a time.
 */
class Tally implements Observer {
  messages = 0;
  /** Maps each write to the version it read. The history does not record this for unacknowledged writes. */
  readonly parents = new Map<VersionId, VersionId>();

  clone(): Tally {
    this.messages = 0;
    this.parents.clear();
    return this;
  }

  sent({ serves, sentAt, messageClass, payload }: Flight): void {
    if (serves === 0) return;
    if (isDuring(sentAt)) this.messages++;
    const version = messageClass === 'copy' && (payload as { version?: HeldVersion }).version;
    if (version && version.seen) this.parents.set(version.value.id, version.seen.id);
  }
}

/** The lost writes: acknowledged writes from which no replica's final version descends. */
function lostWritesIn(simulation: Simulation, { parents }: Tally): OperationRecord[] {
  const surviving = new Set<VersionId>([INITIAL]);
  /**
   * For each key, the time back to which its final version's ancestry can be traced. Earlier writes may be ancestors
   * too, so they do not count as lost.
   */
  const unknownBefore = new Map<string, Micros>();
  for (const key of Object.keys(simulation.scenario.services['main']!.initial)) {
    for (const { slot } of simulation.replicas) {
      let [version, child] = [simulation.held(slot, key)?.id, GRID_RUN_END];
      while (version !== undefined && !surviving.has(version)) {
        surviving.add(version);
        const write = simulation.operation(version)!;
        version = write.seen?.id ?? parents.get(version);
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
  let [since, longest] = [Infinity, 0];
  for (const one of requests) {
    if (one.outcome === null || one.invokedAt < FAILURE_SPAN.from) continue;
    longest = Math.max(longest, one.invokedAt - since);
    since = isServed(one) ? Infinity : Math.min(since, one.invokedAt);
  }
  return longest / 1000;
}

export const latencyMsOf = (one: OperationRecord): number =>
  isServed(one) ? (one.finishedAt - one.invokedAt) / 1000 : Infinity;

function figuresOf(simulation: Simulation, tally: Tally, sites: number): RunFigures {
  const { history, scenario } = simulation;
  const merges = Object.values(scenario.services['main']!.keys ?? {}).some(({ join }) => join);
  // Skip the register checks for a CRDT: its updates have no total order and do not overwrite each other.
  const registers = merges ? [] : history;
  const [staleness, doubled] = [stalenessOf(registers), doubledIn(registers)];
  const lost = new Set(merges ? [] : lostWritesIn(simulation, tally));
  const ofSite = (site: number): SiteFigures => {
    const all = history.filter(({ place }) => place === site);
    const exposed = all.filter(({ invokedAt }) => isDuring(invokedAt));
    const settled = exposed.filter((one) => one.invokedAt >= SETTLED_AT && isDuring(one.deadline));
    const count = (is: (one: OperationRecord) => unknown): number => exposed.filter(is).length;
    return {
      readMs: settled.filter(({ op }) => op.f === 'read').map(latencyMsOf),
      writeMs: settled.filter(({ op }) => op.f !== 'read').map(latencyMsOf),
      outageMs: outageMsOf(all),
      exposed: exposed.length,
      staleReads: count(({ id }) => staleness.get(id)?.k),
      lostWrites: count((one) => lost.has(one)),
      doubledWrites: count(({ id }) => doubled.has(id)),
      timedOutWrites: count(({ op, outcome }) => op.f !== 'read' && outcome === 'unknown'),
    };
  };
  return {
    sites: Array.from({ length: sites }, (_, site) => ofSite(site)),
    messages: tally.messages,
    lostMerges: merges ? lostIn(simulation) : 0,
  };
}

export function* measureFailures({ run, sites, failures }: GridTask): Generator<RunFigures> {
  const tally = new Tally();
  const start = createSimulation(run, { measured: false, observers: () => [tally] });
  for (const branch of branchesOf(start, failures, GRID_RUN_END))
    yield figuresOf(branch, tally, sites);
}
