import '../../content/systems/index.ts';
import { createSimulation, loadSandboxFor } from '../../engine/internal.ts';
import type { ToDiagramWorker } from './messages.ts';
import { serveDiagramWorker } from './serve.ts';
import { createLater } from '../base/later.ts';

declare const self: DedicatedWorkerGlobalScope;

export function listen(): (message: ToDiagramWorker) => void {
  const hear = serveDiagramWorker({
    createSimulation,
    wallMs: () => performance.now(),
    post: (message) => self.postMessage(message, []),
    defer: createLater(),
  });
  // Keeps the messages in order while the sandbox loads.
  let queue = Promise.resolve();
  return (message) => {
    queue = queue
      .then(() => loadSandboxFor(message))
      .then(() => hear(message))
      .catch((error: unknown) => self.reportError(error));
  };
}
