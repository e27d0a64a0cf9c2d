import { wholeSeconds } from '../../i18n/format.ts';
import type { DashboardMessages } from '../../i18n/dashboard/en.ts';
import { useApp } from '../../kit/context.ts';
import { Replaying } from '../../kit/replaying.tsx';
import { AvailabilityRow } from './availability-row.tsx';
import { ConsistencyRow } from './consistency-row.tsx';
import { LatencyRow } from './latency-row.tsx';
import { useView } from './view.ts';
import type { ViewProps } from './view.ts';
import { WindowMenu } from './window-menu.tsx';
import './dashboard.css';
import './chart.css';
import './dashboard-short.css';

/** The start of the axis is labelled only if the next label is at least this far along, in percent. */
const ROOM_FOR_START = 25;

export function Dashboard({ text }: { readonly text: DashboardMessages }) {
  const view = useView(text);
  const { x, outcomes, metrics, otherMode } = view;
  const { kind, since, until } = outcomes.window;
  // During a replay the requests behind the figures are not available yet.
  const isFilling = useApp((state) => state.replayProgress !== null);
  return (
    <section className="dashboard" data-filling={isFilling || undefined} aria-label={text.label}>
      <div className="live-head">
        <Replaying />
        <WindowMenu view={view} />
        {otherMode && (
          <p className="live-key live-dashed">{text.compare({ mode: otherMode.name })}</p>
        )}
      </div>
      <div className="live-rows" inert={isFilling}>
        {kind !== 'run' && (
          <div className="live-window">
            <i style={{ left: `${x(since)}%`, right: `${100 - x(until ?? metrics.time)}%` }} />
          </div>
        )}
        <AvailabilityRow view={view} />
        <ConsistencyRow view={view} />
        <LatencyRow view={view} />
      </div>
      <TimeAxis view={view} />
    </section>
  );
}

/** Each label ends a box that reaches back to the label before, so labels push each other aside and never overlap. */
function TimeAxis({ view: { text, x, metrics, outcomes } }: ViewProps) {
  const { kind, since, faults } = outcomes.window;
  const isFault = kind === 'fault';
  const [fault, now] = [isFault ? x(since) : 0, x(metrics.time)];
  const isCut = faults[0] === 'partition' || faults[0] === 'cut';
  return (
    <div className="live-axis" aria-hidden="true">
      {(isFault ? fault : now) >= ROOM_FOR_START && <small>{wholeSeconds(x.invert(0))}</small>}
      {isFault && (
        <b style={{ flexBasis: `calc(${fault}% + 1.8em)` }}>
          {text.axis[isCut ? 'cut' : 'fault']}, {wholeSeconds(since)}
        </b>
      )}
      <span style={{ flexBasis: `calc(${now - fault}% + ${isFault ? 0 : 2}em)` }}>
        {text.axis.now}, {wholeSeconds(metrics.time)}
      </span>
    </div>
  );
}
