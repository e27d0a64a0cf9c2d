/** Whether a reader's run keeps to what an exercise leaves free. Nothing is simulated for it. */
import { isSame } from '../scenario/same.ts';
import type { Run, Setting } from '../scenario/types.ts';
import type { Dimension, Exercise, LessonDeed } from './types.ts';

/** not-free: something was changed that the exercise does not leave to the reader. */
export type Foul = 'not-free' | 'too-many';

export interface Conduct {
  /** Acts of the reader; those of one moment count as one. */
  readonly hands: number;
  readonly foul: Foul | null;
}

/** What choosing another rule, or its numbers, sets. */
const OF_RULE = /^services\.[^.]+\.(mode|read|write)$/;

/** Fields in one order: a link gives them back in its own. */
const written = (part: unknown): string =>
  JSON.stringify(part, (_, value: unknown) =>
    typeof value === 'object' && value !== null && !Array.isArray(value)
      ? Object.fromEntries(Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1)))
      : value,
  );

/** As `isSame`, of runs and their parts that may have come through a link. */
export const isAlike = (a: unknown, b: unknown): boolean =>
  isSame(a, b) || written(a) === written(b);

/** What an exercise's `may` must name for this act. */
export const freedomFor = (act: LessonDeed): string =>
  act.kind === 'invoke' ? act.client : act.kind;

const valuesOf = (settings: readonly Setting[]) =>
  new Map(settings.map(({ path, value }) => [path, value]));

/** `set`: the run as the exercise begins. */
export function conductIn({ may, hands, space = [] }: Exercise, set: Run, run: Run): Conduct {
  const isFree = (what: string): boolean => may?.includes(what) ?? true;
  const given = new Set(set.interventions.map(written));
  const own = run.interventions.filter((act) => !given.has(written(act)));
  const [was, is] = [valuesOf(set.settings), valuesOf(run.settings)];
  const isChoice = (path: string): boolean =>
    space.some((one) => one.path === path && one.values.some((value) => value === is.get(path)));
  const isKept =
    isAlike(set.scenario, run.scenario) &&
    set.seed === run.seed &&
    (set.mode === run.mode || isFree('rule')) &&
    run.interventions.length - own.length === set.interventions.length &&
    own.every((act) => isFree(freedomFor(act))) &&
    [...was.keys(), ...is.keys()].every(
      (path) =>
        isSame(was.get(path), is.get(path)) ||
        isChoice(path) ||
        (isFree('rule') && OF_RULE.test(path)),
    );
  const made = new Set(own.map(({ at }) => at)).size;
  const foul = made > (hands ?? Infinity) ? 'too-many' : null;
  return { hands: made, foul: isKept ? foul : 'not-free' };
}

/** Every combination of the dimensions' values; the last one changes fastest. */
export const cellsOf = (space: readonly Dimension[]): readonly (readonly Setting[])[] =>
  space.reduce<readonly (readonly Setting[])[]>(
    (cells, { path, values }) =>
      cells.flatMap((cell) => values.map((value) => [...cell, { path, value }])),
    [[]],
  );

export const withSettings = (run: Run, chosen: readonly Setting[]): Run => ({
  ...run,
  settings: [...run.settings.filter(({ path }) => !valuesOf(chosen).has(path)), ...chosen],
});
