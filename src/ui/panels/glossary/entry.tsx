/** The body of an entry, in the panel and in the dialog that a term opens. */
import type { Term } from '../../../words/glossary/terms.ts';
import type { GlossaryMessages } from '../../../words/load-glossary.ts';
import { useShell } from '../../base/context.ts';
import { linkTerms } from '../../base/terms.tsx';
import { ENTRIES } from './entries.ts';
import { openExample } from './examples.ts';
import './glossary.css';

export interface EntryProps {
  readonly says: GlossaryMessages;
  readonly term: Term;
}

/** Being the term's first occurrence, it keeps the entry from linking to itself. */
export function Name({ says, term }: EntryProps) {
  return (
    <>
      <dfn lang="en" data-term={term}>
        {ENTRIES[term][0]}
      </dfn>{' '}
      <small>{says.entries[term][0]}</small>
    </>
  );
}

export function Entry({ says, term }: EntryProps) {
  const shell = useShell();
  const [name, [authors, title, year], example] = ENTRIES[term];
  const [, definition, watch] = says.entries[term];
  return (
    <div className="glossary-entry">
      <p>{linkTerms(definition)}</p>
      <p className="second">
        {says.source}{' '}
        <span lang="en">
          {authors}, <cite>{title}</cite>, {year}
        </span>
      </p>
      {example && watch !== undefined && (
        <p className="glossary-example">
          <span>
            <b>{says.watch}</b> {watch}
          </span>
          <button
            type="button"
            className="button"
            aria-label={`${says.show}: ${name}`}
            onClick={() => {
              openExample(shell, example, watch);
              shell.screen.setState({ term: null });
            }}
          >
            {says.show}
          </button>
        </p>
      )}
    </div>
  );
}
