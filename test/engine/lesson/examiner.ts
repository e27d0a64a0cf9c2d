/** A same-thread fake of the worker that evaluates lessons. It handles queued requests only when `work` is called. */
import type { OpenExaminer } from '../../../src/worker/batch/client.ts';
import { examiner } from '../../../src/worker/batch/examine.ts';

/**
 * Creates a fake of the worker that evaluates lessons. It ignores requests to recheck an answer with other random
 * seeds, which are twenty times as costly, unless `withSeeds` is set.
 */
export function examinerHere(withSeeds = false) {
  const waiting: (() => void)[] = [];
  const open: OpenExaminer = (hear) => {
    const examine = examiner();
    let isOpen = true;
    return {
      ask: (question) => {
        if (question.kind === 'seeds' && !withSeeds) return;
        const sent = structuredClone(question);
        waiting.push(() => isOpen && examine(sent, (answer) => isOpen && hear(answer)));
      },
      close: () => void (isOpen = false),
    };
  };
  const work = (): void => {
    while (waiting.length > 0) waiting.shift()!();
  };
  return { open, work };
}
