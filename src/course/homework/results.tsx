import { useEffect, useState } from 'react';
import {
  csvTooLargeText,
  gradeDetailsText,
  sameLinkNote,
  identicalSubmittersText,
  classListParsingNotes,
  resultsCsv,
  studentName,
  verdictsShownInSummary,
} from './formats/results.ts';
import type { MissedConditionFormatter, GradedRow, HomeworkVerdict } from './formats/results.ts';
import { count } from '../../ui/text/format.ts';
import { QuietButton, ToggleButton } from '../../ui/kit/buttons.tsx';
import { PageSection } from '../../ui/kit/page.tsx';
import { saveFile } from '../../ui/kit/save-file.ts';
import { readingText } from '../lesson/views/lesson-text.ts';
import type { HomeworkTextProps } from './props.ts';
import type { GradingState } from './state.ts';

type Filter = 'all' | HomeworkVerdict | 'identical';

const passes = (filter: Filter) => (row: GradedRow) =>
  filter === 'identical' ? row.identical.length > 1 : filter === 'all' || filter === row.verdict;

export function HomeworkResults({
  text,
  lessonText,
  task,
  submissions,
  rows,
}: HomeworkTextProps & Extract<GradingState, { status: 'done' }>) {
  const { results } = text;
  const [filter, setFilter] = useState<Filter>('all');
  const [isRefused, setRefused] = useState(false);
  useEffect(() => {
    const heading = document.getElementById('homework-results');
    heading?.focus();
    heading?.scrollIntoView();
  }, []);
  const describe: MissedConditionFormatter = ({ condition: [name], value }) =>
    readingText(lessonText, name, { [name]: value });
  const save = (): void => {
    const csv = resultsCsv(text, submissions, rows, describe);
    if (csv === null) setRefused(true);
    else saveFile('grades.csv', new Blob([csv], { type: 'text/csv' }));
  };
  const exemption = sameLinkNote(text, task, rows);
  // Offer the "Identical" filter even if no row matches it, except in two cases:
  // - A note (`exemption`) says that some students submitted the same link. "Identical 0" would
  //   contradict that note.
  // - The task is a puzzle, whose solutions are never compared.
  const countsIdentical = rows.some(passes('identical')) || !(exemption || 'puzzle' in task);
  const filters: Filter[] = ['all', ...verdictsShownInSummary(rows)];
  if (countsIdentical) filters.push('identical');
  const filterNames = { ...text.verdicts, all: results.all, identical: results.identicalOnly };
  return (
    <PageSection
      id="homework-results"
      title={results.title}
      hint={classListParsingNotes(text, submissions).join(' ') || undefined}
    >
      <div className="panel-views homework-filters">
        {filters.map((option) => (
          <ToggleButton
            key={option}
            aria-pressed={option === filter}
            onClick={() => setFilter(option)}
          >
            {filterNames[option]} <b>{count(rows.filter(passes(option)).length)}</b>
          </ToggleButton>
        ))}
        <QuietButton onClick={save}>{results.save}</QuietButton>
      </div>
      {exemption && <p className="second">{exemption}</p>}
      {isRefused && <p role="alert">{csvTooLargeText(text)}</p>}
      <table className="homework-table" aria-labelledby="homework-results">
        <thead>
          <tr>
            {(['name', 'verdict', 'details', 'link'] as const).map((column) => (
              <th key={column} scope="col">
                {results[column]}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.filter(passes(filter)).map((row) => (
            <ResultRow key={row.line} text={text} row={row} describe={describe} />
          ))}
        </tbody>
      </table>
    </PageSection>
  );
}

function ResultRow({
  text,
  row,
  describe,
}: Pick<HomeworkTextProps, 'text'> & {
  readonly row: GradedRow;
  readonly describe: MissedConditionFormatter;
}) {
  const { open, identical } = text.results;
  const name = studentName(text, row);
  return (
    <tr>
      <th scope="row">{name}</th>
      <td data-verdict={row.verdict}>{text.verdicts[row.verdict]}</td>
      <td>
        {gradeDetailsText(text, row, describe)}
        {row.identical.length > 1 && (
          <strong>{` ${identical}: ${identicalSubmittersText(text, row)}`}</strong>
        )}
      </td>
      <td>
        {/* Open the solution on this site, even if the student's link pointed to another site. */}
        {row.address !== undefined && (
          <a
            href={location.pathname + row.address}
            target="_blank"
            rel="noreferrer"
            aria-label={`${open}: ${name}`}
          >
            {open}
          </a>
        )}
      </td>
    </tr>
  );
}
