/** The engine's workers and the animation frames, on this thread and on the test's clock. */
import type { createSimulation } from '../../src/library.ts';
import type { OpenWorkerChannel } from '../../src/worker/client/channel.ts';
import type { FromWorkerMessage, ToWorkerMessage } from '../../src/worker/shared/messages.ts';
import { createRunMessageDispatcher } from '../../src/worker/run/mailbox.ts';
import { createRunHandler } from '../../src/worker/run/serve.ts';
import type { RunHandlerPorts } from '../../src/worker/run/serve.ts';
import { QueryRunner } from '../../src/worker/run/queries.ts';
import { fullEngine } from '../../src/worker/run/full-engine.ts';
import type { RunEngine } from '../../src/worker/run/engine.ts';
import type { MessageDispatcherPorts } from '../../src/worker/run/mailbox.ts';

export interface EngineOptions {
  /** Delay in frames for messages from every worker but the first. 0 means the same frame. */
  readonly besideFrames?: number;
  /** Milliseconds that the fake wall clock advances each time it is read. */
  readonly lookMs?: number;
  /** Maximum messages delivered per frame. The rest wait for the next frame. */
  readonly mailsPerFrame?: number;
  readonly createSimulation?: typeof createSimulation;
  readonly onPost?: (message: ToWorkerMessage) => void;
  /** Lazy-loads the larger engines. If omitted, the full engine is available from the start. */
  readonly loadEngine?: MessageDispatcherPorts['loadEngine'];
}

export interface WorkerControls {
  /** Makes all workers stop responding until a new one is opened. */
  readonly silence: () => void;
  readonly breakLine: () => void;
  readonly workersOpened: () => number;
  /** True while the app requests animation frames. */
  readonly wantsFrames: () => boolean;
  readonly workersLeft: () => number;
}

export function fakeEngine(options: EngineOptions = {}) {
  const mailsPerFrame = options.mailsPerFrame ?? 200;
  const mail: (() => void)[] = [];
  const late: { readonly frame: number; readonly deliver: () => void }[] = [];
  let frames = 0;
  let wall = 0;
  let opened = 0;
  let silent = false;
  /** Callbacks that crash the open workers, oldest first. */
  const open: (() => void)[] = [];
  const ticks = new Set<(elapsedMs: number) => void>();

  const openChannel: OpenWorkerChannel = (hear, died) => {
    opened++;
    silent = false;
    open.push(died);
    let closed = false;
    const behind = opened > 1 ? (options.besideFrames ?? 0) : 0;
    const served: Omit<RunHandlerPorts, keyof RunEngine> = {
      wallMs: () => (wall += options.lookMs ?? 0),
      post: (message: FromWorkerMessage, transfer) => {
        const sent = structuredClone(message, { transfer });
        const deliver = (): void => {
          if (!closed) hear(sent);
        };
        if (behind === 0) mail.push(deliver);
        else late.push({ frame: frames + behind, deliver });
      },
      defer: (work) => mail.push(() => (closed || silent ? undefined : work())),
      loadQueryRunner: (then) => then(QueryRunner),
    };
    const { loadEngine } = options;
    const hearServer = loadEngine
      ? createRunMessageDispatcher({ ...served, loadEngine })
      : createRunHandler({
          ...served,
          ...fullEngine,
          createSimulation: options.createSimulation ?? fullEngine.createSimulation,
        }).handle;
    return {
      post: (message: ToWorkerMessage, transfer) => {
        options.onPost?.(message);
        const sent = structuredClone(message, { transfer });
        mail.push(() => (closed || silent ? undefined : hearServer(sent)));
      },
      close: () => {
        closed = true;
        if (open.includes(died)) open.splice(open.indexOf(died), 1);
      },
    };
  };

  const everyFrame = (tick: (elapsedMs: number) => void) => {
    ticks.add(tick);
    return () => void ticks.delete(tick);
  };

  const frame = (elapsedMs: number): void => {
    wall += elapsedMs;
    for (const tick of ticks) tick(elapsedMs);
    frames++;
    while (late[0] && late[0].frame <= frames) mail.push(late.shift()!.deliver);
    // Deliver the queued worker messages. As in a browser, any follow-up request waits for the next frame.
    for (let i = 0; i < mailsPerFrame && mail.length > 0; i++) mail.shift()?.();
  };

  const workers: WorkerControls = {
    silence: () => {
      silent = true;
    },
    breakLine: () => open.at(-1)?.(),
    workersOpened: () => opened,
    workersLeft: () => open.length,
    wantsFrames: () => ticks.size > 0,
  };
  return { ports: { openChannel, everyFrame }, frame, workers };
}
