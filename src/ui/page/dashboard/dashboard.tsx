import { scaleLinear } from 'd3';
import { useMemo } from 'react';
import { useShallow } from 'zustand/shallow';
import type { Micros } from '../../../engine/index.ts';
import { metricsOf } from '../../../worker/shared/metrics.ts';
import { latestPartition } from '../../../engine/index.ts';
import { currentMode, isVoted } from '../../../store/run/main-service.ts';
import { wholeSeconds } from '../../../i18n/format.ts';
import type { DashboardMessages } from '../../../i18n/dashboard/en.ts';
import { useActions, useApp } from '../../base/context.ts';
import { useModeName } from '../../base/controls.ts';
import { OtherModeSwitch } from '../../base/other-mode-switch.tsx';
import { Replaying } from '../../base/replaying.tsx';
import { SECOND } from '../../../engine/internal.ts';
import { AvailabilityRow } from './availability-row.tsx';
import { ConsistencyRow } from './consistency-row.tsx';
import { DashboardFinding } from './finding.tsx';
import { LatencyRow } from './latency-row.tsx';
import type { DashboardView } from './view.ts';
import './dashboard.css';

/** Minimum span of the time axis, so that a new run fills the charts from the left. */
const LEAST_SPAN: Micros = 10 * SECOND;
/** How far the displayed run and the comparison run may drift apart in playback time and still count as in sync. */
const LAG_ALLOWED: Micros = 1.5 * SECOND;
/** Label widths in percent of the axis. */
const LABEL_WIDTH = { tick: 12, partition: 30 };

function useView(messages: DashboardMessages): DashboardView {
  const [scenario, metrics, other, frontier, speed, isOrdered] = useApp(
    useShallow((state) => [
      (state.replayed ?? state).scenario,
      state.replayed?.metrics ?? metricsOf(state.slice),
      state.showOtherMode && !state.replayed ? state.otherMode : null,
      state.frontier,
      state.speed.factor,
      isVoted(currentMode(state)),
    ]),
  );
  const name = useModeName(other?.mode) ?? '';
  return useMemo(() => {
    // How far the comparison run (simulated in another mode) is ahead of the displayed run, scaled by playback speed.
    const lead = other ? (other.metrics.time - metrics.time) / Math.max(1, speed) : 0;
    const isDrawn = other !== null && lead <= LAG_ALLOWED;
    return {
      says: messages,
      scenario,
      metrics,
      isOrdered,
      other: isDrawn ? { name, metrics: other.metrics, isBehind: lead < -LAG_ALLOWED } : null,
      x: scaleLinear([0, Math.max(LEAST_SPAN, frontier, metrics.time)], [0, 100]).clamp(true),
    };
  }, [messages, scenario, metrics, other, frontier, speed, isOrdered, name]);
}

export function Dashboard({ says: messages }: { readonly says: DashboardMessages }) {
  const view = useView(messages);
  const { openPanel } = useActions();
  const isReplayed = useApp((state) => state.replayed !== null);
  return (
    <section
      className="dashboard"
      data-filling={isReplayed || undefined}
      aria-label={messages.label}
    >
      <AvailabilityRow view={view} />
      <ConsistencyRow view={view} />
      <div className="live-said">
        <Replaying />
        <DashboardFinding view={view} />
      </div>
      <LatencyRow view={view} />
      <div className="live-tools">
        <button type="button" onClick={() => openPanel('series')}>
          <svg viewBox="0 0 16 16" aria-hidden="true" focusable="false">
            <path d="M1.5 2.5h13v11h-13zM1.5 6.2h13M1.5 9.8h13M6 2.5v11" />
          </svg>
          <span>{messages.table.open}</span>
        </button>
        <OtherModeSwitch label={messages.compare} />
      </div>
      <TimeAxis view={view} />
    </section>
  );
}

/** Axis ticks at round times. The latest partition's label replaces any ticks that it would overlap. */
function TimeAxis({ view: { says: messages, x, metrics } }: { readonly view: DashboardView }) {
  const partition = latestPartition(metrics.periods);
  const named = partition && Math.min(x(partition.since), 100 - LABEL_WIDTH.partition);
  const isFree = (at: number): boolean =>
    named === undefined || at < named - LABEL_WIDTH.tick || at > named + LABEL_WIDTH.partition;
  const ticks = x.ticks(4).filter((at) => isFree(x(at)) && x(at) <= 100 - LABEL_WIDTH.tick);
  return (
    <div className="live-axis" aria-hidden="true">
      {ticks.map((at) => (
        <span key={at} style={{ left: `${x(at)}%` }}>
          {wholeSeconds(at)}
        </span>
      ))}
      {partition && (
        <b style={named === x(partition.since) ? { left: `${named}%` } : { right: 0 }}>
          {messages.partition}
        </b>
      )}
    </div>
  );
}
