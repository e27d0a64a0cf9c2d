import type { ScaleLinear } from 'd3';
import type { OutcomeWindow } from '../../../engine/internal.ts';
import { loadDashboard } from '../../../i18n/dashboard/load.ts';
import { exactSeconds, moment } from '../../../i18n/format.ts';
import { usePanelChunk } from '../../../kit/lazy.ts';
import { useBreakpoint } from '../../../kit/use-breakpoint.ts';

/** Labels the chart's time. An arrow points to a fault that began before the chart does. */
export function RequestAxis(props: {
  readonly x: ScaleLinear<number, number>;
  readonly window: OutcomeWindow;
  /** Null if the chart ends earlier. */
  readonly now: number | null;
}) {
  const { x, now } = props;
  const { kind, since, faults } = props.window;
  const text = usePanelChunk(loadDashboard)?.axis;
  const isCompact = useBreakpoint('compact');
  const start = x.domain()[0]!;
  const hasFault = kind === 'fault' && since <= start;
  const isCut = faults[0] === 'cut' || faults[0] === 'partition';
  // In percent of the width: ticks keep clear of the labels at both ends.
  const margin = isCompact ? 38 : 16;
  const [first, last] = [hasFault ? margin * 0.7 : 0, now === null ? 90 : 100 - margin];
  return (
    <div className="request-axis" aria-hidden="true">
      {text && hasFault && (
        <b>
          {since < start && '← '}
          {text[isCut ? 'cut' : 'fault']}, {moment(since)}
        </b>
      )}
      {x
        .ticks(isCompact ? 3 : 5)
        .filter((at) => x(at) > first && x(at) < last)
        .map((at) => (
          <span key={at} style={{ left: `${x(at)}%` }}>{`${exactSeconds(at)}\u00a0s`}</span>
        ))}
      {text && now !== null && (
        <span data-now>
          {text.now}, {moment(now)}
        </span>
      )}
    </div>
  );
}
