import type { DashboardMessages } from '../../i18n/dashboard/en.ts';
import { useApp } from '../../kit/context.ts';
import { Replaying } from '../../kit/replaying.tsx';
import { AvailabilityRow } from './availability-row.tsx';
import { ConsistencyRow } from './consistency-row.tsx';
import { LatencyRow } from './latency-row.tsx';
import { OtherMode } from './other-mode.tsx';
import { useView } from './view.ts';
import type { ViewProps } from './view.ts';
import { WindowMenu } from './window-menu.tsx';
import './dashboard.css';
import './chart.css';
import './dashboard-short.css';

interface TextProps {
  readonly text: DashboardMessages;
}

export function Dashboard({ text }: TextProps) {
  const view = useView(text, true);
  // During a replay the requests behind the figures are not available yet.
  const isFilling = useApp((state) => state.replayProgress !== null);
  return (
    <section className="dashboard" data-filling={isFilling || undefined} aria-label={text.label}>
      <div className="live-head">
        <Replaying />
        <WindowMenu view={view} />
      </div>
      <Rows view={view} isInert={isFilling} />
      <OtherMode view={view} />
    </section>
  );
}

/** The three rows alone, for one of several runs. They fill the nearest container named `dashboard`. */
export function RunRows({ text, runName }: TextProps & { readonly runName: string }) {
  return (
    <div className="dashboard">
      <Rows view={{ ...useView(text, false), runName }} />
    </div>
  );
}

function Rows({ view, isInert }: ViewProps & { readonly isInert?: boolean }) {
  return (
    <div className="live-rows" inert={isInert}>
      <div className="live-charted">
        <div className="live-window">
          {view.bands.map(({ from, to }) => (
            <i key={from} style={{ left: `${from}%`, right: `${100 - to}%` }} />
          ))}
        </div>
        <AvailabilityRow view={view} />
        <ConsistencyRow view={view} />
      </div>
      <LatencyRow view={view} />
    </div>
  );
}
