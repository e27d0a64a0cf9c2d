import { useMemo, useState } from 'react';
import { loadMeters } from '../../../i18n/catalogues.ts';
import type { MeterMessages } from '../../../i18n/meters/en.ts';
import { usePanelChunk } from '../../base/lazy.ts';
import { bandsOf } from '../charts/bands.ts';
import { closedByColumn, columnsOf } from '../charts/buckets.ts';
import { DivergenceChart, MessagesChart } from '../charts/charts.tsx';
import type { SharedChartState } from '../charts/frame.tsx';
import { Panel } from '../../base/panel/panel.tsx';
import { useMessages } from '../../base/context.ts';
import { evidenceContext } from '../../text/evidence.ts';
import { FocusNote, AllServices } from '../focus-notes.tsx';
import { DivergenceSection, ConvergenceSection, HintsSection } from './replicas.tsx';
import { Availabilities, FreshnessSection } from './definitions.tsx';
import { OversoldSection } from './sold.tsx';
import { LatencySection, Lost, MessagesSection, Stale } from './numbers.tsx';
import { useThrottledRun } from './use-throttled-run.ts';
import '../../base/panel/inside.css';
import './drawers.css';

export function MeasuresPanel() {
  const meters = usePanelChunk(loadMeters);
  return meters && <Measures meters={meters} />;
}

function Measures({ meters }: { readonly meters: MeterMessages }) {
  const words = useMessages();
  const { scenario, slice, run } = useThrottledRun();
  const { operations, time, violations } = slice;
  const all = useMemo(
    () => evidenceContext(words, scenario, operations),
    [words, scenario, operations],
  );
  const [read, setRead] = useState<number | null>(null);
  const shared = useMemo((): SharedChartState => {
    const columns = columnsOf(time);
    return {
      meters,
      columns,
      bands: bandsOf(scenario, run, time),
      clashes: violations.map((violation) => violation.time),
      // `read` is the selected chart column. Clear it if the run no longer reaches that column, e.g. after a rewind.
      read: read !== null && read < columns.begun ? read : null,
      onRead: setRead,
      operations: closedByColumn(columns, operations),
    };
  }, [meters, scenario, run, time, violations, operations, read]);
  const part = { all, meters, slice };
  return (
    <Panel title={meters.title}>
      <p className="second">{meters.means}</p>
      <FocusNote />
      <Availabilities {...part} />
      <LatencySection {...part} />
      <Stale {...part} />
      <FreshnessSection {...part} />
      <DivergenceSection {...part} />
      <AllServices />
      <DivergenceChart shared={shared} samples={slice.meters.samples} />
      <HintsSection {...part} />
      <ConvergenceSection meters={meters} slice={slice} scenario={scenario} run={run} />
      <OversoldSection />
      <Lost {...part} />
      <MessagesSection {...part} />
      <MessagesChart shared={shared} samples={slice.meters.samples} />
    </Panel>
  );
}
