/** Strategies are named sets of settings in a scenario. A run selects one with its `strategy` setting. */
import { STRATEGY_SETTING_PATH } from './strategy-path.ts';
import type { ValidationFailure } from '../validation/checks.ts';
import { validationSuccess, validationFailure } from '../validation/problem.ts';
import type { Parsed, Problem } from '../validation/problem.ts';
import { assignAtPath, valueAtPath } from './assign.ts';
import { isSameRunPart } from './same.ts';
import type { Run, Scenario, Setting, TimelineEntry } from './types.ts';

const NONE: readonly Setting[] = [];

export const strategyOf = ({ settings }: Pick<Run, 'settings'>): Setting['value'] | null =>
  settings.findLast(({ path }) => path === STRATEGY_SETTING_PATH)?.value ?? null;

/** Returns the settings of the run's strategy. They are applied before the run's mode and its other settings. */
export function settingsOfStrategy(
  { strategies = {} }: Scenario,
  run: Run,
): Parsed<readonly Setting[]> {
  const name = strategyOf(run);
  if (name === null) return validationSuccess(NONE);
  const id = String(name);
  return Object.hasOwn(strategies, id)
    ? validationSuccess(strategies[id]!)
    : validationFailure('unknown-reference', STRATEGY_SETTING_PATH, {
        what: STRATEGY_SETTING_PATH,
        id,
        choices: Object.keys(strategies).join(', '),
      });
}

/**
 * Settings may assign a client to another service, which makes its scripted `move` events invalid.
 * Removes each such event in `draft` whose host is outside the client's new service.
 */
export function dropMovesToOtherServices(before: Scenario, draft: Scenario): void {
  const isStranded = (entry: TimelineEntry): boolean => {
    if (entry.kind !== 'move') return false;
    const servicePath = `clients.${entry.client}.service`;
    const was = valueAtPath(before, servicePath);
    const is = valueAtPath(draft, servicePath);
    const hosts = valueAtPath(draft, `services.${String(is)}.hosts`);
    return was !== is && Array.isArray(hosts) && !hosts.includes(entry.host);
  };
  // `draft` is not validated yet, so its timeline may not be an array.
  if (Array.isArray(draft.timeline))
    draft.timeline = draft.timeline.filter((entry) => !isStranded(entry));
}

function withoutStrategies(scenario: Scenario): Scenario {
  const { strategies, invariants, system: _, ...rest } = scenario;
  const remaining = invariants?.map((invariant) => ({
    ...invariant,
    guaranteedIn: invariant.guaranteedIn.filter(
      (guarantor) => !Object.hasOwn(strategies ?? {}, guarantor),
    ),
  }));
  return { ...rest, ...(remaining && { invariants: remaining }) };
}

/**
 * Validates the scenario under each of its strategies, so that an error shows before a user selects the faulty
 * strategy.
 */
export function checkStrategies(
  scenario: Scenario,
  validate: (scenario: unknown) => Parsed<unknown>,
): ValidationFailure | null {
  const { strategies = {} } = scenario;
  for (const [name, settings] of Object.entries(strategies)) {
    /**
     * Applies the strategy's first `count` settings and returns any validation problem. `in` says whether a setting's
     * path or its value is at fault.
     */
    const wrongWith = (count: number): (Problem & { in: 'path' | 'value' }) | null => {
      const draft = JSON.parse(JSON.stringify(withoutStrategies(scenario))) as Scenario;
      for (const { path, value } of settings.slice(0, count)) {
        const refusal = assignAtPath(draft, path, value);
        if (refusal) return { ...refusal.problem, in: 'path' };
      }
      dropMovesToOtherServices(scenario, draft);
      const result = validate(draft);
      if (result.ok) return null;
      return { ...result.problem, in: result.problem.kind === 'unknown-field' ? 'path' : 'value' };
    };
    const wrong = wrongWith(settings.length);
    if (!wrong) continue;
    // Find the setting to blame. The first `valid` settings are the longest prefix that gives a
    // valid scenario. Add the remaining settings one by one, and blame the first that produces the
    // problem `wrong`.
    const valid = settings.findLastIndex((_, before) => !wrongWith(before));
    const at = settings.findIndex((_, i) => i >= valid && isSameRunPart(wrongWith(i + 1), wrong));
    return validationFailure(wrong.kind, `strategies.${name}.${at}.${wrong.in}`, wrong.parameters);
  }
  return null;
}
