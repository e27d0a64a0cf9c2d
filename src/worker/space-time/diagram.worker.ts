import { createSimulation } from '../../engine/index.ts';
import { holdLifeline } from '../base/lifeline.ts';
import type { ToDiagramWorker } from './messages.ts';
import { serveDiagramWorker } from './serve.ts';

declare const self: DedicatedWorkerGlobalScope;

holdLifeline(self);

// Yield with a message to self, which queues behind the page's messages.
const bell = new MessageChannel();
let ring: (() => void) | null = null;
bell.port1.addEventListener('message', () => ring?.());
bell.port1.start();

const hear = serveDiagramWorker({
  createSimulation,
  wallMs: () => performance.now(),
  post: (message) => self.postMessage(message, []),
  later: (work) => {
    ring = work;
    bell.port2.postMessage(null);
  },
});

self.addEventListener('message', ({ data }: MessageEvent<ToDiagramWorker>) => hear(data));
