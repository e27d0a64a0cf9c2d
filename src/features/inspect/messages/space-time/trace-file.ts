import type { Micros } from '../../../../engine/internal.ts';
import { openDiagramWorker } from '../../../../worker/space-time/client.ts';
import type { OpenDiagramWorker, DiagramChannel } from '../../../../worker/space-time/client.ts';
import type { TraceFormat, TraceNames } from '../../../../worker/space-time/messages.ts';
import type { App } from '../../../../app/state/app.ts';

/**
 * Exports the run's trace up to the playhead. A ShiViz trace starts at `from`, and a Perfetto trace at 0. Rejects if
 * the replay fails.
 */
export async function traceFile(
  app: App,
  format: TraceFormat,
  from: Micros,
  names: TraceNames,
  open: OpenDiagramWorker = openDiagramWorker,
): Promise<File> {
  const { scenario, run, playhead } = app.store.getState();
  let line: DiagramChannel | null = null;
  try {
    const text = await new Promise<Blob>((resolve, reject) => {
      line = open(
        (message) => {
          if (message.kind === 'written') resolve(message.text);
          else if (message.kind === 'failed') reject(new Error(message.detail));
        },
        (detail) => reject(new Error(detail)),
      );
      line.ask({ kind: 'run', run });
      line.ask({ kind: 'write', format, from, until: Math.floor(playhead), names });
    });
    return new File([text], `${scenario.name}-seed-${run.seed}.trace.${format}`);
  } finally {
    (line as DiagramChannel | null)?.close();
  }
}
