/** Holds at most one checker worker. Starting another, or cancelling, terminates the previous one. */
import type { CheckerChannel, OpenJudge } from '../../worker/check/client.ts';
import type { FromJudge } from '../../worker/check/messages.ts';

export class CheckerSlot {
  private readonly open: OpenJudge;
  private line: CheckerChannel | null = null;
  /** Generation counter, used to ignore messages from a terminated worker. */
  private turn = 0;

  constructor(open: OpenJudge) {
    this.open = open;
  }

  /** Starts a new worker and returns its request function. Calls `died` asynchronously if it crashes or cannot start. */
  take(onMessage: (message: FromJudge) => void, died: () => void): CheckerChannel['ask'] {
    this.leave();
    const { turn } = this;
    const fail = (): void => {
      if (turn !== this.turn) return;
      this.leave();
      died();
    };
    try {
      const line = this.open((message) => {
        if (turn === this.turn) onMessage(message);
      }, fail);
      this.line = line;
      return (question) => line.ask(question);
    } catch {
      // The browser could not start a worker.
      queueMicrotask(fail);
      return () => undefined;
    }
  }

  leave(): void {
    this.turn++;
    this.line?.close();
    this.line = null;
  }
}
