/** Formats a class's homework results as sentences and as CSV. */
import { group, sum } from 'd3-array';
import type { HomeworkMessages } from '../text/en.ts';
import { problemText } from '../../../ui/text/problems.ts';
import type { ProblemMessages } from '../../../ui/text/problems/en.ts';
import { toCsv } from '../../../formats/csv.ts';
import type { Grade, GradeReason } from './grade.ts';
import { SUBMISSION_LIMITS, findLinkFragments } from './submissions.ts';
import type { Submission, Submissions, SubmissionsProblem } from './submissions.ts';
import type { HomeworkTask, TaskProblem } from './task.ts';

const VERDICTS = ['solved', 'undecided', 'unsolved', 'broken', 'missing'] as const;
export type HomeworkVerdict = (typeof VERDICTS)[number];

const VERDICT_OF: Readonly<Record<GradeReason, HomeworkVerdict>> = {
  goalReached: 'solved',
  goalMissed: 'unsolved',
  untouched: 'unsolved',
  notAllowed: 'unsolved',
  tooManyActions: 'unsolved',
  otherRun: 'unsolved',
  testsPassed: 'solved',
  failsFullTest: 'undecided',
  testFailed: 'unsolved',
  codeError: 'unsolved',
  noCode: 'unsolved',
  damaged: 'broken',
  unplayable: 'broken',
  newerVersion: 'broken',
  notALink: 'broken',
  severalLinks: 'broken',
  empty: 'missing',
};

export interface GradedRow extends Submission, Grade {
  readonly verdict: HomeworkVerdict;
  /** All submissions with the same solution, including this one. */
  readonly identical: readonly Submission[];
}

/**
 * Combines each submission with its grade, and groups identical solutions. `grades` has one entry
 * for each row, in the same order.
 */
export function gradedRows({ rows }: Submissions, grades: readonly Grade[]): GradedRow[] {
  const groups = new Map<string | number, Submission[]>();
  return rows.map((row, at) => {
    const grade = grades[at]!;
    const key = grade.fingerprint ?? at;
    const identical = groups.get(key) ?? [];
    identical.push(row);
    groups.set(key, identical);
    return { ...row, ...grade, verdict: VERDICT_OF[grade.reason], identical };
  });
}

/**
 * Returns the verdicts for which the summary shows a count. `undecided` is included only if some
 * row has it, because only a task with a reduced test can produce that verdict.
 */
export const verdictsShownInSummary = (rows: readonly GradedRow[]): HomeworkVerdict[] =>
  VERDICTS.filter(
    (candidate) => candidate !== 'undecided' || rows.some(({ verdict }) => verdict === candidate),
  );

/**
 * Returns sentences that explain how the class list was parsed: which line is its header, which
 * lines were skipped, and which columns the names came from.
 */
export function classListParsingNotes(
  { links }: HomeworkMessages,
  { header, skippedLines, nameColumns }: Submissions,
): string[] {
  const columns = nameColumns.map(({ number, heading }) => `“${heading.slice(0, 60)}” (${number})`);
  return [
    header && links.header(header),
    skippedLines.length > 0 && links.skipped({ lines: skippedLines }),
    columns.length > 0 && links.names({ columns }),
  ].filter((note) => typeof note === 'string');
}

/**
 * Returns a note for the teacher if some students submitted the same link but are not marked as
 * identical, or null otherwise. That happens when their rows have no `fingerprint` (the key for
 * detecting copies), as with puzzles. The note explains why they are not marked.
 */
export function sameLinkNote(
  { results }: HomeworkMessages,
  task: HomeworkTask,
  rows: readonly GradedRow[],
): string | null {
  const exempt = rows.filter(({ fingerprint }) => fingerprint === undefined);
  const byLink = group(exempt, ({ answer }) => findLinkFragments(answer).join());
  byLink.delete('');
  const count = sum(byLink.values(), ({ length }) => (length > 1 ? length : 0));
  if (count === 0) return null;
  return results.sameLink['puzzle' in task ? 'puzzle' : 'noAttempt']({ count });
}

