import { memo } from 'react';
import type { ReactNode } from 'react';
import type { RequestFilter } from '../../engine/internal.ts';
import { useActions } from '../../kit/context.ts';
import { linkTerms } from '../../kit/terms.tsx';
import { useBreakpoint } from '../../kit/use-breakpoint.ts';
import type { Grade } from '../../wording/figures.ts';
import type { ViewProps } from './view.ts';

export const RowHeading = memo(function RowHeading({
  glossaryTerm,
  gloss,
}: {
  readonly glossaryTerm: string;
  readonly gloss: string;
}) {
  // On a phone a link this small would catch taps meant for the figure below it.
  const isCompact = useBreakpoint('compact');
  return (
    <h2>
      {isCompact ? glossaryTerm : linkTerms(glossaryTerm)} <small>{gloss}</small>
    </h2>
  );
});

/** A number that opens the requests it counts. */
export function Figure(
  props: ViewProps & {
    readonly className?: string;
    readonly grade?: Grade;
    readonly requestFilter: RequestFilter;
    readonly children: ReactNode;
  },
) {
  const { openRequests } = useActions();
  return (
    <button
      type="button"
      className={`live-figure ${props.className ?? ''}`}
      data-grade={props.grade}
      title={props.view.text.showRequests}
      onClick={() => openRequests(props.requestFilter)}
    >
      {props.children}
    </button>
  );
}
