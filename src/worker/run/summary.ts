/**
 * Builds the `RunSummary`, which holds everything that the UI shows about a run at one time, apart
 * from the map's animation. `summarizeRun` combines the engine's measurements with the results of
 * the other files in this folder.
 */

import {
  skippedRequestsIn,
  SECOND,
  judgedRequestOf,
  lastRequestsOf,
  playedInterventions,
  blockTreeOf,
  EMPTY_RESOLUTION,
  findFaultLayoutMismatch,
  leaderOf,
  replicasSettingOf,
} from '../../engine/internal.ts';
import type { Micros, Scenario, Simulation } from '../../engine/internal.ts';
import { currentPartitionSides, displayedServiceSettings } from '../../engine/summary/groups.ts';
import { findActiveSafeguard } from './safeguard-at-work.ts';
import { congestionOf } from './congestion.ts';
import { faultEffectsOf } from './situation.ts';
import { hostDetailsOf } from './holdings.ts';
import {
  focusOperationFilter,
  displayedDataOf,
  measuredKeyFilter,
} from '../../engine/summary/focus.ts';
import type { DisplayedData } from '../../engine/summary/focus.ts';
import { measureDashboardFigures, outcomeScopeOf } from './run-figures.ts';
import type { RunSummary } from '../../engine/summary/types.ts';
import { stockSalesOf } from '../../engine/summary/sold.ts';
import { phonesOf } from './phones.ts';
import { repairedSidesOf } from './repair.ts';
import { replicationOf } from './replication.ts';
import { paymentSummaryOf } from './payment.ts';

function displayValuesOf(
  simulation: Simulation,
  { key }: DisplayedData,
): RunSummary['displayValues'] {
  const services = Object.keys(simulation.scenario.services);
  // Build each replica's sign (its label on the map). Two services may use the same key for
  // different data types, so format the value with the replica's own service.
  const signs = simulation.replicas.map(({ slot, service }) => {
    const value = simulation.held(slot, key);
    return value ? simulation.show(services[service]!, key, value) : null;
  });
  return signs.some((shown) => shown !== null) ? signs : null;
}

/**
 * Predicts what a read would return at each replica. The data's age is rounded down to whole seconds, so that the
 * result does not change with every heartbeat.
 */
function readStatusesOf(
  simulation: Simulation,
  { service, key, isDepartureBoard, settings }: DisplayedData,
): Pick<RunSummary, 'readStatuses'> {
  const isAged =
    settings.dynamo?.reportsStaleness === true ||
    settings.raft?.reportsStaleness === true ||
    settings.raft?.maxAge !== undefined;
  if (!isDepartureBoard && !isAged) return {};
  const readStatuses = simulation
    .readStatuses(service, key)
    .map((readStatus) =>
      readStatus?.age === undefined
        ? readStatus
        : { age: readStatus.age - (readStatus.age % SECOND) },
    );
  return isDepartureBoard || readStatuses.some((readStatus) => readStatus?.age !== undefined)
    ? { readStatuses }
    : {};
}

function absentTargetOf(simulation: Simulation, since: Micros): Pick<RunSummary, 'absentTarget'> {
  if (replicasSettingOf(simulation.run) === undefined) return {};
  const hosts = simulation.scenario.hosts.map(({ id }) => id);
  const escaped = findFaultLayoutMismatch(simulation, since, hosts);
  return escaped ? { absentTarget: escaped.host } : {};
}

/**
 * Returns the start of the current unbroken period with at least one fibre cut, or null if no fibre
 * is cut.
 */
function cutSinceOf(simulation: Simulation): Micros | null {
  if (simulation.cuts.every((where) => where < 0)) return null;
  const cut = new Set<string>();
  let since: Micros | null = null;
  const interventions = playedInterventions(simulation.scenario, simulation.played);
  for (const intervention of interventions.toSorted((a, b) => a.at - b.at)) {
    if (intervention.at > simulation.now) break;
    if (intervention.kind === 'cut') {
      if (cut.size === 0) since = intervention.at;
      for (const fibre of intervention.fibres) cut.add(fibre);
    } else if (intervention.kind === 'heal')
      for (const fibre of intervention.fibres) cut.delete(fibre);
  }
  return since;
}

