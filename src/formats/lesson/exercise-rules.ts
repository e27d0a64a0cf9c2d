/** Checks, without simulating, that a learner's run changes only what an exercise allows. */
import { isSameRunPart } from '../../engine/scenario/same.ts';
import type { Run, Setting } from '../../engine/scenario/types.ts';
import type { ExerciseSetting, Exercise, LessonIntervention } from './types.ts';

/** How a learner broke an exercise's rules: by a forbidden change (`not-free`) or by too many actions. */
type Foul = 'not-free' | 'too-many';

export interface ExerciseRulesResult {
  /**
   * The number of the learner's interventions (requests and faults). Simultaneous interventions
   * count as one.
   */
  readonly interventionCount: number;
  readonly foul: Foul | null;
}

/**
 * Matches the paths of the settings that change when the learner chooses a mode or its quorum
 * sizes.
 */
const MODE_SETTING_PATH = /^services\.[^.]+\.(mode|read|write)$/;

/**
 * Serializes a value as JSON with sorted keys. Comparisons need this because decoding a share link
 * may reorder fields.
 */
export const canonicalJson = (part: unknown): string =>
  JSON.stringify(part, (_, value: unknown) =>
    typeof value === 'object' && value !== null && !Array.isArray(value)
      ? Object.fromEntries(Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1)))
      : value,
  );

/**
 * Returns whether two values are deeply equal. The order of fields is ignored, because decoding a
 * share link may reorder them.
 */
export const isEqualIgnoringKeyOrder = (a: unknown, b: unknown): boolean =>
  isSameRunPart(a, b) || canonicalJson(a) === canonicalJson(b);

/**
 * Returns the name that an exercise's `allowed` list must contain to permit this intervention: the
 * client's id for a request, and otherwise the intervention's kind.
 */
export const permissionRequiredFor = (intervention: LessonIntervention): string =>
  intervention.kind === 'invoke' ? intervention.client : intervention.kind;

const valuesOf = (settings: readonly Setting[]) =>
  new Map(settings.map(({ path, value }) => [path, value]));

/** Checks that the learner's `run` changes only what the exercise allows. `set` is the exercise's starting run. */
export function checkExerciseRules(
  { allowed, maxInterventions, settings = [] }: Exercise,
  set: Run,
  run: Run,
): ExerciseRulesResult {
  const isFree = (what: string): boolean => allowed?.includes(what) ?? true;
  const given = new Set(set.interventions.map(canonicalJson));
  const own = run.interventions.filter((intervention) => !given.has(canonicalJson(intervention)));
  const scripted = run.interventions.map(canonicalJson).filter((json) => given.has(json));
  const was = valuesOf(set.settings);
  const is = valuesOf(run.settings);
  const isChoice = (path: string): boolean =>
    settings.some(
      (setting) => setting.path === path && setting.values.some((value) => value === is.get(path)),
    );
  const isAllowed =
    isEqualIgnoringKeyOrder(set.scenario, run.scenario) &&
    set.seed === run.seed &&
    (set.mode === run.mode || isFree('changeMode')) &&
    isEqualIgnoringKeyOrder(scripted.toSorted(), set.interventions.map(canonicalJson).toSorted()) &&
    own.every((intervention) => isFree(permissionRequiredFor(intervention))) &&
    [...was.keys(), ...is.keys()].every(
      (path) =>
        isSameRunPart(was.get(path), is.get(path)) ||
        isChoice(path) ||
        (isFree('changeMode') && MODE_SETTING_PATH.test(path)),
    );
  const made = new Set(own.map(({ at }) => at)).size;
  const foul = made > (maxInterventions ?? Infinity) ? 'too-many' : null;
  return { interventionCount: made, foul: isAllowed ? foul : 'not-free' };
}

/**
 * Returns every combination of the values of the settings in `space`. The last setting varies
 * fastest.
 */
export const settingCombinations = (
  space: readonly ExerciseSetting[],
): readonly (readonly Setting[])[] =>
  space.reduce<readonly (readonly Setting[])[]>(
    (cells, { path, values }) =>
      cells.flatMap((cell) => values.map((value) => [...cell, { path, value }])),
    [[]],
  );

/**
 * Returns the run with the `chosen` settings, which replace any existing settings with the same
 * paths.
 */
export const withSettings = (run: Run, chosen: readonly Setting[]): Run => ({
  ...run,
  settings: [...run.settings.filter(({ path }) => !valuesOf(chosen).has(path)), ...chosen],
});
