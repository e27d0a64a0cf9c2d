/** Applies the main run's changes to a compared run. Each run keeps its own mode and service settings. */
import {
  STRATEGY_SETTING_PATH,
  isSameRunPart,
  FIRST_LEADER_SETTING_PATH,
  REPLICAS_SETTING_PATH,
} from '../../engine/internal.ts';
import type { Intervention, Run } from '../../engine/internal.ts';

type Settings = Run['settings'];

/**
 * True if side-by-side runs may differ in this setting. That covers `asShipped` and every service
 * setting except `serviceMicros` (host speed).
 */
const isPerRunSetting = (path: string): boolean =>
  /^(?:asShipped$|services\.[^.]+\.(?!serviceMicros$))/.test(path);

const valueOf = (settings: Settings, path: string): unknown =>
  settings.findLast((setting) => setting.path === path)?.value;

/**
 * Returns true if two runs have the same scenario. Compares by value, because a run returned by the
 * worker is a new object.
 */
export const hasSameScenario = (a: Run, b: Run): boolean => isSameRunPart(a.scenario, b.scenario);

function syncSettings(own: Settings, before: Settings, now: Settings): Settings {
  // Returns true if the user is comparing two values of this setting: it is the strategy or the
  // replica layout, and the runs already differ in it. Copying a change to it would make the runs
  // equal, so it is not copied.
  const isCompared = (path: string): boolean =>
    path === FIRST_LEADER_SETTING_PATH
      ? isCompared(REPLICAS_SETTING_PATH)
      : (path === STRATEGY_SETTING_PATH || path === REPLICAS_SETTING_PATH) &&
        valueOf(own, path) !== valueOf(before, path);
  const paths = new Set(
    [...before, ...now]
      .map(({ path }) => path)
      .filter(
        (path) =>
          !isPerRunSetting(path) &&
          !isCompared(path) &&
          !isSameRunPart(valueOf(before, path), valueOf(now, path)),
      ),
  );
  if (paths.size === 0) return own;
  return [
    ...own.filter(({ path }) => !paths.has(path)),
    ...now.filter(({ path }) => paths.has(path)),
  ];
}

const without = (
  interventions: readonly Intervention[],
  removed: readonly Intervention[],
): readonly Intervention[] =>
  interventions.filter(
    (intervention) => !removed.some((candidate) => isSameRunPart(intervention, candidate)),
  );

/**
 * Applies a change in the main run's interventions (`before` became `now`) to a side-by-side run's
 * interventions (`own`). If the change adds an intervention at time T, the interventions in `own`
 * at T or later are discarded.
 */
export function syncInterventions(
  own: readonly Intervention[],
  before: readonly Intervention[],
  now: readonly Intervention[],
): Intervention[] {
  const added = without(now, before);
  const since = Math.min(...added.map(({ at }) => at));
  const retained = without(own, without(before, now)).filter(({ at }) => at < since);
  return [...retained, ...without(added, retained)].sort((a, b) => a.at - b.at);
}

/**
 * Returns a side-by-side run (`own`), updated with the main run's change from `before` to `now`.
 */
export function syncComparedRun(own: Run, before: Run, now: Run): Run {
  return {
    ...own,
    seed: before.seed === now.seed ? own.seed : now.seed,
    settings: syncSettings(own.settings, before.settings, now.settings),
    interventions: syncInterventions(own.interventions, before.interventions, now.interventions),
  };
}
