/** The workers that check histories, on this thread. Messages are cloned, as `postMessage` does. */
import { createCheckerHandler } from '../../src/entries/checker.ts';

function fakeWorkers<Question, Answer>(
  serve: (post: (answer: Answer) => void) => (question: Question) => void,
) {
  const heard: Answer[] = [];
  let opened = 0;
  let closed = 0;
  let kill = (): void => undefined;
  const open = (hear: (answer: Answer) => void, died: (why: string) => void) => {
    opened++;
    kill = () => died('killed');
    let isClosed = false;
    const ask = serve((answer) => {
      const sent = structuredClone(answer);
      queueMicrotask(() => {
        if (isClosed) return;
        heard.push(sent);
        hear(sent);
      });
    });
    return {
      ask: (question: Question) => ask(structuredClone(question)),
      close: () => {
        isClosed = true;
        closed++;
        // Some browsers report a worker as dead although it was closed on purpose.
        queueMicrotask(() => died('closed'));
      },
    };
  };
  return { open, heard, opened: () => opened, closed: () => closed, kill: () => kill() };
}

/** Their clock advances by `lookMs` each time it is read. */
export function fakeCheckWorkers(lookMs = 1000) {
  let wall = 0;
  return fakeWorkers((post) => createCheckerHandler({ wallMs: () => (wall += lookMs), post }));
}
