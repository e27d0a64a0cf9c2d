import { judgeDomain } from '../checker/domain/judge.ts';
import type { DomainJudged, Scope } from '../checker/domain/judge.ts';
import { modelReportOf } from '../checker/model-report.ts';
import type { ModelReport, ModelReportOptions } from '../checker/model-report.ts';
import type { ReplicaConvergence } from '../checker/weak/agreement.ts';
import { ByKey } from '../history/by-key.ts';
import type { LostWrite, Measures } from '../measure/measures.ts';
import type { Micros } from '../model.ts';
import { isRegisterAt, mergesAt } from '../scenario/key-operations.ts';
import { settlingTime } from './settling.ts';
import type { Faults, Simulation } from '../simulation/simulation.ts';
import type { Mode, Scenario } from '../scenario/types.ts';
import { kindsOf } from '../scenario/built-in-kinds.ts';
import { resolveServices } from '../scenario/presets.ts';
import { valueRulesOf } from '../simulation/value-rules.ts';

/** Causes of lost writes that are the normal result of last-write-wins. */
const CONFLICT_LOSSES: ReadonlySet<LostWrite['cause']> = new Set(['concurrent-lww', 'skew']);

export const valueRulesIn = (scenario: Scenario) =>
  valueRulesOf(resolveServices(scenario), { kindsOf });

export function modelReportOfRun(
  simulation: Simulation,
  options: ModelReportOptions = {},
): ModelReport {
  const convergence = convergenceStatusOf(simulation, simulation.measures());
  const valueRules = valueRulesIn(simulation.scenario);
  return modelReportOf(simulation.history, { convergence, valueRules, ...options });
}

export function domainOfRun({
  history,
  scenario,
}: Pick<Simulation, 'history' | 'scenario'>): DomainJudged {
  const { services } = scenario;
  const where = (holds: typeof isRegisterAt): Scope => {
    const known = new ByKey<boolean>();
    return ({ service, op: { key } }) => {
      const found = known.get(service, key) ?? holds(services[service] ?? {}, key);
      known.set(service, key, found);
      return found;
    };
  };
  return judgeDomain(history, (service, key) => services[service]?.initial[key] ?? 0, {
    // A double booking is two changes based on the same version. CRDTs allow that, so check only registers.
    doubleBooking: where(isRegisterAt),
    // Check only registers and CRDTs for overselling. Other data types, such as orders, have no quantity to oversell.
    overselling: where((service, key) => isRegisterAt(service, key) || mergesAt(service, key)),
  });
}

export interface RunSnapshot {
  readonly now: Micros;
  readonly scenario: Scenario;
  mode(service: string): Mode;
  /** For each link, how far along it the cut is. Negative if the link is intact. */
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

const isQuick = ({ faults: { fibres, hosts } }: RunSnapshot): boolean =>
  Object.keys(fibres).length === 0 &&
  Object.values(hosts).every(({ diskExtra }) => diskExtra === 0);

/** Reports whether the replicas should have converged by now, whether they have, and which writes were lost. */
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
    // `due` says whether the replicas ought to have converged by now. That is required only at the end of a run, with
    // no fault active, and once they have had enough time to catch up.
    due:
      isFaultFree(snapshot) &&
      isQuick(snapshot) &&
      now >= end &&
      stuckSince !== null &&
      hadTime(stuckSince),
    converged: convergedAt !== null,
    forgotten: lostWrites
      .filter(({ cause }) => !CONFLICT_LOSSES.has(cause))
      .map(({ version }) => version),
  };
}
