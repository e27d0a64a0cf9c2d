import { createSimulation } from '../../engine/index.ts';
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

self.addEventListener('message', ({ data }: MessageEvent<ToDiagramWorker>) => hear(data));
