import { freshRun, runToEnd, saturated } from './saturated.ts';
import { timed } from './rows.ts';

/** Minimal worker typings; the CLI's TypeScript config has none. */
declare const self: {
  addEventListener(type: 'message', listener: () => void): void;
  postMessage(ms: number, transfer: []): void;
};

const run = freshRun(saturated(), 'cp');
self.addEventListener('message', () =>
  self.postMessage(
    timed(() => void runToEnd(run)),
    [],
  ),
);
