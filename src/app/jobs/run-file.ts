import type { OperationRecord } from '../../engine/internal.ts';
import { openCheckerWorker } from '../../worker/check/client.ts';
import type { CheckerChannel, OpenCheckerWorker } from '../../worker/check/client.ts';
import type { HistoryFileFormat } from '../../worker/check/messages.ts';
import { listDelta } from '../../worker/shared/summary-delta.ts';
import type { App } from '../state/app.ts';
import { CheckerWorkerSlot } from './checker-slot.ts';

export type { HistoryFileFormat } from '../../worker/check/messages.ts';

/**
 * The number of operations sent to the worker in one batch. A batch is small enough not to delay a
 * frame.
 */
const BATCH_SIZE = 1000;

const nextTask = (): Promise<void> =>
  new Promise((resolve) => {
    setTimeout(resolve);
  });

/** Sends the checker worker the operations that changed since `before`, in batches. */
export async function sendOperations(
  ask: CheckerChannel['ask'],
  before: readonly OperationRecord[],
  now: readonly OperationRecord[],
): Promise<void> {
  const { length, changed } = listDelta(before, now);
  for (let offset = 0; offset === 0 || offset < changed.length; offset += BATCH_SIZE) {
    if (offset > 0) await nextTask();
    ask({
      kind: 'operations',
      delta: { length, changed: changed.slice(offset, offset + BATCH_SIZE) },
    });
  }
}

/** Exports the current run's operation history as a file. Rejects if the checker worker fails or cannot start. */
export async function exportHistoryFile(
  app: App,
  format: HistoryFileFormat,
  open: OpenCheckerWorker = openCheckerWorker,
): Promise<File> {
  const { scenario, run, summary } = app.store.getState();
  const slot = new CheckerWorkerSlot(open);
  const written = await new Promise<Blob>((resolve, reject) => {
    const ask = slot.startWorker(
      (message) => {
        if (message.kind === 'written') resolve(message.text);
      },
      () => reject(new Error('no judge')),
    );
    void sendOperations(ask, [], summary.operations).then(() =>
      ask({ kind: 'write', scenario, run, format }),
    );
  });
  slot.stopWorker();
  return new File([written], `${scenario.name}-seed-${run.seed}.${format}`);
}
