import { memo } from 'react';
import type { ReactNode } from 'react';
import type { RequestFilter } from '../../engine/internal.ts';
import { playgroundOf } from '../../app/state/destinations.ts';
import { useActions, useApp } from '../../kit/context.ts';
import { linkTerms } from '../../kit/terms.tsx';
import { useBreakpoint } from '../../kit/use-breakpoint.ts';
import type { Grade } from '../../wording/figures.ts';
import type { ViewProps } from './view.ts';

/** A row's term, with its gloss and a link to the glossary. The playground shows a gloss only if it `isNews`. */
export const RowHeading = memo(function RowHeading(props: {
  readonly glossaryTerm: string;
  readonly gloss: string;
  readonly isNews?: boolean;
}) {
  const { glossaryTerm, gloss, isNews } = props;
  // On a phone a link this small would catch taps meant for the figure below it.
  const isCompact = useBreakpoint('compact');
  const isBare = useApp((state) => playgroundOf(state) !== null);
  return (
    <h2 title={gloss}>
      {isCompact || isBare ? glossaryTerm : linkTerms(glossaryTerm)}{' '}
      <small className={isBare && !isNews ? 'sr-only' : undefined}>{gloss}</small>
    </h2>
  );
});

/** A number that opens the requests it counts. */
export function Figure(
  props: ViewProps & {
    readonly grade?: Grade;
    readonly requestFilter: RequestFilter;
    readonly children: ReactNode;
  },
) {
  const { openRequests } = useActions();
  return (
    <button
      type="button"
      className="live-figure"
      data-grade={props.grade}
      title={props.view.text.showRequests}
      onClick={() => openRequests(props.requestFilter)}
    >
      {props.children}
    </button>
  );
}
