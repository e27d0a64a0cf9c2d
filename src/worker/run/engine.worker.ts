/** Entry point of the engine worker. The validation schema is lazy-loaded, since the guided intro does not need it. */
import { holdLifeline } from '../base/lifeline.ts';
import { openMailbox } from './mailbox.ts';
import type { ToWorker } from '../shared/messages.ts';
import { createLater } from '../base/later.ts';

declare const self: DedicatedWorkerGlobalScope;

holdLifeline(self);

const hear = openMailbox({
  loadFullEngine: async () => (await import('./full-engine.ts')).createSimulation,
  studies: (then) => {
    import('./queries.ts').then(({ QueryRunner }) => then(QueryRunner)).catch(() => then(null));
  },
  wallMs: () => performance.now(),
  post: (message, transfer) => self.postMessage(message, transfer),
  later: createLater(),
});

self.addEventListener('message', ({ data }: MessageEvent<ToWorker>) => hear(data));
