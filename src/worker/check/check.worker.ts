import { holdLifeline } from '../base/lifeline.ts';
import type { ToJudge } from './messages.ts';
import { serveJudge } from './serve.ts';

declare const self: DedicatedWorkerGlobalScope;

holdLifeline(self);

const hear = serveJudge({
  post: (message) => self.postMessage(message, []),
  wallMs: () => performance.now(),
});

self.addEventListener('message', ({ data }: MessageEvent<ToJudge>) => hear(data));
