import { firstElectionOf } from '../../../engine/measure/first-election.ts';
import { latencies } from '../../../engine/measure/latency.ts';
import { missedWritesByReadDelay } from '../../../engine/measure/read-back.ts';
import type { Micros } from '../../../engine/model.ts';
import { composeSimulation } from '../../../engine/simulation/compose.ts';
import { fullEngineParts } from '../../../engine/simulation/parts.ts';
import { resolveScenario } from '../../../engine/run/resolve.ts';
import type { NoteRecord, Simulation } from '../../../engine/simulation/simulation.ts';
import { ENGINE_REVISION } from '../../../engine/scenario/types.ts';
import type { Run, Scenario } from '../../../engine/scenario/types.ts';
import { vectorClocksOf } from './vector-clocks.ts';

type Series = Readonly<Record<string, readonly number[]>>;

/** When timing an election, the simulation advances in steps of this length until there is a leader. */
const STEP: Micros = 100_000;

class Notes {
  readonly records: NoteRecord[] = [];

  noted(time: Micros, slot: number, note: { readonly kind: string }): void {
    this.records.push({ time, slot, note });
  }
  clone(): Notes {
    const copy = new Notes();
    copy.records.push(...this.records);
    return copy;
  }
}

/**
 * Simulates the scenario and returns named lists of measurements.
 *
 * A scenario with clients gives:
 * - `read` and `write`: the latencies in ms.
 * - `after-MICROS`: for each read that started MICROS µs after a write, how many newer writes it
 *   missed.
 *
 * Each scripted request gives:
 * - `answers-ID`: 1 if the request succeeded.
 * - `past-ID-HOST`: the entry for HOST in the request's vector clock.
 *
 * A scenario without clients gives:
 * - `leader`: the time in ms until the first leader.
 * - `split`: 1 if the first election had no winner.
 */
export function simulateSeries(scenario: Scenario, seed: number): Series {
  const run = {
    scenario,
    settings: [],
    seed,
    interventions: [],
    engineRevision: ENGINE_REVISION,
  };
  const notes = new Notes();
  const simulation = composeSimulation(run, validated(run), fullEngineParts, {
    measured: false,
    observers: () => [notes],
  });
  if (scenario.clients.length === 0) return election(simulation, notes);
  simulation.runUntil(scenario.duration);
  return operations(simulation);
}

/** A cache of validated scenarios, because validation takes longer than simulating an election. */
const known = new WeakMap<Scenario, Scenario>();

function validated(run: Run & { readonly scenario: Scenario }): Scenario {
  const { scenario } = run;
  const before = known.get(scenario);
  if (before) return before;
  const resolved = resolveScenario(run);
  if (!resolved.ok) throw new Error(`${resolved.problem.path}: ${resolved.problem.kind}`);
  known.set(scenario, resolved.value);
  return resolved.value;
}

function election(simulation: Simulation, { records }: Notes): Series {
  const { duration } = simulation.scenario;
  let first = firstElectionOf(records);
  while (first === null && simulation.now < duration) {
    simulation.runUntil(Math.min(duration, simulation.now + STEP));
    first = firstElectionOf(records);
  }
  return first ? { leader: [first.at / 1000], split: [Number(first.split)] } : {};
}

function operations(simulation: Simulation): Series {
  const { history, scenario } = simulation;
  const { read, write } = latencies(history);
  const ms = (micros: readonly Micros[]): number[] => micros.map((micro) => micro / 1000);
  const missed = missedWritesByReadDelay(
    history,
    (client) => scenario.clients[client]?.follows?.after,
  );
  return {
    read: ms(read),
    write: ms(write),
    ...Object.fromEntries([...missed].map(([after, misses]) => [`after-${after}`, misses])),
    ...manualSeries(simulation),
  };
}

function manualSeries(simulation: Simulation): Series {
  const { history, scenario, replicas } = simulation;
  const manualOperations = history.filter((record) => record.byHand);
  if (manualOperations.length === 0) return {};
  const past = vectorClocksOf(simulation);
  const series: Record<string, number[]> = {};
  const add = (name: string, value: number): void => void (series[name] ??= []).push(value);
  for (const { id, client, outcome } of manualOperations) {
    const phone = scenario.clients[client]!.id;
    add(`answers-${phone}`, Number(outcome === 'ok'));
    past.get(id)?.forEach((count, slot) => {
      add(`past-${phone}-${scenario.hosts[replicas[slot]!.host]!.id}`, count);
    });
  }
  return series;
}
