import { createSimulation } from '../../engine/index.ts';
import { loadSandboxFor } from '../../engine/internal.ts';
import { holdLifeline } from '../base/lifeline.ts';
import type { ToDiagramWorker } from './messages.ts';
import { serveDiagramWorker } from './serve.ts';
import { createLater } from '../base/later.ts';

declare const self: DedicatedWorkerGlobalScope;

holdLifeline(self);

const hear = serveDiagramWorker({
  createSimulation,
  wallMs: () => performance.now(),
  post: (message) => self.postMessage(message, []),
  defer: createLater(),
});

/** Keeps the messages in order while the sandbox loads. */
let queue = Promise.resolve();

self.addEventListener('message', ({ data }: MessageEvent<ToDiagramWorker>) => {
  queue = queue
    .then(() => loadSandboxFor(data))
    .then(() => hear(data))
    // A rejection does not reach the page. An error event does, and the page then starts a new worker.
    .catch((error: unknown) => self.reportError(error));
});
