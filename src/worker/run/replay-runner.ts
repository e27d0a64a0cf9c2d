/**
 * Runs replay tasks inside the run's own worker, in time slices between frames. The "What if?"
 * panel and a run's narrated story use these tasks. A separate worker would need about a second to
 * load and compile the engine, which this worker has already done.
 */
import { Replayer, createSafeguardMeasurer, generateTaskReplies } from '../../engine/internal.ts';
import type { ReplayUpdate, TaskReply, TaskRequest } from '../../engine/internal.ts';
import { createLayoutReplayTask } from './layout-rows.ts';
import { createQuorumReplayTask } from './quorum-cells.ts';
import { createStoryReplayTask } from './story-moments.ts';
import { createTimeoutReplayTask } from './timeout-rows.ts';

const createReplayTasks = (replayer: Replayer) => ({
  layoutRows: createLayoutReplayTask(replayer),
  quorumCells: createQuorumReplayTask(replayer),
  timeoutRows: createTimeoutReplayTask(replayer),
  storyMoments: createStoryReplayTask(replayer),
  safeguards: createSafeguardMeasurer(replayer),
});

export type ReplayTasks = ReturnType<typeof createReplayTasks>;

const PROGRESS_EVERY_MS = 400;

export class ReplayRunner {
  /**
   * The tasks share one replayer, which caches their simulations so that they can continue when the
   * playhead has moved.
   */
  private readonly tasks = createReplayTasks(new Replayer());
  private readonly wallMs: () => number;
  private readonly report: (reply: TaskReply) => void;
  private replies: Iterator<TaskReply, void> | undefined;
  private reportedMs = 0;

  constructor(wallMs: () => number, report: (reply: TaskReply) => void) {
    this.wallMs = wallMs;
    this.report = report;
  }

  begin(request: TaskRequest): void {
    this.replies = generateTaskReplies(this.tasks, request);
    this.reportedMs = this.wallMs();
  }

  /** Works for about `budgetMs`. Returns false when nothing is left to do. */
  work(budgetMs: number): boolean {
    const begun = this.wallMs();
    for (let ms = begun; ms - begun < budgetMs; ms = this.wallMs()) {
      const reply = this.replies?.next().value;
      if (!reply) return false;
      if (reply.kind === 'result') {
        const update = reply.result as ReplayUpdate<unknown> | undefined;
        if (!update || (!update.measured && ms - this.reportedMs < PROGRESS_EVERY_MS)) continue;
      }
      this.reportedMs = ms;
      this.report(reply);
    }
    return true;
  }
}
