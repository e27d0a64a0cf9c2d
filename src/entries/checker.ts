/**
 * Lists the requests that the checker worker handles: those about the current run, and those added
 * by optional parts of the app.
 */
import { judgeFile } from '../tools/histories/worker/judge-file.ts';
import type { CheckFileResponse, CheckFileRequest } from '../tools/histories/worker/messages.ts';
import type { RunCheckReply, RunCheckRequest } from '../worker/check/messages.ts';
import { createRunCheckHandler } from '../worker/check/serve.ts';

interface Exchanges {
  readonly run: { readonly question: RunCheckRequest; readonly answer: RunCheckReply };
  readonly file: { readonly question: CheckFileRequest; readonly answer: CheckFileResponse };
}

export type CheckerRequest = Exchanges[keyof Exchanges]['question'];
export type CheckerReply = Exchanges[keyof Exchanges]['answer'];

interface CheckerPorts {
  readonly post: (message: CheckerReply) => void;
  readonly wallMs: () => number;
}

/**
 * Returns the checker worker's message handler, which passes each request to the code that answers
 * it.
 */
export function createCheckerHandler(ports: CheckerPorts): (message: CheckerRequest) => void {
  const checkRun = createRunCheckHandler(ports);
  return (message) => {
    if (message.kind === 'file') return void judgeFile(message, ports);
    return checkRun(message);
  };
}
