import { max, min } from 'd3-array';
import type { OperationRecord } from '../history/history.ts';
import type { Micros } from '../model.ts';
import { paymentAmountOf, wasOffline } from '../money/reconciliation.ts';
import { flowStateOf, payeeOf } from '../money/flow-state.ts';
import type { Simulation } from '../simulation/simulation.ts';
import { minorityIn } from './minority.ts';
import type { Filter, Moment, Names, ReplicaFilter } from './types.ts';
import { playedInterventions } from '../scenario/layout/absent.ts';

const fits = (name: string, id: string): boolean =>
  name.endsWith('*') ? id.startsWith(name.slice(0, -1)) : id === name;

/** True if `id` matches one of `names`. If `names` is undefined, every id matches. */
export const matches = (names: Names | undefined, id: string | undefined): boolean =>
  names === undefined ||
  (id !== undefined &&
    (typeof names === 'string' ? fits(names, id) : names.some((name) => fits(name, id))));

const INTERVENTIONS = { partition: ['cut', 'block'], heal: ['heal', 'unblock'], crash: ['crash'] };

export function timeOf(moment: Moment, { scenario, played: run, now }: Simulation): Micros {
  if (typeof moment === 'number') return moment;
  const timesOf = (of: typeof moment) =>
    playedInterventions(scenario, run)
      .filter(({ kind }) => INTERVENTIONS[of].includes(kind))
      .map(({ at }) => at);
  if (moment !== 'heal') return min(timesOf(moment)) ?? Infinity;
  const last = max(timesOf(moment)) ?? Infinity;
  // After a new cut, the last repair is still to come.
  return timesOf('partition').some((at) => at > last && at <= now) ? Infinity : last;
}

/** Builds a predicate that tests a multi-step payment's stage and calls against `filter`. */
function flowTest(simulation: Simulation, filter: Filter): (one: OperationRecord) => boolean {
  const { stage, applied = [], notApplied = [], duplicated } = filter;
  if (!(stage ?? filter.applied ?? filter.notApplied ?? duplicated)) return () => true;
  const { stageOf, effectOf } = flowStateOf(simulation);
  return (one) =>
    matches(stage, stageOf(one) ?? undefined) &&
    applied.every((call) => effectOf(one, call)?.effect === 'done') &&
    notApplied.every((call) => matches(WITHOUT_EFFECT, effectOf(one, call)?.effect)) &&
    (duplicated?.some((call) => effectOf(one, call)?.repeats) ?? true);
}

/**
 * True if `filter` selects payments by their stage while every replica of a coordinating service is down. Only those
 * replicas store the stage, so it cannot be read until one restarts.
 */
export function isStageUnknown({ scenario, replicas }: Simulation, filter: Filter): boolean {
  if (filter.stage === undefined) return false;
  return Object.entries(scenario.services).some(
    ([id, { keys = {} }], index) =>
      matches(filter.service, id) &&
      Object.values(keys).some(({ kind }) => kind === 'flow') &&
      !replicas.some(({ service, state }) => service === index && state),
  );
}

const WITHOUT_EFFECT = ['none', 'refused', 'undone'];

/** The operations that match `filter`, in invocation order, including open ones. */
export function selectOperations(simulation: Simulation, filter: Filter): OperationRecord[] {
  const { scenario, flows } = simulation;
  const { operation, outcome, reason, within, above, calls, offline, minority } = filter;
  const from = Math.max(
    timeOf(filter.from ?? 0, simulation),
    simulation.now - (filter.last ?? Infinity),
  );
  const to = timeOf(filter.to ?? Infinity, simulation);
  const fitsFlow = flowTest(simulation, filter);
  const succeeded = ({ id }: OperationRecord, call: string): boolean =>
    flows?.way(id).some(({ act, answer }) => act === call && answer?.yes) ?? false;
  const isCutOff = minority === undefined ? null : minorityIn(simulation);
  return simulation.history.filter(
    (one) =>
      one.invokedAt >= from &&
      one.invokedAt < to &&
      matches(filter.service, one.service) &&
      matches(filter.key, one.op.key) &&
      matches(filter.host, scenario.services[one.service]!.hosts[one.replica]) &&
      matches(filter.site, scenario.sites[one.place]!.id) &&
      matches(filter.client, scenario.clients[one.client]!.id) &&
      matches(filter.payee, payeeOf(one)) &&
      (!operation || (one.op.f === 'read') === (operation === 'read')) &&
      (!filter.change || (one.op.f === 'update' && one.op.change.kind === filter.change)) &&
      (filter.manual === undefined || one.byHand === filter.manual) &&
      (filter.retried === undefined ||
        (simulation.firstTry(one.id) !== undefined) === filter.retried) &&
      (!outcome || one.outcome === outcome) &&
      (!reason || one.why === reason) &&
      (within === undefined || (one.outcome !== null && latencyOf(one) <= within)) &&
      (above === undefined || paymentAmountOf(one) > above) &&
      (!calls || calls.every((call) => succeeded(one, call))) &&
      (offline === undefined || wasOffline(one) === offline) &&
      fitsFlow(one) &&
      (!isCutOff || isCutOff(one) === minority),
  );
}

export const latencyOf = (one: OperationRecord): Micros => one.finishedAt - one.invokedAt;

/** Lists the keys that match `filter`, each with the matching replicas that are up and responsible for it. */
export function keysOf({ scenario, replicas }: Simulation, filter: ReplicaFilter) {
  return Object.entries(scenario.services).flatMap(([service, { initial }], index) => {
    if (!matches(filter.service, service)) return [];
    const up = replicas.filter(
      (replica) =>
        replica.service === index &&
        replica.state &&
        matches(filter.host, scenario.hosts[replica.host]!.id),
    );
    return Object.keys(initial)
      .filter((key) => matches(filter.key, key))
      .map((key) => ({
        service,
        key,
        replicas: up.filter(({ protocol, state }) => protocol.responsible(state!, key)),
      }));
  });
}
