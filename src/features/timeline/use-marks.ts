import { useEffect } from 'react';
import type { TimelineCounts, State } from '../../app/state/state.ts';
import { useActions, useApp } from '../../kit/context.ts';
import type { Scale } from '../../views/timeline/scale.ts';

type Counts = TimelineCounts['counts'];

/** Event counts per timeline column, up to the furthest time played. */
export function useMarks({ edges }: Scale): Counts | null {
  useMarking(edges);
  return useApp((state) => countsBy(state, edges));
}

function useMarking(edges: Scale['edges']): void {
  const { requestTimeline } = useActions();
  useEffect(() => {
    requestTimeline({ kind: 'marks', edges });
    return () => requestTimeline({ kind: 'no-marks' });
  }, [requestTimeline, edges]);
}

function countsBy({ timelineResults }: State, edges: Scale['edges']): Counts | null {
  const marks = timelineResults?.marks;
  // Compare by value, because arrays from the worker are clones.
  const same =
    marks?.edges.length === edges.length && marks.edges.every((at, i) => at === edges[i]);
  return same ? marks.counts : null;
}
