/**
 * Counts the acknowledged updates to CRDTs that are missing from the replicas, or lost altogether.
 */

import { sum } from 'd3-array';
import type { RequestedChange, DataKind } from '../datatypes/record.ts';
import { replicasOnSurvivingBranch } from '../measure/branches.ts';
import type { Measurer } from '../measure/measurer.ts';
import type { Measures } from '../measure/measures.ts';
import { measureKeySubset } from '../measure/key-subset.ts';
import type { KeySubset } from '../measure/subset.ts';
import type { Content } from '../model.ts';
import type { Simulation } from '../simulation/simulation.ts';
import { dataKindLookupFor } from '../scenario/built-in-kinds.ts';

type Join = NonNullable<DataKind['join']>;

type RunSource = Pick<Simulation, 'scenario' | 'history' | 'replicas' | 'held' | 'initialContent'>;

/**
 * For each CRDT key, counts the acknowledged updates that the replicas lack. Each replica may lack
 * different updates, so `combine` reduces the replicas' contents to one count, for example by
 * taking the replica that lacks the most.
 */
function countMissingPerKey(
  simulation: RunSource,
  combine: (
    contents: readonly Content[],
    join: Join,
    missing: (content: Content) => number,
  ) => number,
  part?: KeySubset,
): readonly number[] {
  const { scenario, history, replicas } = simulation;
  const services = Object.entries(scenario.services);
  return services.flatMap(([service, { initial, ...settings }], at) => {
    const kindOf = dataKindLookupFor(settings);
    const slots = replicasOnSurvivingBranch(
      replicas.filter((replica) => replica.service === at && replica.up),
    );
    return Object.keys(initial).map((key) => {
      const { join, missing } = kindOf(key);
      if (!join || !missing || (part && !(part.service === service && part.has(key)))) return 0;
      const asked = history
        .filter((record) => record.op.key === key && record.service === service)
        .flatMap(({ id, op, outcome, invokedAt: from, finishedAt: to }): RequestedChange[] =>
          op.f === 'update' ? [{ id, change: op.change, outcome, from, to }] : [],
        );
      const first = simulation.initialContent(service, key);
      const held = slots
        .filter(({ protocol, state }) => protocol.responsible(state!, key))
        .map(({ slot }) => simulation.held(slot, key)!);
      return combine(held, join, (content) => missing(content, asked, first));
    });
  });
}

/**
 * Counts the acknowledged CRDT updates missing from replicas. For each key, only the replica that misses the most is
 * counted.
 */
export const countMissingCrdtUpdates = (simulation: RunSource): number =>
  sum(countMissingPerKey(simulation, (held, _, missing) => Math.max(0, ...held.map(missing))));

/** Counts the acknowledged CRDT updates that are lost because no replica has them. `part` selects the keys. */
export const countLostCrdtUpdates = (simulation: RunSource, part?: KeySubset): number =>
  sum(
    countMissingPerKey(
      simulation,
      (held, join, missing) => (held.length === 0 ? 0 : missing(held.reduce(join))),
      part,
    ),
  );

/**
 * Returns the run's measures for a subset of keys. If the scenario has CRDTs, they include the
 * number of lost CRDT updates.
 */
export const measuresOfSubset = (
  simulation: RunSource & Pick<Simulation, 'now'>,
  measurer: Measurer,
  part: KeySubset,
): Measures => {
  const measures = measureKeySubset(measurer, simulation.now, part);
  const { services } = simulation.scenario;
  const kindOf = dataKindLookupFor(services[part.service]!);
  // Linearizability is not checked for CRDTs (`join`) or for data types that deduplicate operations (`storedResult`).
  const isUnchecked =
    part.hasFrontServices &&
    Object.keys(services[part.service]!.initial).some(
      (key) => kindOf(key).join ?? kindOf(key).storedResult,
    );
  // `measures.unlike` is defined only if the scenario has CRDT keys, so use it to test for such
  // keys.
  const merges = measures.unlike !== undefined;
  return {
    ...measures,
    ...(merges && { lost: countLostCrdtUpdates(simulation, part) }),
    ...(isUnchecked && { verdict: 'unknown' as const }),
  };
};
