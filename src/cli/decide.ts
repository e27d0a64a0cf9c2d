/** The `decide` command recommends a consistency level. Exits with 1 if none qualifies. */
import { dsvFormat } from 'd3-dsv';
import {
  DECISION_DATA,
  DECISION_LEVELS,
  DECISION_RUNS,
  DEFAULT_DECISION,
} from '../engine/internal.ts';
import { ceilingOf, gridTask, planGrid, recommend, summariseCell } from '../engine/internal.ts';
import {
  FAILURE_FAMILIES,
  LAYOUT_CHANGE_RUNS,
  goalStatusOf,
  survivalSubjectOf,
  survivalTasks,
  layoutChangeOf,
  levelToChange,
  planLayoutChange,
} from '../engine/internal.ts';
import type { DecisionInput, DecisionFile, GridCells, GridPlan } from '../engine/internal.ts';
import type { CliWords } from '../i18n/cli/index.ts';
import { en } from '../i18n/decide/en.ts';
import type { DecideMessages } from '../i18n/decide/en.ts';
import { hi } from '../i18n/decide/hi.ts';
import { hiLatn } from '../i18n/decide/hi-latn.ts';
import { decisionCsv, decisionData } from '../formats/report/decision/data.ts';
import {
  loadLines,
  priceLines,
  rupeeLines,
  stepsTable,
  trafficText,
} from '../formats/report/decision/parts.ts';
import type { LoadPoints } from '../formats/report/decision/parts.ts';
import { decisionReport } from '../formats/report/decision/report.ts';
import {
  cellFigures,
  columnName,
  decisionProblemText,
  gridKey,
  gridNotes,
} from '../formats/report/decision/text.ts';
import {
  basisOf,
  decisionLevelName,
  decisionNoteText,
  columnsIn,
  isResidencyNote,
  provenanceOf,
  subtitleOf,
} from '../formats/report/decision/text.ts';
import { layoutChangeText } from '../formats/report/decision/layout-change.ts';
import { settingsNote, settingsOf } from '../formats/report/decision/settings.ts';
import { siteLossWarnings } from '../formats/report/decision/site-loss.ts';
import { recommendationText, stepNotes } from '../formats/report/decision/verdict.ts';
import type { WordedNote, MeasuredGrid } from '../formats/report/decision/text.ts';
import { decisionSummary } from '../formats/report/decision/summary.ts';
import { linesOf } from '../formats/report/plain-text.ts';
import { summaryElements } from '../formats/report/survival.ts';
import { htmlOf } from '../formats/report/html.ts';
import {
  isDecisionText,
  readDecisionFile,
  resolveDecision,
} from '../formats/scenario/decision-file.ts';
import { withTable } from '../formats/scenario/decision-file.ts';
import { failed } from '../formats/scenario/decision-notes.ts';
import type { DecisionNote, ResultWithNotes } from '../formats/scenario/decision-notes.ts';
import { readRoundTripTable, tableNotes } from '../formats/scenario/round-trip-table.ts';
import { decodeDecision, encodeDecision } from '../formats/link/decision.ts';
import { withOverrides } from './decide-overrides.ts';
import { defineCommand } from './define-command.ts';
import type { CommandInput } from './define-command.ts';
import { DECIDE } from './definitions/decide.ts';
import { choice, integerOption } from './options.ts';
import { fileText } from './source.ts';
import { inputName } from './standard-input.ts';
import { runTasks, withWorkers } from './tasks.ts';
import type { RunTasks } from './tasks.ts';
import { UsageError, forTerminal } from './usage.ts';
import type { CommandResult } from './usage.ts';

const TEXTS = { en, 'hi-Latn': hiLatn, hi };
const RUNS_MAX = 1000;

