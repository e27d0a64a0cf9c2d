/** Holds at most one checker worker. Starting another, or cancelling, terminates the previous one. */
import type { CheckerChannel, OpenCheckerWorker } from '../../worker/check/client.ts';
import type { CheckerReply } from '../../entries/checker.ts';

export class CheckerWorkerSlot {
  private readonly openChannel: OpenCheckerWorker;
  private channel: CheckerChannel | null = null;
  /**
   * A counter that increases whenever a worker is stopped. It is used to ignore messages from a
   * terminated worker.
   */
  private generation = 0;

  constructor(open: OpenCheckerWorker) {
    this.openChannel = open;
  }

  /** Starts a new worker and returns its request function. Calls `died` asynchronously if it crashes or cannot start. */
  startWorker(onMessage: (message: CheckerReply) => void, died: () => void): CheckerChannel['ask'] {
    this.stopWorker();
    const { generation } = this;
    const fail = (): void => {
      if (generation !== this.generation) return;
      this.stopWorker();
      died();
    };
    try {
      const channel = this.openChannel((message) => {
        if (generation === this.generation) onMessage(message);
      }, fail);
      this.channel = channel;
      return (question) => channel.ask(question);
    } catch {
      // The browser could not start a worker.
      queueMicrotask(fail);
      return () => undefined;
    }
  }

  stopWorker(): void {
    this.generation++;
    this.channel?.close();
    this.channel = null;
  }
}
