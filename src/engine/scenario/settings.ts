/**
 * From a run as written to a run as executed: the named scenario is looked up, its chosen strategy is
 * applied, then `mode` to the services that allow switching, then each `path=value` in order, and the
 * result is validated again. `presets.ts` then spells out what a mode means.
 */
import { passed, refused } from '../format/problem.ts';
import type { Parsed } from '../format/problem.ts';
import { microsOf } from '../format/time-text.ts';
import { PROTOCOLS } from '../protocol/index.ts';
import type { ProtocolSettings } from '../protocol/index.ts';
import { asShipped, ownNumbers } from './as-shipped.ts';
import type { OwnNumber } from './as-shipped.ts';
import { assign, valueAt } from './assign.ts';
import { expandCrowd } from './crowd.ts';
import { expandPayees } from './payees.ts';
import { builtIn } from './library/index.ts';
import { putUnder, underMode } from './plain.ts';
import { AS_SHIPPED, isAsShipped } from './presets.ts';
import { checkRunReferences } from './references.ts';
import { parseChosen } from './schema.ts';
import { STRATEGY, settingsOfStrategy } from './strategies.ts';
import type { Run, Scenario, Setting } from './types.ts';

/**
 * The scenario that this run executes, mode and settings applied, its crowd let in, without the timeline
 * entries that are off. A fresh copy: callers may keep it.
 * Problems: an unknown scenario name, path or reference, a value that does not fit.
 */
export function resolveScenario(run: Run): Parsed<Scenario> {
  const scenario = writtenScenario(run);
  if (!scenario.ok) return scenario;
  const timeline = scenario.value.timeline.filter(({ off }) => !off);
  const peopled = expandPayees(expandCrowd({ ...scenario.value, timeline }));
  return checkRunReferences(run, peopled) ?? passed(peopled);
}

/** The same with those entries, and before its crowd is let in: as it would be written to a file. */
export function writtenScenario(run: Run): Parsed<Scenario> {
  const said = saidScenario(run, isAsShipped(run));
  return said.ok && isAsShipped(run) ? parseChosen(asShipped(said.value)) : said;
}

/** The numbers that a run sets itself, and keeps when it is as shipped. */
export function keptAsShipped(run: Run): readonly OwnNumber[] {
  const said = saidScenario(run, true);
  return said.ok ? ownNumbers(said.value) : [];
}

/** What the run says, over the defaults; `bare`: a built-in stage says no numbers, they are ours. */
function saidScenario(run: Run, bare: boolean): Parsed<Scenario> {
  const base = baseOf(run);
  if (!base.ok) return base;
  const strategy = settingsOfStrategy(base.value, run);
  if (!strategy.ok) return strategy;
  const draft = underMode(base.value, undefined);
  if (bare && typeof run.scenario === 'string') {
    for (const service of Object.values(draft.services)) {
      for (const name of Object.keys(PROTOCOLS)) delete service[name as keyof ProtocolSettings];
    }
  }
  for (const { path, value } of strategy.value) {
    const problem = assign(draft, path, value);
    if (problem) return problem;
  }
  putUnder(draft, run.mode);
  for (const { path, value } of run.settings) {
    if (path === STRATEGY) continue;
    const problem = path === AS_SHIPPED ? notYesOrNo(value) : assign(draft, path, value);
    if (problem) return problem;
  }
  return parseChosen(draft);
}

const notYesOrNo = (value: unknown): ReturnType<typeof refused> | null =>
  typeof value === 'boolean'
    ? null
    : refused('wrong-type', AS_SHIPPED, { expected: 'boolean', received: JSON.stringify(value) });
/** The same run with plain micros for each "250 ms" that its settings give where its scenario has a time. */
export function withPlainTimes(run: Run): Run {
  const asMicros = ({ value }: Setting) => (typeof value === 'string' ? microsOf(value) : null);
  if (run.settings.every((setting) => asMicros(setting) === null)) return run;
  const written = writtenScenario(run);
  if (!written.ok) return run;
  const settings = run.settings.map((setting) => {
    const micros = asMicros(setting);
    const isTime = micros !== null && typeof valueAt(written.value, setting.path) === 'number';
    return isTime ? { ...setting, value: micros } : setting;
  });
  return { ...run, settings };
}

/** Position of the setting that makes a scenario unfit which was sound before it; null: none does. */
export function unfitSetting(run: Run): number | null {
  const fits = (count: number): boolean =>
    writtenScenario({ ...run, settings: run.settings.slice(0, count) }).ok;
  if (fits(run.settings.length)) return null;
  return run.settings.map((_, position) => position).findLast(fits) ?? null;
}

function baseOf(run: Run): Parsed<Scenario> {
  if (typeof run.scenario !== 'string') {
    const { system: _, ...scenario } = run.scenario;
    return passed(scenario);
  }
  const scenario = builtIn(run.scenario);
  if (scenario !== undefined) return passed(scenario);
  return refused('unknown-reference', 'scenario', { what: 'scenario', id: run.scenario });
}
