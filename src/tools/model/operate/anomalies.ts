/** Finds the inconsistent replies in a run, and whether each violates a guarantee of the run's configuration. */
import type { Measures } from '../../../engine/measure/measures.ts';
import type { RequestOutcome } from '../../../engine/measure/outcomes/types.ts';
import type { OperationId } from '../../../engine/model.ts';
import { unbalancedPayments } from '../../../engine/reading/cases.ts';
import { findDiscrepancies } from '../../../engine/reading/measures.ts';
import { evaluateInvariants } from '../../../engine/run/invariants.ts';
import type { InvariantResult } from '../../../engine/run/invariants.ts';
import { outcomeCounterFor } from '../../../engine/analysis/outcomes.ts';
import { resolveService } from '../../../engine/scenario/presets.ts';
import type { Simulation } from '../../../engine/simulation/simulation.ts';
import { SWARM_PROPERTIES } from '../swarm/properties.ts';
import type { AnswerAnomaly } from './classes.ts';
import type { MonitoredSimulation } from './watch.ts';
import { playedInterventions } from '../../../engine/scenario/layout/absent.ts';

export interface WrongAnswer {
  readonly anomaly: AnswerAnomaly;
  /** The guarantee that this anomaly violates; null if the configuration allows it. */
  readonly violatedGuarantee: string | null;
}

const ANOMALY_OF: Partial<Record<RequestOutcome, AnswerAnomaly>> = {
  staleRead: 'stale-read',
  lostWrite: 'lost-write',
  otherAnomaly: 'violation',
};

/**
 * Returns true if the service's protocol guarantees `property` under this run's settings and
 * faults.
 */
function declares({ scenario, run }: Simulation, id: string, property: string): boolean {
  const { protocol, given } = SWARM_PROPERTIES.find(({ name }) => name === property)!;
  const service = resolveService(id, scenario.services[id]!);
  const faults = new Set(playedInterventions(scenario, run).map(({ kind }) => kind));
  const isUnchanged = !faults.has('switch') && !faults.has('answer') && !service.settings.policy;
  return protocol === service.protocol && isUnchanged && given({ scenario, service, faults });
}

/**
 * Relabels the anomalies in `wrong` to agree with the run's outcome statistics, which classify each
 * request independently. An anomaly is dropped if the statistics do not count its request as one.
 *
 * Overdrafts and money errors are always kept. They come from audits, which also cover replies that
 * no consistency checker sees.
 */
export function relabelAnomaliesByOutcome(
  simulation: Simulation,
  wrong: ReadonlyMap<OperationId, WrongAnswer>,
) {
  const { judge } = outcomeCounterFor(simulation);
  const counted = new Map<OperationId, WrongAnswer>();
  for (const [id, found] of wrong) {
    const anomaly = ANOMALY_OF[judge.outcome(simulation.operation(id)!)];
    if (anomaly) counted.set(id, { ...found, anomaly });
    else if (found.anomaly === 'overdraft' || found.anomaly === 'money') counted.set(id, found);
  }
  return counted;
}

export function anomaliesOf({ simulation, audit }: MonitoredSimulation, measures: Measures) {
  const invariants: readonly InvariantResult[] = evaluateInvariants(simulation, measures, audit);
  const promised = (name: string): string | null =>
    invariants.some((invariant) => invariant.name === name && invariant.promised) ? name : null;
  const serviceOf = (id: OperationId): string => simulation.operation(id)!.service;
  const where = (property: string): Set<string> =>
    new Set(
      Object.keys(simulation.scenario.services).filter((id) => declares(simulation, id, property)),
    );
  const linearizable = where('serial-is-linearizable');
  const fresh = where('quorum-reads-are-fresh');
  for (const { cause, inherited, blame } of measures.violations)
    if (cause.kind === 'bug' && !inherited) linearizable.add(serviceOf(blame));
  const ordered = (id: OperationId): string | null =>
    linearizable.has(serviceOf(id)) ? 'linearizable' : promised('linearizable');

  const wrong = new Map<OperationId, WrongAnswer>();
  const add = (id: OperationId, anomaly: AnswerAnomaly, violatedGuarantee: string | null): void => {
    const known = wrong.get(id);
    if (simulation.operation(id) && (!known || (violatedGuarantee && !known.violatedGuarantee)))
      wrong.set(id, { anomaly, violatedGuarantee });
  };
  for (const { version } of measures.lostWrites)
    add(version, 'lost-write', promised('nothing-lost'));
  const { measurer } = simulation.requests;
  const wallets = measurer.wallets.audit;
  for (const { id, service } of simulation.history) {
    const breaksQuorums = fresh.has(service) && measurer.missedNewerWrite(id);
    if (measurer.staleness(id))
      add(id, 'stale-read', ordered(id) ?? (breaksQuorums ? 'quorum-reads-are-fresh' : null));
    else if (measurer.lackedBy(id)?.surviving) add(id, 'violation', ordered(id));
    // The wallet audit tells payments of equal amounts apart, which the linearizability checker
    // cannot. Only the checker may say that linearizability was violated.
    else if (wallets.isAnomaly(id))
      add(id, 'violation', measures.violations.length > 0 ? ordered(id) : null);
  }
  for (const { blame } of measures.violations)
    if (!wallets.isExcused(blame)) add(blame, 'violation', ordered(blame));
  for (const id of findDiscrepancies(simulation, { kind: 'overdraft' }).operations)
    add(id, 'overdraft', promised('not-below-zero'));
  if (audit?.money()?.made)
    for (const { operations } of unbalancedPayments(simulation))
      add(operations[0]!.id, 'money', promised('money-conserved'));
  return { wrong, breached: invariants.filter(({ breaches }) => breaches > 0) };
}
