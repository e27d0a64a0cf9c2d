/** Entry point of the engine worker. The validation schema is lazy-loaded, since the guided intro does not need it. */
import { holdLifeline } from '../base/lifeline.ts';
import { openMailbox } from './mailbox.ts';
import type { ToWorker } from '../shared/messages.ts';

declare const self: DedicatedWorkerGlobalScope;

holdLifeline(self);

// Yield with a message to self: it queues behind the page's messages and, unlike a timer, is not throttled.
const bell = new MessageChannel();
let ring: (() => void) | null = null;
bell.port1.addEventListener('message', () => ring?.());
bell.port1.start();

const hear = openMailbox({
  loadFullEngine: async () => (await import('./full-engine.ts')).createSimulation,
  studies: (then) => {
    import('./queries.ts').then(({ QueryRunner }) => then(QueryRunner)).catch(() => then(null));
  },
  wallMs: () => performance.now(),
  post: (message, transfer) => self.postMessage(message, transfer),
  later: (work) => {
    ring = work;
    bell.port2.postMessage(null);
  },
});

self.addEventListener('message', ({ data }: MessageEvent<ToWorker>) => hear(data));
