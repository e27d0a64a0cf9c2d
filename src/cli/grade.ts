import { existsSync } from 'node:fs';
import { groupIntoBatches } from '../course/homework/formats/batches.ts';
import {
  csvTooLargeText,
  gradeDetailsText,
  sameLinkNote,
  gradedRows,
  identicalSubmittersText,
  classListParsingNotes,
  resultsCsv,
  studentName,
  submissionsProblemText,
  taskProblemText,
  verdictsShownInSummary,
} from '../course/homework/formats/results.ts';
import type { MissedConditionFormatter, GradedRow } from '../course/homework/formats/results.ts';
import {
  SUBMISSION_LIMITS,
  readClassListFile,
  readSubmissions,
} from '../course/homework/formats/submissions.ts';
import type { Submissions } from '../course/homework/formats/submissions.ts';
import { readTask } from '../course/homework/formats/task.ts';
import type { HomeworkTask } from '../course/homework/formats/task.ts';
import type { CliWords } from './text/index.ts';
import { en } from '../course/homework/text/en.ts';
import type { HomeworkMessages } from '../course/homework/text/en.ts';
import { hiLatn } from '../course/homework/text/hi-latn.ts';
import { hi } from '../course/homework/text/hi.ts';
import { defineCommand } from './define-command.ts';
import { GRADE_DEFINITION } from './definitions/grade.ts';
import { readInputBytes, readInputText, inputName } from './input.ts';
import { truncateArgument } from './source.ts';
import { runTasks } from './tasks.ts';
import { UsageError, withPlainSpaces, showProgress } from './usage.ts';

const TEXT = { en, 'hi-Latn': hiLatn, hi };
/**
 * The maximum width to which names are padded, in characters. It keeps one very long name from
 * pushing every verdict off the screen.
 */
const NAME_WIDTH_MAX = 32;

const describe: MissedConditionFormatter = ({ condition: [name], value }) => `${name} = ${value}`;

export const gradeCommand = defineCommand(
  GRADE_DEFINITION,
  async ({ values, positionals, language, words }) => {
    const text = TEXT[language];
    const task = await taskFrom(positionals[0]!, text, words);
    const submissions = await submissionsFrom(positionals[1]!, values.column, text, words);
    const answers = submissions.rows.map(({ answer }) => answer);
    const total = new Set(answers).size;
    const progress = (done: number): string => text.links.progress({ done, total });
    showProgress(progress(0));
    const grades = new Map(
      (await runTasks('gradeBatch', groupIntoBatches(task, answers), progress)).flat(),
    );
    const rows = gradedRows(
      submissions,
      answers.map((answer) => grades.get(answer)!),
    );
    const exemption = sameLinkNote(text, task, rows);
    if (values.csv) {
      if (exemption) process.stderr.write(`${exemption}\n`);
      // Print the notes on how the submissions were parsed to stderr, because the CSV has no place
      // for them. The reader needs them to know which input columns supplied the student names in
      // the CSV's "Identical to" column.
      if (submissions.nameColumns.length + submissions.skippedLines.length > 0)
        process.stderr.write(`${classListParsingNotes(text, submissions).join(' ')}\n`);
      const csv = resultsCsv(text, submissions, rows, describe);
      if (csv === null) throw new UsageError(csvTooLargeText(text));
      return csv;
    }
    if (!values.json) return tableText(text, submissions, rows, exemption);
    const { header, skippedLines, nameColumns } = submissions;
    const counts = Object.fromEntries(countsOf(rows));
    return `${JSON.stringify({ counts, headerLine: header?.line ?? null, skippedLines, nameColumns, rows: rows.map(rowJson) })}\n`;
  },
);

async function taskFrom(
  argument: string,
  text: HomeworkMessages,
  words: CliWords,
): Promise<HomeworkTask> {
  const isLink = !existsSync(argument) && /[#?]|^\d+\.[\w-]+$|^[a-z]+-\d+$/i.test(argument);
  const read = readTask(isLink ? argument : await readInputText(argument, words));
  if (read.ok) return read.task;
  const problem = withPlainSpaces(taskProblemText(text, words.problems, read.problem));
  throw new UsageError(`${isLink ? truncateArgument(argument) : inputName(argument)}: ${problem}`);
}

async function submissionsFrom(
  path: string,
  column: string | undefined,
  text: HomeworkMessages,
  words: CliWords,
): Promise<Submissions> {
  const limit = {
    bytes: SUBMISSION_LIMITS.bytes,
    message: submissionsProblemText(text, { kind: 'tooLarge' }),
  };
  const list = await readClassListFile(await readInputBytes(path, words, undefined, limit));
  const read = list.ok ? readSubmissions(list.value, column) : list;
  if (read.ok) return read.value;
  const { problem } = read;
  throw new UsageError(
    `${inputName(path)}: ${withPlainSpaces(submissionsProblemText(text, problem))}`,
    problem.kind === 'whichColumn'
      ? problem.columns.map(({ number, heading }) => `  --column ${number}  ${heading}`)
      : [],
  );
}

const countsOf = (rows: readonly GradedRow[]) =>
  verdictsShownInSummary(rows).map(
    (verdict) => [verdict, rows.filter((row) => row.verdict === verdict).length] as const,
  );

const rowJson = (row: GradedRow) => ({
  line: row.line,
  name: row.name,
  verdict: row.verdict,
  reason: row.reason,
  actions: row.actions ?? null,
  missed: row.missed ?? [],
  failure: row.failure ?? null,
  publishedSolution: row.isPublishedSolution ?? false,
  taskChanged: row.isTaskChanged ?? false,
  identicalGroup: row.identical.length > 1 ? row.identical[0]!.line : null,
  link: row.address ?? null,
});

function tableText(
  text: HomeworkMessages,
  submissions: Submissions,
  rows: readonly GradedRow[],
  exemption: string | null,
): string {
  const nameWidth = Math.min(
    NAME_WIDTH_MAX,
    Math.max(...rows.map((row) => studentName(text, row).length)),
  );
  const verdictWidth = Math.max(
    ...verdictsShownInSummary(rows).map((verdict) => text.verdicts[verdict].length),
  );
  const lines = rows.map((row) => {
    const others = identicalSubmittersText(text, row);
    return [
      studentName(text, row).padEnd(nameWidth),
      text.verdicts[row.verdict].padEnd(verdictWidth),
      gradeDetailsText(text, row, describe) + (others && ` · ${text.results.identical}: ${others}`),
    ].join('  ');
  });
  const totals = countsOf(rows).map(([verdict, count]) => `${text.verdicts[verdict]}: ${count}`);
  const notes = [...classListParsingNotes(text, submissions), ...(exemption ? [exemption] : [])];
  return [...lines, '', ...notes, totals.join(', '), ''].join('\n');
}
