/**
 * The registry of everything that a run or a file can refer to by name: the playground's scenarios,
 * and the registered systems.
 */
import { startingScenario } from '../systems/system.ts';
import type { SystemRecord } from '../systems/system.ts';
import type { Scenario } from '../scenario/types.ts';
import { indiaDcCut } from '../scenario/library/india-dc-cut.ts';
import { indiaFiveCities } from '../scenario/library/india-five-cities.ts';
import { india } from '../scenario/library/india.ts';
import { mumbaiIslandCut } from '../scenario/library/mumbai-island-cut.ts';
import { mumbai } from '../scenario/library/mumbai.ts';

const FIRST_SCENARIOS = [mumbai, mumbaiIslandCut, india, indiaDcCut];
const PLAYGROUND = [...FIRST_SCENARIOS, indiaFiveCities];

/**
 * The position of the five-cities scenario in the list of built-in scenarios. Share links refer to
 * scenarios by position, so a released scenario must never move. This scenario was released after
 * some of the systems, and is therefore inserted after them instead of next to the other playground
 * scenarios.
 */
const FIVE_CITIES_POSITION = 24;

let registered: { systems: readonly SystemRecord[]; scenarios: readonly Scenario[] } | undefined;

/**
 * Registers the built-in systems. Returns all built-in scenarios, in the order in which share links
 * number them.
 */
export function registerSystems(systems: readonly SystemRecord[]): readonly Scenario[] {
  const others = [...FIRST_SCENARIOS, ...systems.map(startingScenario)];
  registered = { systems, scenarios: others.toSpliced(FIVE_CITIES_POSITION, 0, indiaFiveCities) };
  return registered.scenarios;
}

/**
 * Returns all built-in scenarios. If no systems have been registered yet, it first registers an
 * empty list of systems. A program that has systems must therefore register them before it calls
 * this function.
 */
export const ensureScenariosRegistered = (): readonly Scenario[] =>
  registered?.scenarios ?? registerSystems([]);

/**
 * Returns the registry, or throws if nothing has been registered. Returning an empty list would
 * make a valid link or file appear to name an unknown system.
 */
function registry() {
  if (registered) return registered;
  throw new Error('No systems are registered. Import src/entries/systems.ts first.');
}

export const builtInScenarios = (): readonly Scenario[] => registry().scenarios;

export const builtInSystems = (): readonly SystemRecord[] => registry().systems;

/** Looks up a built-in scenario. The result is shared, so clone it before modifying it. */
export function builtIn(name: string): Scenario | undefined {
  const isNamed = (scenario: Scenario) => scenario.name === name;
  // Search the playground's scenarios first. The opening (the guided introduction on a first visit)
  // needs its scenario before the systems have been downloaded.
  return PLAYGROUND.find(isNamed) ?? builtInScenarios().find(isNamed);
}

export const builtInSystem = (name: string): SystemRecord | undefined =>
  builtInSystems().find(({ scenario }) => scenario.name === name);
