/** A scenario's strategies: named sets of settings, of which a run chooses one by a setting of its own. */
import type { Refused } from '../format/checks.ts';
import { passed, refused } from '../format/problem.ts';
import type { Parsed, Problem } from '../format/problem.ts';
import { assign } from './assign.ts';
import type { Run, Scenario, Setting } from './types.ts';

/** The setting of a run that chooses one; no field of the scenario. */
export const STRATEGY = 'strategy';

const NONE: readonly Setting[] = [];

/** The strategy that a run has chosen last, if any. */
export const strategyOf = ({ settings }: Pick<Run, 'settings'>): Setting['value'] | null =>
  settings.findLast(({ path }) => path === STRATEGY)?.value ?? null;

/** What it sets, before all that the run says besides. */
export function settingsOfStrategy(
  { strategies = {} }: Scenario,
  run: Run,
): Parsed<readonly Setting[]> {
  const name = strategyOf(run);
  if (name === null) return passed(NONE);
  const id = String(name);
  return Object.hasOwn(strategies, id)
    ? passed(strategies[id]!)
    : refused('unknown-reference', STRATEGY, {
        what: STRATEGY,
        id,
        choices: Object.keys(strategies).join(', '),
      });
}

/** A scenario that offers no strategy, so that none owes anything. */
function alone(scenario: Scenario): Scenario {
  const { strategies, invariants, system: _, ...rest } = scenario;
  const owed = invariants?.map((each) => ({
    ...each,
    promisedIn: each.promisedIn.filter((rule) => !Object.hasOwn(strategies ?? {}, rule)),
  }));
  return { ...rest, ...(owed && { invariants: owed }) };
}

/**
 * The first setting of a strategy that does not fit the scenario that offers it: whoever wrote it is told now,
 * and not whoever chooses it. `judge`: what is wrong with a scenario.
 */
export function checkStrategies(
  scenario: Scenario,
  judge: (scenario: unknown) => Parsed<unknown>,
): Refused | null {
  const { strategies = {} } = scenario;
  for (const [name, settings] of Object.entries(strategies)) {
    /** With the first so many of them; `in`: whether a path or what is put there is at fault. */
    const wrongWith = (count: number): (Problem & { in: 'path' | 'value' }) | null => {
      const draft = JSON.parse(JSON.stringify(alone(scenario))) as Scenario;
      for (const { path, value } of settings.slice(0, count)) {
        const refusal = assign(draft, path, value);
        if (refusal) return { ...refusal.problem, in: 'path' };
      }
      const judged = judge(draft);
      if (judged.ok) return null;
      return { ...judged.problem, in: judged.problem.kind === 'unknown-field' ? 'path' : 'value' };
    };
    const wrong = wrongWith(settings.length);
    if (!wrong) continue;
    // Some fit only together: the last one with which it no longer did.
    const at = settings.findLastIndex((_, before) => !wrongWith(before));
    return refused(wrong.kind, `strategies.${name}.${at}.${wrong.in}`, wrong.parameters);
  }
  return null;
}
