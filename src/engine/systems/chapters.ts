/**
 * Works out a system's results tables (scoreboards). Each chapter has its own table. Its rows are
 * demos (prepared runs), and its columns are readings (named numbers measured from a run).
 */
import { isConditionMet, readingNamesIn } from '../reading/conditions.ts';
import type { ReadingCondition, ReadingValues } from '../reading/conditions.ts';
import type { ScenarioFocus } from '../scenario/types.ts';
import type { ScoreboardColumn, SystemView } from './controls.ts';
import type { Chapter, Demo, Prediction } from './story.ts';
import type { SystemRecord } from './system.ts';

export interface ChapterWithDemos extends Chapter {
  readonly titleKey: string;
  readonly demos: readonly Demo[];
}

export function systemViewFor(
  { views = [] }: SystemRecord,
  { service, key }: ScenarioFocus,
): SystemView | undefined {
  const own = views.filter((view) => view.service === service);
  return own.find((view) => view.key === key) ?? own[0];
}

/** Returns the results table's columns for use outside any chapter. */
export const defaultColumns = (
  system: SystemRecord,
  view?: SystemView,
): readonly ScoreboardColumn[] =>
  view?.scoreboard ??
  system.scoreboard ??
  system.chapters?.[0]?.columns ??
  system.grid?.cell.map((reading) => ({ reading })) ??
  [];

/**
 * Returns the chapters that have demos. If the system lists no chapters, a chapter is created for
 * each scoreboard that its demos use.
 */
export function chaptersOf(system: SystemRecord): ChapterWithDemos[] {
  const { chapters = [], demos: tries = [], views = [] } = system;
  if (chapters.length > 0)
    return chapters
      .map((chapter) => ({
        ...chapter,
        titleKey: `chapter.${chapter.id}`,
        demos: tries.filter((demo) => (demo.chapter ?? chapters[0]!.id) === chapter.id),
      }))
      .filter(({ demos }) => demos.length > 0);
  const viewFor = ({ view }: Demo) => (view ? systemViewFor(system, view) : views[0]);
  return [...new Set(tries.map((demo) => viewFor(demo)?.scoreboard))].map((scoreboard) => {
    const demos = tries.filter((demo) => viewFor(demo)?.scoreboard === scoreboard);
    const view = viewFor(demos[0]!);
    const titleKey = `view.${view?.service}.${view?.key}`;
    return { id: demos[0]!.id, titleKey, columns: defaultColumns(system, view), demos };
  });
}

export const chapterOf = (
  system: SystemRecord,
  demoId: string | null,
): ChapterWithDemos | undefined =>
  chaptersOf(system).find(({ demos }) => demos.some(({ id }) => id === demoId));

/**
 * Returns the prediction question that `demo` answers, if any, with the text key of its wording.
 */
export function predictionAnsweredBy(
  system: SystemRecord,
  demo: Demo,
): (Prediction & { readonly ask: string }) | undefined {
  const { prediction, predictions = [] } = system;
  const id = prediction?.demo ?? chaptersOf(system)[0]?.demos[0]?.id;
  if (prediction && id === demo.id) return { ...prediction, ask: 'prediction' };
  const own = predictions.find((candidate) => candidate.demo === demo.id);
  return own && { ...own, ask: `demo.${demo.id}.prediction` };
}

/**
 * Returns the system's demos in order, without the optional ones listed in `further`. The first
 * demo is always included.
 */
export function mainDemos(system: SystemRecord): Demo[] {
  const { chapters = [], demos = [] } = system.further ?? {};
  return chaptersOf(system).flatMap((chapter, part) =>
    chapter.demos.filter(
      ({ id }, row) => part + row === 0 || !(chapters.includes(chapter.id) || demos.includes(id)),
    ),
  );
}

const conditionsOf = ({ must, goal }: ScoreboardColumn): ReadingCondition[] =>
  [must, goal].filter((condition) => condition !== undefined);

/** Returns the names of the readings that the columns show or use in their conditions. */
export const readingsOfColumns = (columns: readonly ScoreboardColumn[]): string[] => [
  ...new Set(
    columns.flatMap((column) => [column.reading, ...readingNamesIn(conditionsOf(column))]),
  ),
];

/**
 * Returns which of a column's two conditions fails: its invariant (`must`) or its `goal`. Returns
 * undefined if neither fails, or if the column's reading has no value.
 */
export function unmetConditionKindOf(
  column: ScoreboardColumn,
  values: ReadingValues,
): 'must' | 'goal' | undefined {
  if ((values[column.reading] ?? null) === null) return undefined;
  return (['must', 'goal'] as const).find(
    (kind) => column[kind] && !isConditionMet(column[kind], values),
  );
}

export const allScoreboardColumns = ({
  chapters = [],
  views = [],
  scoreboard = [],
}: SystemRecord): ScoreboardColumn[] => [
  ...chapters.flatMap(({ columns }) => columns),
  ...scoreboard,
  ...views.flatMap((view) => view.scoreboard ?? []),
];

/**
 * Returns the columns that state an invariant (`must`), from all of the system's results tables.
 * All tables are searched, because an invariant applies to the whole run even if only one table
 * states it.
 */
export const invariantColumnsOf = (system: SystemRecord): ScoreboardColumn[] => [
  ...new Map(
    allScoreboardColumns(system)
      .filter(({ must }) => must)
      .map((column) => [column.reading, column]),
  ).values(),
];