export const studentName = (text: HomeworkMessages, { name, line }: Submission): string =>
  name || text.results.line({ line });

const NAMES_LISTED = 3;

/**
 * Lists the other students who submitted the same solution: the first few by name, and the rest as
 * a count.
 */
export function identicalSubmittersText(
  text: HomeworkMessages,
  { identical, line }: GradedRow,
): string {
  const names = identical
    .slice(0, NAMES_LISTED + 1)
    .filter((other) => other.line !== line)
    .slice(0, NAMES_LISTED)
    .map((other) => studentName(text, other));
  const count = identical.length - 1 - names.length;
  return [...names, ...(count > 0 ? [text.results.more({ count })] : [])].join('; ');
}

/** A function that describes a goal condition that the student's run did not meet. */
export type MissedConditionFormatter = (miss: NonNullable<Grade['missed']>[number]) => string;

/**
 * Explains a grade in one line: its reason, followed by details such as the missed goal conditions.
 */
export function gradeDetailsText(
  text: HomeworkMessages,
  row: Grade,
  describe: MissedConditionFormatter,
): string {
  const reason = text.reasons[row.reason];
  return [
    typeof reason === 'string' ? reason : reason({ count: row.actions ?? 0 }),
    row.missed?.map(describe).join('; '),
    row.failure && text.challenges.failures[row.failure],
    row.isPublishedSolution && text.results.published,
    row.isTaskChanged && text.results.taskChanged,
  ]
    .filter(Boolean)
    .join(' · ');
}

/**
 * Returns a CSV with the teacher's original columns, followed by the results. Returns null if the
 * CSV would be too large to be loaded as a class list again.
 */
export function resultsCsv(
  text: HomeworkMessages,
  { header }: Submissions,
  rows: readonly GradedRow[],
  describe: MissedConditionFormatter,
): string | null {
  const { name, link, verdict, details, identical } = text.results;
  const length = Math.max(header?.cells.length ?? 0, ...rows.map(({ cells }) => cells.length));
  const padded = (cells: readonly string[]) => Array.from({ length }, (_, at) => cells[at] ?? '');
  const head = [...(header ? padded(header.cells) : [name, link]), verdict, details, identical];
  const csv = toCsv([
    head,
    ...rows.map((row) => [
      ...(header ? padded(row.cells) : [row.name, row.answer]),
      text.verdicts[row.verdict],
      gradeDetailsText(text, row, describe),
      identicalSubmittersText(text, row),
    ]),
  ]);
  const { columns, bytes } = SUBMISSION_LIMITS;
  return head.length <= columns && new TextEncoder().encode(csv).length <= bytes ? csv : null;
}

export const csvTooLargeText = (text: HomeworkMessages): string =>
  `${text.problems.notSaved} ${submissionsProblemText(text, { kind: 'tooLarge' })}`;

export function submissionsProblemText(
  { problems }: HomeworkMessages,
  problem: SubmissionsProblem,
): string {
  if ('line' in problem) return problems[problem.kind](problem);
  if (problem.kind === 'severalSheets') return problems.severalSheets(problem);
  if (problem.kind !== 'tooLarge') return problems[problem.kind];
  const { rows, columns, bytes } = SUBMISSION_LIMITS;
  return problems.tooLarge({ maxRows: rows, maxColumns: columns, megabytes: bytes / 1e6 });
}

export function taskProblemText(
  text: HomeworkMessages,
  problems: ProblemMessages,
  problem: TaskProblem,
): string {
  if (problem.kind !== 'invalid') return text.problems[problem.kind];
  const { cause } = problem;
  const sentence = problemText(problems, {
    ...cause,
    field: 'path' in cause ? cause.path : cause.field,
  });
  const { line } = cause.parameters;
  return typeof line === 'number' ? `${text.results.line({ line })}: ${sentence}` : sentence;
}
