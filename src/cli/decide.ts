/**
 * The `decide` command, which recommends a consistency level. It exits with 1 if no level
 * qualifies, and with 3 if the result is inconclusive.
 */
import Papa from 'papaparse';
import {
  FINAL_RUN_COUNT,
  DEFAULT_DECISION,
  throughputLimitOf,
  hasUserCostInputs,
  measureDecision,
  planGrid,
} from '../tools/model.ts';
import type { DecisionFile } from '../tools/model.ts';
import type { CliWords } from './text/index.ts';
import { en } from '../tools/test-layout/text/decide/en.ts';
import { hi } from '../tools/test-layout/text/decide/hi.ts';
import { hiLatn } from '../tools/test-layout/text/decide/hi-latn.ts';
import { decisionCsv, decisionJson } from '../tools/reports/decision/data.ts';
import { siteLossWarnings } from '../tools/reports/decision/caveats.ts';
import { decisionStatusOf } from '../tools/reports/decision/doubts.ts';
import { decisionReport } from '../tools/reports/decision/report.ts';
import { decisionNoteText, decisionProblemText } from '../tools/reports/decision/text.ts';
import type { DecisionNote as WordedNote } from '../tools/reports/decision/text.ts';
import { plainTextLines } from '../tools/reports/plain-text.ts';
import { el } from '../tools/reports/report.ts';
import { reportToHtml } from '../tools/reports/html.ts';
import {
  looksLikeDecisionFile,
  readDecisionFile,
  resolveDecision,
} from '../tools/test-layout/formats/decision-file.ts';
import { withSitesFromTable } from '../tools/test-layout/formats/decision-file.ts';
import { decisionErrorResult } from '../tools/test-layout/formats/decision-notes.ts';
import type { DecisionNote, ResultWithNotes } from '../tools/test-layout/formats/decision-notes.ts';
import {
  readRoundTripTable,
  roundTripTableNotes,
} from '../tools/test-layout/formats/round-trip-table.ts';
import { queryIn } from '../formats/link/address.ts';
import { decodeDecision, encodeDecision } from '../tools/test-layout/formats/decision-link.ts';
import { applyDecideOptions } from './decide-overrides.ts';
import { defineCommand } from './define-command.ts';
import type { CommandInput } from './define-command.ts';
import { DECIDE_DEFINITION } from './definitions/decide.ts';
import { readInputText, inputName } from './input.ts';
import { computeWithTasks, runTasks } from './tasks.ts';
import { UsageError, withPlainSpaces } from './usage.ts';
import type { CommandResult } from './usage.ts';

const TEXTS = { en, 'hi-Latn': hiLatn, hi };
const EXIT_CODES = { met: 0, missed: 1, undecided: 3 };

/** Splits a comma-separated list. A name that contains a comma is quoted, as in CSV. */
const listOf = (text: string): string[] =>
  Papa.parse<string[]>(text.replace(/,\s+"/g, ',"'), { delimiter: ',' })
    .data.flat()
    .map((name) => name.trim())
    .filter(Boolean);

async function fileOf(
  what: string,
  sites: readonly string[] | undefined,
  words: CliWords,
  warnings: DecisionNote[],
): Promise<ResultWithNotes<DecisionFile>> {
  const link = queryIn(what.includes('?') ? what : `?${what}`).get('decide');
  const text = link === null ? await readInputText(what, words) : decodeDecision(link);
  if (text === null) return decisionErrorResult('bad-link');
  if (looksLikeDecisionFile(text))
    return sites ? decisionErrorResult('sites-of-file') : readDecisionFile(text);
  const table = readRoundTripTable(text);
  if (!table.ok) return table;
  const chosen = sites ?? table.value.names;
  warnings.push(...roundTripTableNotes(table.value, chosen));
  return withSitesFromTable(DEFAULT_DECISION, table.value, chosen);
}

export const decideCommand = defineCommand(DECIDE_DEFINITION, runDecide);

async function runDecide({
  values,
  positionals,
  language,
  words,
}: CommandInput<typeof DECIDE_DEFINITION>): Promise<string | CommandResult> {
  const text = TEXTS[language];
  const what = positionals[0]!;
  const valueOf = <T>(read: ResultWithNotes<T>): T => {
    if (read.ok) return read.value;
    const advice = read.problem.kind === 'too-many-sites' ? ` ${text.cli.useSites}` : '';
    const problem = decisionProblemText(text, words.problems, read.problem);
    throw new UsageError(withPlainSpaces(`${inputName(what).slice(0, 200)}: ${problem}${advice}`));
  };
  const skipped: DecisionNote[] = [];
  const { sites, data, levels, survive, runs = FINAL_RUN_COUNT } = values;
  const given: DecisionFile = {
    ...valueOf(await fileOf(what, sites === undefined ? undefined : listOf(sites), words, skipped)),
    ...(data && { data }),
    ...(survive && { survive }),
    ...(levels && { levels: [...levels] }),
    ...(values['all-pairs'] && { allPairs: true }),
  };
  const file = applyDecideOptions(given, values, words, text);
  const { decision, warnings: found } = valueOf(resolveDecision(file));
  const warnings = [...skipped, ...found];
  const warn = (note: WordedNote): void =>
    void process.stderr.write(
      `${words.warnings.line({ text: withPlainSpaces(decisionNoteText(text, note)) })}\n`,
    );
  // Print the warnings before starting the simulations, which may take minutes.
  warnings.forEach(warn);
  const hasCosts = [values.costs, values.json, values.csv, hasUserCostInputs(decision)].some(
    Boolean,
  );
  const plan = planGrid(decision, (kind) => hasCosts || kind !== 'siteLost');
  const outcome = await computeWithTasks(
    (need) => measureDecision(need, plan, runs).results!,
    (done, of) => text.cli.progress({ done: String(done), of: String(of) }),
  );
  siteLossWarnings(outcome).forEach(warn);
  const load = values.load
    ? await runTasks(
        'load',
        decision.levels.map((level) => ({ decision, level })),
      )
    : null;
  const json = () => ({
    ...decisionJson(outcome, warnings),
    ...(load && {
      load: load.map((points, i) => ({ level: decision.levels[i], ...throughputLimitOf(points) })),
    }),
  });
  const printed = (): string => {
    if (values.json) return `${JSON.stringify(json())}\n`;
    if (values.csv) return decisionCsv(outcome);
    const extras = { language, date: new Date(), warnings, load, hasCosts };
    const report = decisionReport(text, outcome, {
      ...extras,
      encodedDecision: encodeDecision(file),
    });
    if (values.html) return reportToHtml(report);
    return withPlainSpaces(
      `${[...plainTextLines(el('div', report.pages)), '', report.subtitle].join('\n')}\n`,
    );
  };
  return {
    text: printed(),
    exitCode: EXIT_CODES[decisionStatusOf(outcome, warnings)],
    stderr: null,
  };
}
