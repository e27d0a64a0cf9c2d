/**
 * Receives the run worker's messages, and downloads the code that they need.
 *
 * The worker starts with the smallest of its engines (see `engine.ts`). A larger engine, the built-in
 * systems and the sandbox for user code are loaded when a message first needs them. During such a
 * download all messages are queued, so that they are still handled in order.
 *
 * The worker also downloads the next engine in the background, while its runs play on. Whenever a
 * larger engine arrives, the runs are replayed on it.
 */
import { loadSandboxFor, mumbai, needsSandbox } from '../../engine/internal.ts';
import type { FromWorkerMessage, ToWorkerMessage } from '../shared/messages.ts';
import { engineNeededBy, engineToDownloadFor } from './engine-needed.ts';
import { ENGINE_NAMES } from './engine.ts';
import type { EngineName, RunEngine } from './engine.ts';
import { createRunHandler } from './serve.ts';
import type { RunHandlerPorts } from './serve.ts';
import { unmeasuredEngine } from './unmeasured-engine.ts';

export interface MessageDispatcherPorts extends Omit<RunHandlerPorts, keyof RunEngine> {
  /** Loads one of the larger engines. A failed load is retried when a message next needs that engine. */
  readonly loadEngine: Record<Exclude<EngineName, 'unmeasured'>, () => Promise<RunEngine>>;
  /**
   * Loads and registers the built-in systems. If this function is omitted, the systems must already
   * be registered.
   */
  readonly loadSystems?: () => Promise<unknown>;
}

export function createRunMessageDispatcher(
  ports: MessageDispatcherPorts,
): (message: ToWorkerMessage) => void {
  let engineName: EngineName = 'unmeasured';
  let engine = unmeasuredEngine;
  let { loadSystems } = ports;
  /**
   * The messages that are queued while code is being fetched, or null if no fetch is in progress.
   */
  let waiting: ToWorkerMessage[] | null = null;
  const post = (message: FromWorkerMessage): void => ports.post(message, []);

  const { handle, replayRuns } = createRunHandler({
    ...ports,
    createSimulation: (run) => engine.createSimulation(run),
    summarize: (simulation, scenario) => engine.summarize(simulation, scenario),
    pacingOf: (shown, ahead) => engine.pacingOf(shown, ahead),
    measureMetrics: (simulation, scenario) => engine.measureMetrics(simulation, scenario),
  });

  const lacksEngine = (name: EngineName): boolean =>
    ENGINE_NAMES.indexOf(name) > ENGINE_NAMES.indexOf(engineName);

  /**
   * Returns true if the message needs the built-in systems and they are not loaded yet. They are a
   * large download, which neither the default Mumbai run nor a run with its own scenario needs.
   */
  const lacksSystems = (message: ToWorkerMessage): boolean =>
    loadSystems !== undefined &&
    message.type === 'load' &&
    typeof message.checkpoint.run.scenario === 'string' &&
    message.checkpoint.run.scenario !== mumbai.name;

  async function upgradeTo(name: EngineName): Promise<void> {
    if (name === 'unmeasured' || !lacksEngine(name)) return;
    const loaded = await ports.loadEngine[name]();
    // Another download may have brought this engine, or a larger one, in the meantime.
    if (!lacksEngine(name)) return;
    engineName = name;
    engine = loaded;
    replayRuns();
    upgradeInBackground('full');
  }

  /** A failure is ignored here. A message that needs the engine loads it again, and reports the error. */
  function upgradeInBackground(name: EngineName): void {
    upgradeTo(name).catch(() => undefined);
  }

  async function fetchFor(message: ToWorkerMessage): Promise<void> {
    const queued: ToWorkerMessage[] = [];
    waiting = queued;
    const { runId } = message;
    post({ type: 'fetching', runId });
    let failure: string | null = null;
    try {
      const systems = lacksSystems(message) ? loadSystems?.() : undefined;
      await Promise.all([upgradeTo(engineToDownloadFor(message)), systems]);
      if (systems) loadSystems = undefined;
      if (needsSandbox(message)) await loadSandboxFor(message);
    } catch (error) {
      failure = String(error);
    }
    waiting = null;
    if (failure === null) handle(message);
    else post({ type: 'trouble', runId, why: 'notFetched', detail: failure });
    for (const later of queued) receive(later);
  }

  function receive(message: ToWorkerMessage): void {
    if (waiting) return void waiting.push(message);
    const needed = engineNeededBy(message);
    if (
      lacksEngine(needed) ||
      lacksSystems(message) ||
      (message.type === 'load' && needsSandbox(message))
    )
      return void fetchFor(message);
    if (message.type === 'measure') upgradeInBackground('measured');
    // Each new run or fault retries the full engine's download, in case it has failed.
    else if (needed === 'measured') upgradeInBackground('full');
    handle(message);
  }

  return receive;
}
