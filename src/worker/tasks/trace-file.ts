import { RunLog, createSimulation } from '../../engine/internal.ts';
import type { Micros, Run } from '../../engine/internal.ts';
import { ChromeTrace } from '../../formats/history/chrome-trace.ts';
import type { TraceNames } from '../../formats/history/chrome-trace.ts';
import { shivizLog } from '../../formats/history/shiviz.ts';

export interface TraceFileInput {
  readonly run: Run;
  /** `json` for Perfetto, which gets the run from its start. `log` for ShiViz, which gets it from `from`. */
  readonly format: 'json' | 'log';
  readonly from: Micros;
  readonly until: Micros;
  /** Display names of clients and hosts, by id. */
  readonly names: TraceNames;
}

export function traceFileOf({ run, format, from, until, names }: TraceFileInput): Blob {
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
  return new Blob([shivizLog(log, simulation)]);
}
