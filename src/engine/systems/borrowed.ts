/**
 * Scenarios copied from a built-in system before they could name it have no field `system`. The page lends them
 * the parts of the system that they resemble.
 */
import { MODES } from '../protocol/modes.ts';
import { resolveScenario } from '../scenario/settings.ts';
import type { Scenario, ServiceSettings } from '../scenario/types.ts';
import { systemOf } from './carried.ts';
import type { Carried } from './carried.ts';
import { BUILT_IN_SYSTEMS } from './index.ts';
import { runOf } from './runs.ts';
import type { SystemRecord } from './system.ts';

const keyGroupsOf = (service: ServiceSettings | undefined): string =>
  Object.keys(service?.keys ?? {})
    .toSorted()
    .join();

/** Whether both have a service with the same id and the same groups of keys. */
const shareService = (a: Scenario, b: Scenario): boolean =>
  Object.entries(a.services).some(
    ([id, service]) => service.keys && keyGroupsOf(service) === keyGroupsOf(b.services[id]),
  );

/** The number of clients that only one of them has. */
function distance(a: Scenario, b: Scenario): number {
  const ids = [...a.clients, ...b.clients].map(({ id }) => id);
  return 2 * new Set(ids).size - ids.length;
}

/** The system's strategies that work in this scenario, and the scenario's own. */
function withStrategies(known: SystemRecord, scenario: Scenario): Scenario {
  const plain = runOf({ ...known, scenario }, {}, 1);
  const fitting = Object.entries(known.scenario.strategies ?? {}).filter(
    ([, settings]) => resolveScenario({ ...plain, settings: [...settings] }).ok,
  );
  return { ...scenario, strategies: { ...Object.fromEntries(fitting), ...scenario.strategies } };
}

/** `hasStory`: it still has the system's name and strategies, so the system's tries and sentences are about it. */
export function borrowedSystem(
  scenario: Scenario,
): (Carried & { readonly hasStory: boolean }) | undefined {
  const [known] = BUILT_IN_SYSTEMS.filter((one) => shareService(one.scenario, scenario)).toSorted(
    (a, b) => distance(a.scenario, scenario) - distance(b.scenario, scenario),
  );
  if (!known) return undefined;
  const { name, strategies = {}, services } = known.scenario;
  const found = systemOf({ ...withStrategies(known, scenario), system: name });
  if (!found) return undefined;
  const hasStory =
    scenario.name === name && Object.keys(strategies).every((id) => scenario.strategies?.[id]);
  const { tries: _, endings: __, ...controls } = found.record;
  const record = hasStory ? found.record : controls;
  // The system's views must not hide the scenario's further services.
  const further = Object.entries(scenario.services)
    .filter(([id]) => !Object.hasOwn(services, id))
    .flatMap(([service, { initial }]) =>
      Object.keys(initial)
        .slice(0, 1)
        .map((key) => ({ service, key, choices: [...MODES], sliders: [], scoreboard: [] })),
    );
  const views = record.views && [...record.views, ...further];
  return { ...found, hasStory, record: { ...record, ...(views && { views }) } };
}
