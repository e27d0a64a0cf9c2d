import type { Term } from '../../i18n/glossary-terms.ts';
import { useShell } from '../../kit/context.ts';
import { ENTRIES } from './glossary/entries.ts';

const TERMS: readonly Term[] = [
  'partition',
  'consistency',
  'availability',
  'quorum',
  'replica',
  'leader',
  'staleRead',
];

/** Opens the glossary entries that a newcomer needs first. */
export function CoreTerms({ label }: { readonly label: string }) {
  const { screen } = useShell();
  return (
    <p className="core-terms">
      <b>{label}</b>
      {TERMS.map((glossaryTerm) => (
        <button
          key={glossaryTerm}
          type="button"
          lang="en"
          aria-haspopup="dialog"
          onClick={() => screen.setState({ glossaryTerm })}
        >
          {ENTRIES[glossaryTerm][0].split(',')[0]}
        </button>
      ))}
    </p>
  );
}
