/**
 * Receives the messages sent to the worker. The worker starts with a small, Raft-only engine. When a message needs the
 * full engine, messages are queued until that has loaded.
 */
import {
  composeSimulation,
  interventionNeedsFullEngine,
  plainParts,
  plainRaft,
} from '../../engine/index.ts';
import type { Run, Simulation } from '../../engine/index.ts';
import type { FromWorker, ToWorker } from '../shared/messages.ts';
import { serve } from './serve.ts';
import type { ServePorts } from './serve.ts';

type CreateSimulation = (run: Run) => Simulation;

export interface MailboxPorts extends Omit<ServePorts, 'createSimulation'> {
  /** Loads the full engine's `createSimulation`. If that fails, it is called again for the next run that needs it. */
  readonly loadFullEngine: () => Promise<CreateSimulation>;
}

export function openMailbox(ports: MailboxPorts): (message: ToWorker) => void {
  let fullEngine: CreateSimulation | null = null;
  /** Messages queued during a fetch, or null if no fetch is in progress. */
  let waiting: ToWorker[] | null = null;
  const post = (message: FromWorker): void => ports.post(message, []);

  const handle = serve({
    ...ports,
    createSimulation: (run) => {
      // Prefer the full engine once loaded: results are the same, and it supports every intervention.
      if (fullEngine) return fullEngine(run);
      const scenario = plainRaft(run);
      if (!scenario) throw new Error('this run needs more of the engine than is here');
      return composeSimulation(run, scenario, plainParts);
    },
  });

  const fetchFor = async (message: ToWorker): Promise<void> => {
    const behind: ToWorker[] = [];
    waiting = behind;
    const { runId } = message;
    post({ type: 'fetching', runId });
    let failure = '';
    try {
      fullEngine = await ports.loadFullEngine();
    } catch (error) {
      failure = String(error);
    }
    waiting = null;
    if (fullEngine) handle(message);
    else post({ type: 'trouble', runId, why: 'notFetched', detail: failure });
    for (const later of behind) take(later);
  };

  const fetchAhead = async (): Promise<void> => {
    try {
      fullEngine = await ports.loadFullEngine();
    } catch {
      // This load is only a prefetch, so ignore a failure. A run that needs the full engine will load it again and
      // report the error.
    }
  };

  const take = (message: ToWorker): void => {
    if (waiting) waiting.push(message);
    else if (!fullEngine && needsMore(message)) void fetchFor(message);
    else {
      if (!fullEngine && breaksSomething(message)) void fetchAhead();
      handle(message);
    }
  };
  return take;
}

const breaksSomething = (message: ToWorker): boolean =>
  message.type === 'intervene' && message.interventions.some(({ kind }) => kind !== 'invoke');

function needsMore(message: ToWorker): boolean {
  if (message.type === 'load') {
    // An undone intervention can be redone, so the full engine must be loaded if any of those needs it, just as if the
    // run itself does.
    return (
      message.checkpoint.undone.flat().some(interventionNeedsFullEngine) ||
      needsFullEngine(message.checkpoint.run)
    );
  }
  return 'interventions' in message && message.interventions.some(interventionNeedsFullEngine);
}

/**
 * True if the run needs more than the small Raft-only engine. An error is ignored here, because it will be thrown
 * again, and reported, when the worker starts the run.
 */
function needsFullEngine(run: Run): boolean {
  try {
    return plainRaft(run) === null;
  } catch {
    return false;
  }
}
