import { RunLog, createSimulation } from '../../engine/internal.ts';
import type { Micros, Run } from '../../engine/internal.ts';
import { ChromeTrace } from '../../formats/history/chrome-trace.ts';
import type { TraceNames } from '../../formats/history/chrome-trace.ts';
import { formatShivizLog } from '../../formats/history/shiviz.ts';

export interface TraceFileInput {
  readonly run: Run;
  /**
   * The file format. `json` is a trace for Perfetto, which covers the run from its start. `log` is
   * a log for ShiViz, which covers the run from the time `from`.
   */
  readonly format: 'json' | 'log';
  readonly from: Micros;
  readonly until: Micros;
  /** The display names of the clients and hosts, by id. */
  readonly names: TraceNames;
}

export function buildTraceFile({ run, format, from, until, names }: TraceFileInput): Blob {
  const trace = new ChromeTrace(names);
  const log = format === 'json' ? trace.log : new RunLog();
  const interventions = run.interventions.filter(({ at, meant }) => at <= until || meant);
  const simulation = createSimulation(
    { ...run, interventions },
    { observers: () => [log], end: until },
  );
  if (format === 'json') {
    trace.record(simulation, until);
    return new Blob([trace.text(simulation)]);
  }
  simulation.runUntil(from);
  log.begin(simulation);
  simulation.runUntil(until);
  return new Blob([formatShivizLog(log, simulation)]);
}
