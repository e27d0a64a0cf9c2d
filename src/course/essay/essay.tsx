/**
 * The body of the essay on the CAP theorem. Both the standalone essay page and the app render it.
 */
import { Fragment, useMemo } from 'react';
import type { ReactNode } from 'react';
import { essayFigures, encodeSystemFragment } from '../figure/run/essay-runs.ts';
import type { EssayFigure } from '../figure/run/essay-runs.ts';
import { EssayParagraphs } from './prose.tsx';
import type { EssayText } from './text/en.ts';
import './essay.css';

const SOURCES = [
  [
    'Gilbert and Lynch',
    'Brewer’s Conjecture and the Feasibility of Consistent, Available, Partition-Tolerant Web Services',
    2002,
  ],
  ['Herlihy and Wing', 'Linearizability: A Correctness Condition for Concurrent Objects', 1990],
  ['Kleppmann', 'A Critique of the CAP Theorem', 2015],
  ['Kleppmann', 'Designing Data-Intensive Applications', 2017],
  ['Abadi', 'Consistency Tradeoffs in Modern Distributed Database System Design', 2012],
] as const;

type SectionId = keyof EssayText['sections'];

interface EssayProps {
  readonly text: EssayText;
  /** The base URL of the app, for the links that lead into it. */
  readonly siteUrl: string;
  readonly Heading: 'h2' | 'h3';
  readonly renderFigure: (figure: EssayFigure, id: SectionId) => ReactNode;
}

export function Essay({ text, siteUrl, Heading, renderFigure }: EssayProps) {
  const figures = useMemo(() => essayFigures(), []);
  const ids = Object.keys(figures) as SectionId[];
  const { choice } = text;
  return (
    <article className="essay">
      <EssayParagraphs paragraphs={text.introduction} />
      {ids.map((id, index) => {
        const { heading, before, picture, after } = text.sections[id];
        return (
          <section key={id}>
            <Heading id={id} tabIndex={-1}>
              {heading}
            </Heading>
            <EssayParagraphs paragraphs={before} />
            <figure aria-label={`${text.figure({ number: index + 1 })}. ${picture}`}>
              {renderFigure(figures[id], id)}
            </figure>
            <EssayParagraphs paragraphs={after} />
          </section>
        );
      })}
      <section>
        <Heading id="what-to-choose" tabIndex={-1}>
          {choice.heading}
        </Heading>
        <EssayParagraphs paragraphs={choice.before} />
        <Choices choice={choice} siteUrl={siteUrl} />
        <EssayParagraphs paragraphs={choice.after} />
        <p className="essay-onward">
          {Object.entries(text.onward).map(([page, label]) => (
            <a key={page} href={`${siteUrl}?${page}`}>
              {label}
            </a>
          ))}
        </p>
      </section>
      <section className="essay-sources">
        <Heading>{text.sources}</Heading>
        <ul lang="en">
          {SOURCES.map(([authors, title, year]) => (
            <li key={title}>
              {authors}, <cite>{title}</cite>, {year}
            </li>
          ))}
        </ul>
        <EssayParagraphs paragraphs={[text.credit]} />
      </section>
    </article>
  );
}

function Choices({ choice, siteUrl }: Pick<EssayText, 'choice'> & Pick<EssayProps, 'siteUrl'>) {
  const refusal = choice.rows.upi[1];
  return (
    <>
      <table>
        <thead>
          <tr>
            {choice.columns.map((column) => (
              <th key={column} scope="col">
                {column}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {Object.entries(choice.rows).map(([system, [data, action, reason]]) => (
            <tr key={system}>
              <th scope="row">
                <a href={`${siteUrl}#${encodeSystemFragment(system)}`}>{data}</a>
              </th>
              <td data-refuses={action === refusal}>{action}</td>
              <td>{reason}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <p className="essay-cases">
        {choice.more}
        {Object.entries(choice.cases).map(([system, name], index) => (
          <Fragment key={system}>
            {index > 0 && ','} <a href={`${siteUrl}#${encodeSystemFragment(system)}`}>{name}</a>
          </Fragment>
        ))}
      </p>
    </>
  );
}
