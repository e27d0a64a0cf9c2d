/** The diagram worker's message handling, independent of the Worker API. It answers only the latest request. */
import type { Run } from '../../engine/internal.ts';
import { ChromeTrace } from '../../formats/history/chrome-trace.ts';
import { shivizLog } from '../../formats/history/shiviz.ts';
import type { FromDiagramWorker, DiagramFilter, ToDiagramWorker } from './messages.ts';
import { DiagramBuilder } from './diagram-builder.ts';
import type { DiagramBuilderPorts } from './diagram-builder.ts';

export interface DiagramWorkerPorts extends DiagramBuilderPorts {
  readonly post: (message: FromDiagramWorker) => void;
  readonly defer: (work: () => void) => void;
}

/** Wall time that the worker simulates for before it yields to receive newer requests. */
const SLICE_MS = 50;

function traceText(
  { createSimulation }: DiagramBuilderPorts,
  run: Run,
  { format, from, until, names }: ToDiagramWorker & { kind: 'write' },
): string {
  const trace = new ChromeTrace(names);
  const interventions = run.interventions.filter(({ at, meant }) => at <= until || meant);
  const simulation = createSimulation(
    { ...run, interventions },
    { observers: () => [trace.log], end: until },
  );
  if (format === 'json') {
    trace.record(simulation, until);
    return trace.text(simulation);
  }
  simulation.runUntil(from);
  trace.log.begin(simulation);
  simulation.runUntil(until);
  return shivizLog(trace.log, simulation);
}

export function serveDiagramWorker(ports: DiagramWorkerPorts): (message: ToDiagramWorker) => void {
  let builder: DiagramBuilder | null = null;
  let run: Run | null = null;
  let asked: DiagramFilter | null = null;
  let working = false;

  /** Runs an action. If it throws, reports the error and resets, so that the next request starts afresh. */
  const attempt = (act: () => void): void => {
    try {
      act();
    } catch (error) {
      asked = null;
      builder = null;
      const detail = error instanceof Error ? error.message : String(error);
      ports.post({ kind: 'failed', detail });
    }
  };

  const work = (): void => {
    working = false;
    if (!asked || !run) return;
    builder ??= new DiagramBuilder(run, ports);
    builder.switchToRun(run);
    const time = builder.simulateTowards(asked, SLICE_MS);
    if (time < asked.until) {
      ports.post({ kind: 'reached', time });
      goOn();
      return;
    }
    const diagram = builder.build(asked);
    asked = null;
    ports.post({ kind: 'diagram', diagram });
  };

  const goOn = (): void => {
    if (working) return;
    working = true;
    ports.defer(() => attempt(work));
  };

  return (message) => {
    switch (message.kind) {
      case 'run':
        ({ run } = message);
        return;
      case 'build':
        asked = message.filter;
        goOn();
        return;
      case 'write':
        attempt(() => {
          if (!run) throw new Error('no run to write');
          const text = traceText(ports, run, message);
          ports.post({ kind: 'written', text: new Blob([text]) });
        });
    }
  };
}
