/** The worker that runs lessons, in this thread: it answers when it is told to work. */
import type { OpenExaminer } from '../../src/worker/trial/client.ts';
import { examiner } from '../../src/worker/trial/examine.ts';

/** `withSeeds`: whether bets are also held against other weather, which is twenty times the work. */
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
