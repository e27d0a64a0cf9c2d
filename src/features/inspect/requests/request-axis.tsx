import type { ScaleLinear } from 'd3';
import { loadDashboard } from '../../../i18n/dashboard/load.ts';
import { exactSeconds, moment } from '../../../i18n/format.ts';
import { useApp } from '../../../kit/context.ts';
import { usePanelChunk } from '../../../kit/lazy.ts';
import { useBreakpoint } from '../../../kit/use-breakpoint.ts';

/** Labels the chart's time. An arrow points to a fault that began before the chart does. */
export function RequestAxis(props: {
  readonly x: ScaleLinear<number, number>;
  /** Null if the chart ends earlier. */
  readonly now: number | null;
}) {
  const { x, now } = props;
  const { kind, since, faults } = useApp(({ summary }) => summary.outcomes.window);
  const text = usePanelChunk(loadDashboard)?.axis;
  const isCompact = useBreakpoint('compact');
  const start = x.domain()[0]!;
  const isCut = faults[0] === 'cut' || faults[0] === 'partition';
  // In percent of the width: ticks keep clear of the other labels.
  const margin = isCompact ? 38 : 16;
  const [left, last] = [Math.max(0, x(since)), now === null ? 90 : 100 - margin];
  const clear = margin * 0.7;
  const hasFault = kind === 'fault' && left + clear < last;
  return (
    <div className="request-axis" aria-hidden="true">
      {text && hasFault && (
        <b style={{ left: `${left}%` }}>
          {since < start && '← '}
          {text[isCut ? 'cut' : 'fault']}, {moment(since)}
        </b>
      )}
      {x
        .ticks(isCompact ? 3 : 5)
        .filter((at) => x(at) > 0 && x(at) < last && !(hasFault && Math.abs(x(at) - left) < clear))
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
