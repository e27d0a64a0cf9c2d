/** Takes the snapshot of a simulation's present moment. See types.ts for what a snapshot is. */
import { countLiveOutcomes } from '../analysis/live.ts';
import type { LiveOutcomes } from '../analysis/live.ts';
import { outcomeCounterFor } from '../analysis/outcomes.ts';
import type { KeySubset } from '../measure/subset.ts';
import type { Scenario, ScenarioFocus } from '../scenario/types.ts';
import type { Simulation } from '../simulation/simulation.ts';
import { NO_COUNTS, countPeople, countRequests } from './counts.ts';
import { activeFaultsOf, cutOffClientsOf } from './faults.ts';
import { peopleOf } from './people.ts';
import { replicasOf, sidesOf } from './replicas.ts';
import { pastTroubleOf } from './trouble.ts';
import type { Snapshot } from './types.ts';
import { walletSnapshotOf } from './wallet.ts';

/** Returns true if the run has background clients, and all that they do is read the given key. */
function hasOnlyReaders({ clients, crowd }: Scenario, { key }: ScenarioFocus): boolean {
  return (
    crowd?.key === key &&
    crowd.size > 0 &&
    clients.every(({ workload }) => workload === undefined || workload.readShare === 1)
  );
}

/**
 * Returns the snapshot for the service and key on display. `keySubset` selects the requests that
 * count, and must be the same object on every call, as in `OutcomeScope`. A caller that has already
 * counted the `live` outcomes passes them in.
 */
export function snapshotOf(
  simulation: Simulation,
  focus: ScenarioFocus,
  keySubset?: KeySubset,
  live: LiveOutcomes = countLiveOutcomes(simulation, { keySubset }).live,
): Snapshot {
  const { scenario, now } = simulation;
  const counter = outcomeCounterFor(simulation, keySubset);
  const replicas = replicasOf(simulation, focus);
  const faultsChangedAt = counter.faults.faultChangeTimes.findLast((at) => at <= now) ?? 0;
  const people = peopleOf(scenario, counter, faultsChangedAt);
  const countsPeople = hasOnlyReaders(scenario, focus);
  const isPresent = live.now.window === null || live.now.window.kind === 'named';
  const requestCounts = isPresent ? countRequests(live.now) : NO_COUNTS;
  return {
    people,
    countsPeople,
    counts: countsPeople ? countPeople({ people }) : requestCounts,
    past: pastTroubleOf(counter, live.erased.count),
    replicas,
    sides: sidesOf(simulation, focus, replicas),
    faults: activeFaultsOf(simulation),
    cutOffClients: cutOffClientsOf(simulation, focus.service, faultsChangedAt),
    wallet: walletSnapshotOf(simulation, focus.service, focus.key),
  };
}
