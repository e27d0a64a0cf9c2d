import type { OpenWorkerChannel, WorkerChannel } from '../worker/client/channel.ts';
import type { OneWayGate } from './gate.ts';

/**
 * Wraps `openChannel` so that the worker does not start until `gate` opens. Messages that are
 * posted before then are queued, and delivered in order.
 */
export const postponedChannel =
  (openChannel: OpenWorkerChannel, gate: OneWayGate): OpenWorkerChannel =>
  (onMessage, died) => {
    if (gate.isOpen) return openChannel(onMessage, died);
    let channel: WorkerChannel | undefined;
    let isClosed = false;
    gate.whenOpen(() => {
      try {
        if (!isClosed) channel = openChannel(onMessage, died);
      } catch {
        // Report the failure as a dead worker. The client then tries to start another worker, and
        // shows the error if that fails too.
        died();
      }
    });
    return {
      post: (message, transfer) => gate.whenOpen(() => channel?.post(message, transfer)),
      close: () => {
        isClosed = true;
        channel?.close();
      },
    };
  };
