/** Runs the diagram worker in-process, cloning messages as postMessage does. */
import { createSimulation } from '../../src/engine/index.ts';
import type { OpenDiagramWorker } from '../../src/worker/space-time/client.ts';
import { serveDiagramWorker } from '../../src/worker/space-time/serve.ts';

export interface DiagramHarness {
  readonly open: OpenDiagramWorker;
  readonly opened: () => number;
  readonly closed: () => number;
  readonly kill: () => void;
}

export function openDiagramHarness(): DiagramHarness {
  let [opened, closed] = [0, 0];
  let kill = (): void => undefined;
  const open: OpenDiagramWorker = (hear, died) => {
    opened++;
    kill = () => died('killed');
    let gone = false;
    const serve = serveDiagramWorker({
      createSimulation,
      wallMs: () => 0,
      post: (message) => {
        const sent = structuredClone(message);
        queueMicrotask(() => {
          if (!gone) hear(sent);
        });
      },
      defer: (work) => queueMicrotask(work),
    });
    return {
      ask: (question) => serve(structuredClone(question)),
      close: () => {
        gone = true;
        closed++;
        // Mimic the browsers that report a worker as dead even though it was closed on purpose.
        queueMicrotask(() => died('closed'));
      },
    };
  };
  return { open, opened: () => opened, closed: () => closed, kill: () => kill() };
}
