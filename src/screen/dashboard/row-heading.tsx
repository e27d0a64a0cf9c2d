import { memo } from 'react';
import { playgroundOf } from '../../app/state/destinations.ts';
import { useApp } from '../../kit/context.ts';
import { linkTerms } from '../../kit/terms.tsx';
import { useBreakpoint } from '../../kit/use-breakpoint.ts';

/** A figure's term, with its gloss and a link to the glossary. `note` says what the figure counts. */
export const RowHeading = memo(function RowHeading(props: {
  readonly glossaryTerm: string;
  readonly gloss: string;
  readonly note?: string | undefined;
}) {
  const { glossaryTerm, gloss, note } = props;
  // On a phone a link this small would catch taps meant for the figure below it.
  const isCompact = useBreakpoint('compact');
  const isBare = useApp((state) => playgroundOf(state) !== null);
  return (
    <h2 title={gloss}>
      {isCompact || isBare ? glossaryTerm : linkTerms(glossaryTerm)}{' '}
      {note && <span className="live-when">{note} </span>}
      {note !== gloss && <small className="sr-only">{gloss}</small>}
    </h2>
  );
});