function interventionWarningsOf({
  interventionWarnings,
  run,
}: Simulation): Pick<RunSummary, 'interventionWarnings'> {
  // Warn about an `entry` in a built-in scenario's timeline only if it lost a quorum. Such entries
  // often have no effect for harmless reasons: one timeline serves all of the scenario's options,
  // and the user may repair a fault before the timeline does. For the user's own scenario, warn
  // about every entry.
  const isOwn = typeof run.scenario !== 'string';
  const all = interventionWarnings.filter(
    ({ cause, entry }) =>
      cause === 'quorum-lost' || (entry === undefined ? cause === 'aborted' : isOwn),
  );
  const warning = all.findLast(({ cause }) => cause === 'quorum-lost') ?? all.at(-1);
  return warning ? { interventionWarnings: { count: all.length, warning } } : {};
}

function skippedOf(simulation: Simulation): Pick<RunSummary, 'skippedRequests'> {
  // A request scheduled for this very instant may still be sent, so do not count it as skipped.
  const skipped = skippedRequestsIn(simulation).filter(({ at }) => at < simulation.now);
  const [first] = skipped;
  return first
    ? { skippedRequests: { count: skipped.length, client: first.client, at: first.at } }
    : {};
}

/**
 * The maximum number of policy changes in a run summary. It bounds the summary's size if a policy
 * oscillates.
 */
const MAX_POLICY_CHANGES = 2000;

/** Summarizes the run at the simulation's current time, for the service and key that `scenario` displays. */
export function summarizeRun(
  simulation: Simulation,
  scenario: Scenario = simulation.scenario,
): RunSummary {
  const focus = displayedDataOf(scenario);
  const { service } = focus;
  const part = measuredKeyFilter(scenario);
  const { keySubset } = outcomeScopeOf(simulation, scenario);
  const mode = simulation.mode(service);
  const measured = simulation.measures(part);
  const {
    verdict,
    violations,
    lostWrites,
    agree,
    convergedAt,
    stuckSince,
    formal: formalAvailability,
    freshness,
    epoch,
    periods: _periods,
    underRule: _,
    ...measures
  } = measured;
  const cutPositions: Record<string, number> = {};
  for (const [index, where] of simulation.cuts.entries()) {
    const fibre = scenario.fibres[index];
    if (fibre && where >= 0) cutPositions[fibre.id] = where;
  }
  const groups = currentPartitionSides(simulation, Object.keys(cutPositions), scenario);
  const operations = part
    ? simulation.history.filter(focusOperationFilter(focus))
    : simulation.history;
  const flows = focus.isFlow || focus.isBehindFlows ? simulation.flows?.seen(service) : undefined;
  const figures = measureDashboardFigures(simulation, scenario, measured);
  return {
    ...figures,
    prefixHash: simulation.prefixHash(),
    traceHash: simulation.traceHash(),
    operations,
    verdict,
    violations,
    lostWrites,
    agree,
    convergedAt,
    stuckSince,
    formalAvailability,
    freshness,
    epoch,
    ...findActiveSafeguard(simulation, figures.outcomes),
    stockSales: stockSalesOf(scenario, () => simulation.history),
    cutPositions,
    cutSince: cutSinceOf(simulation),
    displayValues: displayValuesOf(simulation, focus),
    ...readStatusesOf(simulation, focus),
    ...replicationOf(simulation, focus),
    replicaHosts: simulation.replicaHosts(service, focus.key),
    groups,
    ...repairedSidesOf(simulation, scenario, measured, figures.outcomes),
    ...skippedOf(simulation),
    ...interventionWarningsOf(simulation),
    ...(focus.settings.policy && {
      policyChanges: simulation.policyChanges.slice(-MAX_POLICY_CHANGES),
    }),
    ...congestionOf(simulation),
    switchedMode: mode === displayedServiceSettings(scenario).mode ? null : mode,
    phones: phonesOf(simulation, scenario, (client, lastOperation) => {
      const judged =
        lastOperation?.outcome && judgedRequestOf(simulation, lastOperation, keySubset);
      return {
        ...(judged && { judged: { outcome: judged.outcome } }),
        session: simulation.session(client),
      };
    }),
    lastRequests: lastRequestsOf(simulation, keySubset),
    ...(flows && { flows }),
    ...hostDetailsOf(simulation, focus, operations, flows),
    ...blockTreeOf(simulation, service),
    ...faultEffectsOf(simulation),
    leader: leaderOf(simulation, service),
    ...(simulation.resolution !== EMPTY_RESOLUTION && { resolution: simulation.resolution }),
    ...absentTargetOf(simulation, figures.outcomes.window.since),
    ...paymentSummaryOf(simulation, focus),
    meters: { ...measures, queueLengths: simulation.queues },
    faults: simulation.faults,
  };
}