/** Splits a comma-separated list. A name that contains a comma is quoted, as in CSV. */
const listOf = (text: string): string[] =>
  dsvFormat(',')
    .parseRows(text.replace(/,\s+"/g, ',"'))
    .flat()
    .map((one) => one.trim())
    .filter(Boolean);

function fileOf(
  what: string,
  sites: readonly string[] | undefined,
  words: CliWords,
  warnings: DecisionNote[],
): ResultWithNotes<DecisionFile> {
  const link = /(?:^|[?&])decide=([^&#]*)/.exec(what)?.[1];
  const text = link === undefined ? fileText(what, words) : decodeDecision(link);
  if (text === null) return failed('bad-link');
  if (isDecisionText(text)) return sites ? failed('sites-of-file') : readDecisionFile(text);
  const table = readRoundTripTable(text);
  if (!table.ok) return table;
  const chosen = sites ?? table.value.names;
  warnings.push(...tableNotes(table.value, chosen));
  return withTable(DEFAULT_DECISION, table.value, chosen);
}

async function cellsOf(
  run: RunTasks,
  plan: GridPlan,
  runs: number,
  text: DecideMessages,
): Promise<GridCells> {
  const { rows, columns } = plan;
  const tasks = rows.flatMap((row) =>
    Array.from({ length: runs }, (_, i) => gridTask(plan, row, i + 1)),
  );
  const of = String(tasks.length * columns.length);
  const results = await run('grid', tasks, (done) => text.cli.progress({ done: String(done), of }));
  return rows.map((_, row) =>
    columns.map((__, column) =>
      summariseCell(results.slice(row * runs, (row + 1) * runs).map((all) => all[column]!)),
    ),
  );
}

async function tablesOf(run: RunTasks, { decision }: GridPlan) {
  const tasks = decision.levels.map((level) => survivalTasks(survivalSubjectOf(decision, level)));
  const rows = (await run('survival', tasks.flat())).flat();
  return tasks.map(({ length }) => rows.splice(0, length));
}

async function measured(
  run: RunTasks,
  decision: DecisionInput,
  runs: number,
  text: DecideMessages,
): Promise<MeasuredGrid> {
  const plan = planGrid(decision);
  const cells = await cellsOf(run, plan, runs, text);
  const grid = {
    plan,
    cells,
    runs,
    recommendation: recommend(plan, cells, await tablesOf(run, plan)),
  };
  const level = levelToChange(decision, grid.recommendation);
  const changed = level && planLayoutChange(decision, level);
  if (!changed) return grid;
  const [row] = await cellsOf(run, changed, Math.min(runs, LAYOUT_CHANGE_RUNS), text);
  const [table] = await tablesOf(run, changed);
  return { ...grid, change: layoutChangeOf(grid, changed, row!, table!) };
}

/** Formats rows as aligned columns, padding by terminal width (combining marks have zero width). */
function aligned(rows: readonly (readonly string[])[]): string {
  const width = (cell: string): number => cell.replace(/\p{Mn}/gu, '').length;
  const widths = rows[0]!.map((_, i) => Math.max(...rows.map((row) => width(row[i]!))));
  const line = (row: readonly string[]) =>
    row.map((cell, i) => cell + ' '.repeat(widths[i]! - width(cell)));
  return rows.map((row) => `  ${line(row).join('  ')}`.trimEnd()).join('\n');
}

/** What the result rests on, and the settings with which it was measured. */
function closingBlocks(text: DecideMessages, outcome: MeasuredGrid): string[][] {
  const { decision } = outcome.plan;
  const { sites, roundTripsMs } = decision;
  const { answers, report } = text;
  return [
    [
      subtitleOf(text, decision),
      aligned([
        [answers.site, answers.replicas, answers.rate, ...sites.map(({ id }) => `${id}, ms`)],
        ...sites.map(({ id, replicas, rate }, i) =>
          [id, replicas, rate, ...roundTripsMs[i]!].map(String),
        ),
      ]),
      provenanceOf(text, new Date()),
    ],
    [
      report.assumptions,
      ...[text.survival.method, report.run, report.failures].map((line) => `  - ${line}`),
    ],
    [report.leftOut, ...report.limits.map((line) => `  - ${line}`)],
    [
      text.settings.title,
      ...settingsOf(outcome).flatMap(({ product, isChanged, lines }) => [
        text.settings[isChanged ? 'changed' : 'today']({ product }),
        ...lines.map((line) => `  ${line}`),
      ]),
      settingsNote(text, outcome),
    ],
  ];
}

function plainText(
  text: DecideMessages,
  outcome: MeasuredGrid,
  points: LoadPoints | null,
  warnings: readonly WordedNote[],
): string {
  const { plan, cells, runs } = outcome;
  const { layout, reasoning, requirements, details } = recommendationText(text, outcome);
  const grid = columnsIn(plan).map((i) => [
    columnName(text, plan.decision, plan.columns[i]!),
    ...cells.map((row) => cellFigures(text, plan, row[i]!).filter(Boolean).join(' · ')),
  ]);
  const levels = plan.rows.map(({ level }) => decisionLevelName(text, level));
  const year = rupeeLines(text, outcome);
  const load = points && loadLines(text, plan.decision, points);
  const extra = layoutChangeText(text, outcome);
  const blocks = [
    ...summaryElements(decisionSummary(text, outcome)).map(linesOf),
    [
      basisOf(text, runs),
      layout,
      text.never[plan.decision.data],
      reasoning,
      ...requirements.map((line) => `  ${line}`),
      ...details.map((one) => one.join(': ')),
      ...warnings.filter(isResidencyNote).map((one) => decisionNoteText(text, one)),
    ],
    [text.steps.title, ...linesOf(stepsTable(text, outcome)), stepNotes(text, outcome)],
    [
      text.grid.title,
      text.grid.worstCity,
      aligned([['', ...levels], ...grid]),
      gridKey(text, plan),
      gridNotes(text, plan, cells),
      trafficText(text, plan),
    ],
    ...(extra ? [[text.extra.title, extra.result, extra.note]] : []),
    ...(load ? [[text.load.title, aligned([load.head, ...load.rows])]] : []),
    [
      `${text.rupees.title} (${text.rupees.assumed})`,
      aligned([year.head, ...year.rows]),
      ...year.notes,
      aligned(
        priceLines(text, plan.decision).map(({ label, value, source }) => [label, value, source]),
      ),
    ],
    ...closingBlocks(text, outcome),
  ];
  return forTerminal(
    `${blocks.map((lines) => lines.filter(Boolean).join('\n').trimEnd()).join('\n\n')}\n`,
  );
}

export const decide = defineCommand(DECIDE, runDecide);

async function runDecide({
  values,
  positionals,
  language,
  words,
  usageText,
}: CommandInput<typeof DECIDE>): Promise<string | CommandResult> {
  const text = TEXTS[language];
  const [what, another] = positionals;
  if (what === undefined || another !== undefined)
    throw new UsageError(text.cli.whatToDecide({ usage: usageText }));
  if ([values.json, values.csv, values.html].filter(Boolean).length > 1)
    throw new UsageError(text.cli.oneFormat);
  if (values.load && values.csv)
    throw new UsageError(words.usage.notBoth({ option: '--load', otherOption: '--csv' }));
  const runs = integerOption(words, '--runs', values.runs ?? String(DECISION_RUNS), 1, RUNS_MAX);
  const valueOf = <T>(read: ResultWithNotes<T>): T => {
    if (read.ok) return read.value;
    const advice = read.problem.kind === 'too-many-sites' ? ` ${text.cli.useSites}` : '';
    const problem = decisionProblemText(text, words.problems, read.problem);
    throw new UsageError(forTerminal(`${inputName(what).slice(0, 200)}: ${problem}${advice}`));
  };
  const skipped: DecisionNote[] = [];
  const { sites, data, levels, survive } = values;
  const given: DecisionFile = {
    ...valueOf(fileOf(what, sites === undefined ? undefined : listOf(sites), words, skipped)),
    ...(data !== undefined && { data: choice(words, '--data', data, DECISION_DATA) }),
    ...(survive !== undefined && {
      survive: choice(words, '--survive', survive, FAILURE_FAMILIES),
    }),
    ...(levels !== undefined && {
      levels: listOf(levels).map((level) => choice(words, '--levels', level, DECISION_LEVELS)),
    }),
    ...(values['all-pairs'] && { allPairs: true }),
  };
  const file = withOverrides(given, values, words, text);
  const { decision, warnings: found } = valueOf(resolveDecision(file));
  const warnings = [...skipped, ...found];
  const warn = (note: WordedNote): void =>
    void process.stderr.write(
      `${words.warnings.line({ text: forTerminal(decisionNoteText(text, note)) })}\n`,
    );
  // Print the warnings before starting the simulations, which may take minutes.
  warnings.forEach(warn);
  const outcome = await withWorkers((run) => measured(run, decision, runs, text));
  siteLossWarnings(outcome).forEach(warn);
  const load = values.load
    ? await runTasks(
        'load',
        decision.levels.map((level) => ({ decision, level })),
      )
    : null;
  const json = () => ({
    ...decisionData(outcome, warnings),
    ...(load && {
      load: load.map((points, i) => ({ level: decision.levels[i], ...ceilingOf(points) })),
    }),
  });
  const printed = (): string => {
    if (values.json) return `${JSON.stringify(json())}\n`;
    if (values.csv) return decisionCsv(outcome);
    if (!values.html) return plainText(text, outcome, load, warnings);
    return htmlOf(
      decisionReport(text, outcome, {
        language,
        date: new Date(),
        warnings,
        load,
        encodedDecision: encodeDecision(file),
      }),
    );
  };
  const { chosen } = outcome.recommendation;
  const isMet =
    chosen && (!decision.survive || goalStatusOf(chosen.survival, decision.survive) === 'met');
  return { text: printed(), exitCode: isMet ? 0 : 1, stderr: null };
}
