import type { ToJudge } from '../../entries/checker.ts';
import { serveJudge } from '../../entries/checker.ts';

declare const self: DedicatedWorkerGlobalScope;

/** Returns the message handler of a worker in the `check` role. */
export const createMessageHandler = (): ((message: ToJudge) => void) =>
  serveJudge({
    post: (message) => self.postMessage(message, []),
    wallMs: () => performance.now(),
  });
