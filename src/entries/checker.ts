/**
 * Lists the requests that the checker worker handles: the core's requests about the current run,
 * and those that the optional products add.
 */
import { judgeFile } from '../tools/histories/worker/judge-file.ts';
import type { FileAnswer, FileQuestion } from '../tools/histories/worker/messages.ts';
import type { RunAnswer, RunQuestion } from '../worker/check/messages.ts';
import { serveRunChecks } from '../worker/check/serve.ts';

interface Exchanges {
  readonly run: { readonly question: RunQuestion; readonly answer: RunAnswer };
  readonly file: { readonly question: FileQuestion; readonly answer: FileAnswer };
}

export type ToJudge = Exchanges[keyof Exchanges]['question'];
export type FromJudge = Exchanges[keyof Exchanges]['answer'];

interface CheckerPorts {
  readonly post: (message: FromJudge) => void;
  readonly wallMs: () => number;
}

/**
 * Returns the checker worker's message handler, which passes each request to the code that answers
 * it.
 */
export function serveJudge(ports: CheckerPorts): (message: ToJudge) => void {
  const checkRun = serveRunChecks(ports);
  return (message) => {
    if (message.kind === 'file') return void judgeFile(message, ports);
    return checkRun(message);
  };
}
