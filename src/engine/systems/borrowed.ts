/** Gives an old saved scenario (one with no `system` field) the UI controls of the most similar built-in system. */
import { SWITCHABLE_MODES } from '../protocol/modes.ts';
import { resolveScenario } from '../run/resolve.ts';
import type { Scenario, ServiceSettings } from '../scenario/types.ts';
import { systemOf } from './carried.ts';
import type { EmbeddedSystem } from './carried.ts';
import { builtInSystems } from '../run/built-in.ts';
import { runOfSystem } from './runs.ts';
import type { SystemRecord } from './system.ts';

const keyGroupsOf = (service: ServiceSettings | undefined): string =>
  Object.keys(service?.keys ?? {})
    .toSorted()
    .join();

/** Returns true if both scenarios have a service with the same id and the same key prefixes. */
const shareService = (a: Scenario, b: Scenario): boolean =>
  Object.entries(a.services).some(
    ([id, service]) => service.keys && keyGroupsOf(service) === keyGroupsOf(b.services[id]),
  );

/** Measures how much two scenarios differ, as the number of client ids that appear in only one of them. */
function distance(a: Scenario, b: Scenario): number {
  const ids = [...a.clients, ...b.clients].map(({ id }) => id);
  return 2 * new Set(ids).size - ids.length;
}

/** Adds the system's strategies (named sets of settings) to `scenario`, skipping any that are invalid there. */
function withStrategies(known: SystemRecord, scenario: Scenario): Scenario {
  const plain = runOfSystem({ ...known, scenario }, {}, 1);
  const fitting = Object.entries(known.scenario.strategies ?? {}).filter(
    ([, settings]) => resolveScenario({ ...plain, settings: [...settings] }).ok,
  );
  return { ...scenario, strategies: { ...Object.fromEntries(fitting), ...scenario.strategies } };
}

/**
 * Finds the built-in system most similar to a custom scenario, so that its controls can be reused. `hasStory` is true
 * if the system's demos also work with this scenario.
 */
export function closestBuiltInSystem(
  scenario: Scenario,
): (EmbeddedSystem & { readonly hasStory: boolean }) | undefined {
  const [known] = builtInSystems()
    .filter((system) => shareService(system.scenario, scenario))
    .toSorted((a, b) => distance(a.scenario, scenario) - distance(b.scenario, scenario));
  if (!known) return undefined;
  const { name, strategies = {}, services } = known.scenario;
  const found = systemOf({ ...withStrategies(known, scenario), system: name });
  if (!found) return undefined;
  const hasStory =
    scenario.name === name && Object.keys(strategies).every((id) => scenario.strategies?.[id]);
  const {
    demos: _,
    endings: __,
    prediction: ___,
    predictions: _asked,
    further: _further,
    exercise: _exercise,
    ...controls
  } = found.record;
  const record = hasStory ? found.record : controls;
  // Add a selectable view for each service that this scenario has and the built-in system does not.
  const further = Object.entries(scenario.services)
    .filter(([id]) => !Object.hasOwn(services, id))
    .flatMap(([service, { initial }]) =>
      Object.keys(initial)
        .slice(0, 1)
        .map((key) => ({
          service,
          key,
          choices: [...SWITCHABLE_MODES],
          sliders: [],
          scoreboard: [],
        })),
    );
  const views = record.views && [...record.views, ...further];
  return { ...found, hasStory, record: { ...record, ...(views && { views }) } };
}
