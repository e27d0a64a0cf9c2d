import { matchesNamePattern } from '../reading/select.ts';
import { assignAtPath } from '../scenario/assign.ts';
import { expandCrowd } from '../scenario/crowd.ts';
import { STRATEGY_SETTING_PATH } from '../scenario/strategy-path.ts';
import { ENGINE_REVISION } from '../scenario/types.ts';
import type { Run, Scenario, Setting } from '../scenario/types.ts';
import type { SystemSetup, SystemRecord, SystemVariant } from './system.ts';

function scenarioUnder(base: Scenario, { only, settings, timeline }: SystemVariant): Scenario {
  let scenario = settings ? (JSON.parse(JSON.stringify(base)) as Scenario) : base;
  for (const { path, value } of settings ?? []) {
    if (assignAtPath(scenario, path, value as Setting['value']))
      throw new Error(`no field ${path}`);
  }
  if (only) {
    // Generate the background clients (`crowd`) first, so that the `only` filter can keep or drop each of them.
    const { crowd: _, ...listed } = expandCrowd(scenario);
    scenario = listed;
  }
  const isKept = ({ service, site }: Scenario['clients'][number]): boolean =>
    matchesNamePattern(only?.service, service) && matchesNamePattern(only?.site, site);
  const gone = new Set(scenario.clients.filter((client) => !isKept(client)).map(({ id }) => id));
  return {
    ...scenario,
    services: Object.fromEntries(
      Object.entries(scenario.services).filter(([id]) => matchesNamePattern(only?.service, id)),
    ),
    clients: scenario.clients.filter(isKept),
    timeline: (timeline ?? scenario.timeline).filter(
      (entry) => !('client' in entry && gone.has(entry.client)),
    ),
  };
}

export const variantOf = ({ variants }: SystemRecord, { variant }: SystemSetup): SystemVariant =>
  variant === undefined ? {} : variants[variant]!;

/** Returns a new run of the system with the variant and strategy in `setup`. */
export const runOfSystem = (system: SystemRecord, setup: SystemSetup, seed: number): Run => ({
  scenario: scenarioUnder(system.scenario, variantOf(system, setup)),
  settings:
    setup.strategy === undefined ? [] : [{ path: STRATEGY_SETTING_PATH, value: setup.strategy }],
  seed,
  interventions: [],
  engineRevision: ENGINE_REVISION,
});

/** Returns a name such as `variant-strategy`, or `default` if neither is set. */
export const setupName = ({ variant, strategy }: SystemSetup): string =>
  [variant, strategy].filter(Boolean).join('-') || 'default';
