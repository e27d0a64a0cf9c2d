/**
 * Receives the run worker's messages, and downloads the code that they need.
 *
 * The worker starts with a small Raft-only engine, so that the first run starts quickly. The full
 * engine, the built-in systems and the sandbox for user code are loaded when a message first needs
 * them. During such a download all messages are queued, so that they are still handled in order.
 */
import {
  composeSimulation,
  interventionNeedsFullEngine,
  raftOnlyEngineParts,
  scenarioForRaftOnlyEngine,
  loadSandboxFor,
  mumbai,
  needsSandbox,
} from '../../engine/internal.ts';
import type { Run, Simulation } from '../../engine/internal.ts';
import type { FromWorkerMessage, ToWorkerMessage } from '../shared/messages.ts';
import { createRunHandler } from './serve.ts';
import type { RunHandlerPorts } from './serve.ts';

type CreateSimulation = (run: Run) => Simulation;

export interface MessageDispatcherPorts extends Omit<RunHandlerPorts, 'createSimulation'> {
  /** Loads the full engine. A failed load is retried when the next run needs the full engine. */
  readonly loadFullEngine: () => Promise<CreateSimulation>;
  /**
   * Loads and registers the built-in systems. If this function is omitted, the systems must already
   * be registered.
   */
  readonly loadSystems?: () => Promise<unknown>;
}

export function createRunMessageDispatcher(
  ports: MessageDispatcherPorts,
): (message: ToWorkerMessage) => void {
  let fullEngine: CreateSimulation | null = null;
  let { loadSystems } = ports;
  /**
   * Returns true if the message needs the built-in systems and they are not loaded yet. They are a
   * large download, which the default Mumbai run does not need.
   */
  const lacksSystems = (message: ToWorkerMessage): boolean =>
    loadSystems !== undefined &&
    message.type === 'load' &&
    message.checkpoint.run.scenario !== mumbai.name;
  /**
   * The messages that are queued while code is being fetched, or null if no fetch is in progress.
   */
  let waiting: ToWorkerMessage[] | null = null;
  const post = (message: FromWorkerMessage): void => ports.post(message, []);

  const handle = createRunHandler({
    ...ports,
    createSimulation: (run) => {
      // Until the full engine has loaded, use the Raft-only engine. It gives the same results but
      // does not support every intervention.
      if (fullEngine) return fullEngine(run);
      const scenario = scenarioForRaftOnlyEngine(run);
      if (!scenario) throw new Error('this run needs more of the engine than is here');
      return composeSimulation(run, scenario, raftOnlyEngineParts);
    },
  });

  const fetchFor = async (message: ToWorkerMessage): Promise<void> => {
    const queued: ToWorkerMessage[] = [];
    waiting = queued;
    const { runId } = message;
    post({ type: 'fetching', runId });
    let failure: string | null = null;
    try {
      const systems = lacksSystems(message) ? loadSystems?.() : undefined;
      [fullEngine] = await Promise.all([fullEngine ?? ports.loadFullEngine(), systems]);
      if (systems) loadSystems = undefined;
      if (needsSandbox(message)) await loadSandboxFor(message);
    } catch (error) {
      failure = String(error);
    }
    waiting = null;
    if (failure === null) handle(message);
    else post({ type: 'trouble', runId, why: 'notFetched', detail: failure });
    for (const later of queued) receive(later);
  };

  const fetchAhead = async (): Promise<void> => {
    try {
      fullEngine = await ports.loadFullEngine();
    } catch {
      // Ignore a failed prefetch. A run that needs the full engine will load it again and report the error.
    }
  };

  const receive = (message: ToWorkerMessage): void => {
    if (waiting) waiting.push(message);
    else if (
      (!fullEngine && messageNeedsFullEngine(message)) ||
      lacksSystems(message) ||
      (message.type === 'load' && needsSandbox(message))
    )
      void fetchFor(message);
    else {
      if (!fullEngine && injectsFault(message)) void fetchAhead();
      handle(message);
    }
  };
  return receive;
}

const injectsFault = (message: ToWorkerMessage): boolean =>
  message.type === 'intervene' && message.interventions.some(({ kind }) => kind !== 'invoke');

function messageNeedsFullEngine(message: ToWorkerMessage): boolean {
  if (message.type === 'load') {
    // Check the undone interventions too, since the user can redo them.
    return (
      message.checkpoint.undone.flat().some(interventionNeedsFullEngine) ||
      needsFullEngine(message.checkpoint.run)
    );
  }
  return 'interventions' in message && message.interventions.some(interventionNeedsFullEngine);
}

/** True if `run` needs more than the Raft-only engine. Errors are ignored here, as starting the run reports them. */
function needsFullEngine(run: Run): boolean {
  try {
    return scenarioForRaftOnlyEngine(run) === null;
  } catch {
    return false;
  }
}
