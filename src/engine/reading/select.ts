import { max, min } from 'd3-array';
import type { OperationRecord } from '../history/history.ts';
import type { Micros } from '../model.ts';
import { paymentAmountOf, wasApprovedOffline } from '../money/reconciliation.ts';
import { createFlowStateQueries, payeeOf } from '../money/flow-state.ts';
import type { Simulation } from '../simulation/simulation.ts';
import { createMinorityOriginPredicate } from './minority.ts';
import type { OperationFilter, SymbolicTime, NamePatterns, ReplicaFilter } from './types.ts';
import { playedInterventions } from '../scenario/layout/absent.ts';

const fits = (name: string, id: string): boolean =>
  name.endsWith('*') ? id.startsWith(name.slice(0, -1)) : id === name;

/**
 * Returns true if `id` matches one of `names`, where a trailing `*` matches any suffix. If `names`
 * is undefined, every id matches.
 */
export const matchesNamePattern = (
  names: NamePatterns | undefined,
  id: string | undefined,
): boolean =>
  names === undefined ||
  (id !== undefined &&
    (typeof names === 'string' ? fits(names, id) : names.some((name) => fits(name, id))));

const INTERVENTIONS = { partition: ['cut', 'block'], heal: ['heal', 'unblock'], crash: ['crash'] };

/**
 * Converts a time that may be symbolic, such as `partition`, to microseconds. Returns Infinity if
 * the run has no such event.
 */
export function resolveSymbolicTime(
  moment: SymbolicTime,
  { scenario, played: run, now }: Simulation,
): Micros {
  if (typeof moment === 'number') return moment;
  const timesOf = (of: typeof moment) =>
    playedInterventions(scenario, run)
      .filter(({ kind }) => INTERVENTIONS[of].includes(kind))
      .map(({ at }) => at);
  if (moment !== 'heal') return min(timesOf(moment)) ?? Infinity;
  const last = max(timesOf(moment)) ?? Infinity;
  // The moment `heal` means the final repair. If a new cut has followed the last repair, that
  // moment is still to come, so return Infinity.
  return timesOf('partition').some((at) => at > last && at <= now) ? Infinity : last;
}

/** Builds a predicate that tests a multi-step payment's stage and calls against `filter`. */
function flowTest(
  simulation: Simulation,
  filter: OperationFilter,
): (record: OperationRecord) => boolean {
  const { stage, applied = [], notApplied = [], duplicated } = filter;
  if (!(stage ?? filter.applied ?? filter.notApplied ?? duplicated)) return () => true;
  const { stageOf, effectOf } = createFlowStateQueries(simulation);
  return (record) =>
    matchesNamePattern(stage, stageOf(record) ?? undefined) &&
    applied.every((call) => effectOf(record, call)?.effect === 'done') &&
    notApplied.every((call) =>
      matchesNamePattern(WITHOUT_EFFECT, effectOf(record, call)?.effect),
    ) &&
    (duplicated?.some((call) => effectOf(record, call)?.repeats) ?? true);
}

/**
 * Returns true if `filter` selects payments by their stage, but the stage cannot be read. Only the
 * service that coordinates a payment stores its stage, so the stage is unknown while all the
 * replicas of that service are down.
 */
export function isStageUnknown(
  { scenario, replicas }: Simulation,
  filter: OperationFilter,
): boolean {
  if (filter.stage === undefined) return false;
  return Object.entries(scenario.services).some(
    ([id, { keys = {} }], index) =>
      matchesNamePattern(filter.service, id) &&
      Object.values(keys).some(({ kind }) => kind === 'flow') &&
      !replicas.some(({ service, state }) => service === index && state),
  );
}

const WITHOUT_EFFECT = ['none', 'refused', 'undone'];

/**
 * Returns the operations that match `filter` in invocation order, including those that have not
 * finished.
 */
export function selectOperations(
  simulation: Simulation,
  filter: OperationFilter,
): OperationRecord[] {
  const { scenario, flows } = simulation;
  const { operation, outcome, reason, within, above, calls, offline, minority } = filter;
  const from = Math.max(
    resolveSymbolicTime(filter.from ?? 0, simulation),
    simulation.now - (filter.last ?? Infinity),
  );
  const to = resolveSymbolicTime(filter.to ?? Infinity, simulation);
  const fitsFlow = flowTest(simulation, filter);
  const succeeded = ({ id }: OperationRecord, call: string): boolean =>
    flows?.way(id).some(({ act, answer }) => act === call && answer?.yes) ?? false;
  const isCutOff = minority === undefined ? null : createMinorityOriginPredicate(simulation);
  return simulation.history.filter(
    (record) =>
      record.invokedAt >= from &&
      record.invokedAt < to &&
      matchesNamePattern(filter.service, record.service) &&
      matchesNamePattern(filter.key, record.op.key) &&
      matchesNamePattern(filter.host, scenario.services[record.service]!.hosts[record.replica]) &&
      matchesNamePattern(filter.site, scenario.sites[record.place]!.id) &&
      matchesNamePattern(filter.client, scenario.clients[record.client]!.id) &&
      matchesNamePattern(filter.payee, payeeOf(record)) &&
      (!operation || (record.op.f === 'read') === (operation === 'read')) &&
      (!filter.change || (record.op.f === 'update' && record.op.change.kind === filter.change)) &&
      (filter.manual === undefined || record.byHand === filter.manual) &&
      (filter.retried === undefined ||
        (simulation.firstTry(record.id) !== undefined) === filter.retried) &&
      (!outcome || record.outcome === outcome) &&
      (!reason || record.why === reason) &&
      (within === undefined || (record.outcome !== null && latencyOf(record) <= within)) &&
      (above === undefined || paymentAmountOf(record) > above) &&
      (!calls || calls.every((call) => succeeded(record, call))) &&
      (offline === undefined || wasApprovedOffline(record) === offline) &&
      fitsFlow(record) &&
      (!isCutOff || isCutOff(record) === minority),
  );
}

export const latencyOf = (record: OperationRecord): Micros => record.finishedAt - record.invokedAt;

/** Lists the keys that match `filter`, each with the matching replicas that are up and responsible for it. */
export function selectKeysWithReplicas({ scenario, replicas }: Simulation, filter: ReplicaFilter) {
  return Object.entries(scenario.services).flatMap(([service, { initial }], index) => {
    if (!matchesNamePattern(filter.service, service)) return [];
    const up = replicas.filter(
      (replica) =>
        replica.service === index &&
        replica.state &&
        matchesNamePattern(filter.host, scenario.hosts[replica.host]!.id),
    );
    return Object.keys(initial)
      .filter((key) => matchesNamePattern(filter.key, key))
      .map((key) => ({
        service,
        key,
        replicas: up.filter(({ protocol, state }) => protocol.responsible(state!, key)),
      }));
  });
}
