import type { GlossaryTerm } from '../../../ui/text/glossary-terms.ts';
import type { GlossaryMessages } from './text/en.ts';
import { useShell } from '../../../ui/kit/context.ts';
import { linkGlossaryTerms } from '../../../ui/kit/terms.tsx';
import { Button } from '../../../ui/kit/buttons.tsx';
import { GLOSSARY_ENTRIES } from './entries.ts';
import { openGlossaryExample } from './examples.ts';
import './glossary.css';

export interface GlossaryEntryProps {
  readonly text: GlossaryMessages;
  readonly term: GlossaryTerm;
}

/** A glossary entry's heading. `data-term` stops the term from being auto-linked inside its own entry. */
export function GlossaryTermName({ text, term }: GlossaryEntryProps) {
  return (
    <>
      <dfn lang="en" data-term={term}>
        {GLOSSARY_ENTRIES[term][0]}
      </dfn>{' '}
      <small>{text.entries[term][0]}</small>
    </>
  );
}

export function GlossaryEntry({ text, term }: GlossaryEntryProps) {
  const shell = useShell();
  const [name, [authors, title, year], example] = GLOSSARY_ENTRIES[term];
  const [, definition, watch] = text.entries[term];
  return (
    <div className="glossary-entry">
      <p>{linkGlossaryTerms(definition)}</p>
      <p className="second">
        {text.source}{' '}
        <span lang="en">
          {authors}, <cite>{title}</cite>, {year}
        </span>
      </p>
      {example && watch !== undefined && (
        <p className="glossary-example">
          <span>
            <b>{text.watch}</b> {watch}
          </span>
          <Button
            aria-label={`${text.show}: ${name}`}
            onClick={({ currentTarget }) => {
              // Call the dialog's `close` explicitly, so that the browser returns the focus to the
              // term that opened it. Merely unmounting the dialog would not do that.
              currentTarget.closest('dialog')?.close();
              openGlossaryExample(shell, example, watch);
              shell.screen.setState({ glossaryTerm: null });
            }}
          >
            {text.show}
          </Button>
        </p>
      )}
    </div>
  );
}
