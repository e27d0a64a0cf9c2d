/**
 * What becomes of a run beside the one on screen when that one changes: one hand acts on all, and the
 * stage, its customers and the seed are everybody's. The system, its rule and numbers, is each run's own.
 */
import { isSame } from '../../engine/index.ts';
import type { Intervention, Run } from '../../engine/index.ts';

type Settings = Run['settings'];

/** How long a copy works belongs to the machines; all else of a service, and whose defaults, to the system. */
const isSystems = (path: string): boolean =>
  /^(?:asShipped$|services\.[^.]+\.(?!serviceMicros$))/.test(path);

const valueOf = (settings: Settings, path: string): unknown =>
  settings.findLast((setting) => setting.path === path)?.value;

/** Whether two runs are played on one stage. A run that was in the worker is another object, and equal. */
export const onOneStage = (a: Run, b: Run): boolean => isSame(a.scenario, b.scenario);

/** What the run on screen was given or freed of, here as well. */
function settingsAfter(own: Settings, before: Settings, now: Settings): Settings {
  const paths = new Set(
    [...before, ...now]
      .map(({ path }) => path)
      .filter((path) => !isSystems(path) && !isSame(valueOf(before, path), valueOf(now, path))),
  );
  if (paths.size === 0) return own;
  return [
    ...own.filter(({ path }) => !paths.has(path)),
    ...now.filter(({ path }) => paths.has(path)),
  ];
}

const without = (
  acts: readonly Intervention[],
  gone: readonly Intervention[],
): readonly Intervention[] => acts.filter((act) => !gone.some((one) => isSame(act, one)));

/**
 * What was done or taken back, here as well; a run that differs in other acts keeps them. A new act
 * ends the future that it was made in, as everywhere.
 */
export function actsAfter(
  own: readonly Intervention[],
  before: readonly Intervention[],
  now: readonly Intervention[],
): Intervention[] {
  const made = without(now, before);
  const since = Math.min(...made.map(({ at }) => at));
  const kept = without(own, without(before, now)).filter(({ at }) => at < since);
  return [...kept, ...without(made, kept)].sort((a, b) => a.at - b.at);
}

/** The run beside after the one on screen became `now`, which was `before`. */
export function followed(own: Run, before: Run, now: Run): Run {
  return {
    ...own,
    seed: before.seed === now.seed ? own.seed : now.seed,
    settings: settingsAfter(own.settings, before.settings, now.settings),
    interventions: actsAfter(own.interventions, before.interventions, now.interventions),
  };
}
