import type { CheckerRequest } from '../../entries/checker.ts';
import { createCheckerHandler } from '../../entries/checker.ts';

declare const self: DedicatedWorkerGlobalScope;

/** Returns the message handler of a worker in the `check` role. */
export const createMessageHandler = (): ((message: CheckerRequest) => void) =>
  createCheckerHandler({
    post: (message) => self.postMessage(message, []),
    wallMs: () => performance.now(),
  });
