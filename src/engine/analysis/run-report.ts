/**
 * Runs the consistency checkers on a simulation. The checkers also need facts that the operation
 * history does not contain, and this file supplies them. Examples are the data types of the keys,
 * and whether the replicas have converged.
 */

import { judgeDomain } from '../checker/domain/judge.ts';
import type { DomainJudgements, OperationPredicate } from '../checker/domain/judge.ts';
import { modelReportOf } from '../checker/model-report.ts';
import type { ModelReport, ModelReportOptions } from '../checker/model-report.ts';
import type { ReplicaConvergence } from '../checker/weak/agreement.ts';
import { ServiceKeyMap } from '../history/by-key.ts';
import type { LostWrite, Measures } from '../measure/measures.ts';
import type { Micros } from '../model.ts';
import { isRegisterKey, isCrdtKey } from '../scenario/key-operations.ts';
import { settlingTime } from './settling.ts';
import type { Faults, Simulation } from '../simulation/simulation.ts';
import type { Mode, Scenario } from '../scenario/types.ts';
import { dataKindLookupFor } from '../scenario/built-in-kinds.ts';
import { resolveServices } from '../scenario/presets.ts';
import { valueRulesOf } from '../simulation/value-rules.ts';

/** Causes of lost writes that are the normal result of last-write-wins. */
const CONFLICT_LOSSES: ReadonlySet<LostWrite['cause']> = new Set(['concurrent-lww', 'skew']);

/** Returns the rules that tell the checkers how to interpret the values of a scenario's keys. */
export const valueRulesOfScenario = (scenario: Scenario) =>
  valueRulesOf(resolveServices(scenario), { kindsOf: dataKindLookupFor });

/** Checks a run's history against the consistency models, such as linearizability. */
export function modelReportOfRun(
  simulation: Simulation,
  options: ModelReportOptions = {},
): ModelReport {
  const convergence = convergenceStatusOf(simulation, simulation.measures());
  const valueRules = valueRulesOfScenario(simulation.scenario);
  return modelReportOf(simulation.history, { convergence, valueRules, ...options });
}

/**
 * Checks a run against the application's invariants: no double booking, no overselling and no
 * negative balance.
 */
export function judgeDomainOfRun({
  history,
  scenario,
}: Pick<Simulation, 'history' | 'scenario'>): DomainJudgements {
  const { services } = scenario;
  const keysWhere = (holds: typeof isRegisterKey): OperationPredicate => {
    const known = new ServiceKeyMap<boolean>();
    return ({ service, op: { key } }) => {
      const found = known.get(service, key) ?? holds(services[service] ?? {}, key);
      known.set(service, key, found);
      return found;
    };
  };
  return judgeDomain(history, (service, key) => services[service]?.initial[key] ?? 0, {
    // Check only registers for double booking, which means two changes based on the same version.
    // CRDTs allow such changes by design.
    doubleBooking: keysWhere(isRegisterKey),
    // Check only registers and CRDTs for overselling. Other data types, such as orders, have no quantity to oversell.
    overselling: keysWhere(
      (service, key) => isRegisterKey(service, key) || isCrdtKey(service, key),
    ),
  });
}

/**
 * The part of a simulation's state that is needed to decide whether the replicas should have
 * converged.
 */
export interface RunSnapshot {
  readonly now: Micros;
  readonly scenario: Scenario;
  mode(service: string): Mode;
  /**
   * For each fibre, the position along it at which it is cut. The position is negative if the fibre
   * is intact.
   */
  readonly cuts: readonly number[];
  readonly faults: Pick<Faults, 'blocked' | 'held' | 'fibres' | 'hosts'>;
  readonly replicas: readonly { readonly up: boolean; readonly paused: boolean }[];
}

type Outages = Pick<RunSnapshot, 'cuts' | 'replicas'> & {
  readonly faults: Pick<Faults, 'blocked' | 'held'>;
};

function isFaultFree({ cuts, faults, replicas }: Outages): boolean {
  return (
    cuts.every((place) => place < 0) &&
    faults.blocked.length + faults.held.length === 0 &&
    replicas.every(({ up, paused }) => up && !paused)
  );
}

/** Returns true if no fibre is degraded and no disk is slowed down. */
const isUndegraded = ({ faults: { fibres, hosts } }: RunSnapshot): boolean =>
  Object.keys(fibres).length === 0 &&
  Object.values(hosts).every(({ diskExtra }) => diskExtra === 0);

/**
 * Reports whether the replicas should have converged by now, whether they have, and which writes
 * were lost for a reason other than last-write-wins.
 */
export function convergenceStatusOf(
  snapshot: RunSnapshot,
  {
    convergedAt,
    stuckSince,
    lostWrites,
  }: Pick<Measures, 'convergedAt' | 'stuckSince' | 'lostWrites'>,
  end: Micros = snapshot.scenario.duration,
): ReplicaConvergence {
  const { now, scenario } = snapshot;
  const hadTime = (since: Micros): boolean =>
    now - since >= settlingTime(scenario, (service) => snapshot.mode(service));
  return {
    // `due` says whether the replicas ought to have converged by now. It is true only if the run
    // has ended, no fault is active, and the replicas have had enough time to catch up.
    due:
      isFaultFree(snapshot) &&
      isUndegraded(snapshot) &&
      now >= end &&
      stuckSince !== null &&
      hadTime(stuckSince),
    converged: convergedAt !== null,
    forgotten: lostWrites
      .filter(({ cause }) => !CONFLICT_LOSSES.has(cause))
      .map(({ version }) => version),
  };
}
