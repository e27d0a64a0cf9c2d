import type { DashboardMessages } from './text/en.ts';
import { useApp } from '../kit/context.ts';
import { SeekProgress } from '../kit/replaying.tsx';
import { LatencyLine } from './latency-line.tsx';
import { MetersWithText } from './meters.tsx';
import { OtherModeRow } from './other-mode.tsx';
import { ReplayedNote } from './replayed-note.tsx';
import { useDashboardData } from './view.ts';
import './dashboard.css';

/**
 * Shows the playground's live metrics: the two meters, the latency, and a sentence about how the
 * run would go in the other replication mode.
 */
export function Dashboard({ text }: { readonly text: DashboardMessages }) {
  const view = useDashboardData(text);
  // Clicking a figure lists the requests that it counts. Those are not available during a replay
  // (`isFilling`), so disable the figures until it ends.
  const isFilling = useApp((state) => state.replayProgress !== null);
  return (
    <section className="dashboard" data-filling={isFilling || undefined} aria-label={text.label}>
      <div className="dashboard-figures" inert={isFilling}>
        <MetersWithText text={text} />
        <LatencyLine view={view} />
      </div>
      <OtherModeRow view={view} />
      <ReplayedNote text={text.replayed} />
      <SeekProgress />
    </section>
  );
}
