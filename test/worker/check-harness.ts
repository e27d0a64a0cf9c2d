/** Runs the history-check worker in-process, cloning messages as postMessage does. */
import type { OpenJudge } from '../../src/worker/check/client.ts';
import type { FromJudge } from '../../src/worker/check/messages.ts';
import { serveJudge } from '../../src/worker/check/serve.ts';

export interface CheckHarness {
  readonly open: OpenJudge;
  readonly closed: () => number;
  readonly opened: () => number;
  readonly kill: () => void;
  readonly heard: readonly FromJudge[];
}

/**
 * Creates a test harness for the history-checking worker. Its fake wall clock advances by `lookMs` each time it is
 * read.
 */
export function openCheckHarness(lookMs = 1000): CheckHarness {
  const heard: FromJudge[] = [];
  let [opened, closed, wall] = [0, 0, 0];
  let kill = (): void => undefined;
  const open: OpenJudge = (hear, died) => {
    opened++;
    kill = () => died('killed');
    const serve = serveJudge({
      wallMs: () => (wall += lookMs),
      post: (message) => {
        const sent = structuredClone(message);
        queueMicrotask(() => {
          heard.push(sent);
          hear(sent);
        });
      },
    });
    return {
      ask: (question) => serve(structuredClone(question)),
      close: () => {
        closed++;
        // Simulate the worst case: some browsers report a worker's death even when it was closed on purpose.
        queueMicrotask(() => died('closed'));
      },
    };
  };
  return { open, closed: () => closed, opened: () => opened, kill: () => kill(), heard };
}
