/**
 * Handles the messages of the worker that simulates runs. This file does not use the Worker API, so
 * tests can drive it directly.
 *
 * A worker can hold several runs, each with its own id and `RunHost`. Between messages, the worker
 * simulates ahead and answers queries in slices of a few milliseconds, so that it can always answer
 * a frame request promptly. An error in one run drops only that run.
 */
import { ProtocolError } from '../../engine/internal.ts';
import type { TaskReply } from '../../engine/internal.ts';
import { EventLogSender } from '../shared/feed-delta.ts';
import type {
  InterventionResult,
  RunQueryResult,
  FromWorkerMessage,
  RunId,
  ToWorkerMessage,
} from '../shared/messages.ts';
import type { RunEngine } from './engine.ts';
import type { Metrics } from '../../engine/summary/metrics.ts';
import { RunHost } from './run-host.ts';
import { SummarySender } from '../shared/summary-delta.ts';
import type { QueryRunner } from './queries.ts';
import type { ReplayRunner } from './replay-runner.ts';

export interface RunHandlerPorts extends RunEngine {
  readonly wallMs: () => number;
  readonly post: (message: FromWorkerMessage, transfer: ArrayBuffer[]) => void;
  /** Schedules a callback to run after pending messages have been handled. */
  readonly defer: (work: () => void) => void;
  /** Lazy-loads `QueryRunner` and passes it to `then`, or passes null if loading fails. */
  readonly loadQueryRunner: (then: (kind: typeof QueryRunner | null) => void) => void;
}

/**
 * The wall time for which the worker simulates ahead before it checks for messages again, in
 * milliseconds.
 */
const SLICE_MS = 8;
/**
 * The maximum wall time that the worker spends simulating before it answers a request for a frame.
 */
const FRAME_MS = 8;
/**
 * The interval between metrics updates during a seek. A seek that is shorter than this sends no
 * update, to avoid flicker.
 */
const PROGRESS_MS = 125;

/** The worker's state for one run: its simulator (`host`) and the senders that stream updates to the page. */
interface HostedRun {
  readonly host: RunHost;
  isLookaheadStopped: boolean;
  readonly summarySender: SummarySender;
  readonly eventLog: EventLogSender;
  /** Answers the timeline's queries. It is created when the first query arrives. */
  queryRunner?: QueryRunner;
  /**
   * The wall-clock time when the current seek started or last reported progress, or undefined if
   * there is no seek.
   */
  progressMs?: number | undefined;
}

function progressOf(
  { wallMs, measureMetrics }: RunHandlerPorts,
  hosted: HostedRun,
): { metrics?: Metrics } {
  const nowMs = wallMs();
  hosted.progressMs ??= nowMs;
  if (nowMs - hosted.progressMs < PROGRESS_MS) return {};
  hosted.progressMs = nowMs;
  const metrics = measureMetrics(hosted.host.lookaheadSimulation, hosted.host.focusedScenario);
  return metrics ? { metrics } : {};
}

function answerFrame(
  ports: RunHandlerPorts,
  hosted: HostedRun,
  { runId, time, isSeek, spareBuffer, slowdown }: ToWorkerMessage & { type: 'frame' },
): void {
  const { post } = ports;
  const { host } = hosted;
  const reached = isSeek ? host.simulateTowards(time, FRAME_MS) : time;
  const { simulationCost } = host;
  if (reached < time) {
    post(
      {
        type: 'reached',
        runId,
        time: reached,
        cost: simulationCost,
        ...progressOf(ports, hosted),
      },
      [],
    );
    return;
  }
  hosted.progressMs = undefined;
  const frame = host.frame(time, FRAME_MS, spareBuffer ?? undefined, slowdown);
  const transfer =
    frame.packedFrame.buffer instanceof ArrayBuffer ? [frame.packedFrame.buffer] : [];
  const summary = frame.summary && hosted.summarySender.pack(frame.summary, host.checkpoint.run);
  const eventLog = frame.eventLog && hosted.eventLog.pack(frame.eventLog);
  post({ type: 'frame', runId, ...frame, summary, eventLog, cost: simulationCost }, transfer);
}

type ChangeRequest = Extract<ToWorkerMessage, { readonly requestId: number }>;

function applyChange(host: RunHost, request: ChangeRequest): InterventionResult {
  if (request.type === 'intervene')
    return host.record(request.time, request.interventions, request.play);
  if (request.type === 'adopt') return host.adoptInterventions(request.time, request.interventions);
  if (request.type === 'repair-all') return host.repairAll(request.time, request.play);
  return host[request.type](request.time);
}

function startQuery(
  ports: RunHandlerPorts,
  hosted: HostedRun,
  { runId, query }: ToWorkerMessage & { type: 'query' },
  keepWorking: () => void,
): void {
  ports.loadQueryRunner((Runner) => {
    const postResult = (result: RunQueryResult): void =>
      ports.post({ type: 'found', runId, result }, []);
    if (!Runner) return postResult({ kind: 'failed', queryKind: query.kind, detail: '' });
    hosted.queryRunner ??= new Runner(hosted.host, ports, postResult);
    hosted.queryRunner.begin(query);
    keepWorking();
  });
}

function changeReplays(
  ports: RunHandlerPorts,
  runners: Map<number, ReplayRunner>,
  { runId, replayId, request }: ToWorkerMessage & { type: 'replay' },
  keepWorking: () => void,
): void {
  const postReply = (reply: TaskReply): void =>
    ports.post({ type: 'replayed', runId, replayId, reply }, []);
  // A null `request` ends the replays. It needs no code, but still waits for `loadQueryRunner`, so
  // that it cannot overtake an earlier message that starts the replays.
  ports.loadQueryRunner((Runner) => {
    if (!request) return void runners.delete(replayId);
    if (!Runner) return postReply({ kind: 'failed', message: 'not fetched' });
    if (!runners.has(replayId)) runners.set(replayId, new Runner.Replays(ports.wallMs, postReply));
    runners.get(replayId)!.begin(request);
    keepWorking();
  });
}

function failureMessage(runId: RunId, error: unknown): FromWorkerMessage {
  const detail = error instanceof Error ? error.message : String(error);
  const ofUserCode = error instanceof ProtocolError && { problem: error.problem };
  return { type: 'trouble', runId, why: 'broke', detail, ...ofUserCode };
}

/** Handles a message for a run that is already loaded. */
function answer(
  ports: RunHandlerPorts,
  hosted: HostedRun,
  message: ToWorkerMessage,
  keepWorking: () => void,
  register: (runId: RunId, host: RunHost) => void,
): void {
  const { host } = hosted;
  const { runId } = message;
  switch (message.type) {
    case 'frame':
      return answerFrame(ports, hosted, message);
    case 'watch':
      hosted.eventLog.reset();
      return host.subscribeEventLog(message.open);
    case 'set-focus':
      return host.setFocus(message.focus);
    case 'inspect':
      return host.subscribeInspector(message.open);
    case 'intervene':
    case 'adopt':
    case 'undo':
    case 'redo':
    case 'repair-all': {
      const result = applyChange(host, message);
      return ports.post({ type: 'intervened', runId, requestId: message.requestId, result }, []);
    }
    case 'branches':
      host.branches = message.branches;
      return;
    case 'query':
      return startQuery(ports, hosted, message, keepWorking);
    case 'preload-queries':
      return ports.loadQueryRunner(() => undefined);
    case 'rest':
      hosted.isLookaheadStopped = true;
      return;
    case 'resume':
      host.resendAll();
      return register(runId, host);
    case 'measure':
    case 'replay':
    case 'load':
    case 'drop':
  }
}

export interface RunHandler {
  readonly handle: (message: ToWorkerMessage) => void;
  /** Simulates every run again. Call this when a larger engine has loaded. */
  readonly replayRuns: () => void;
}

export function createRunHandler(ports: RunHandlerPorts): RunHandler {
  const runs = new Map<RunId, HostedRun>();
  const replays = new Map<number, ReplayRunner>();
  let scheduled = false;

  /** Runs `work`. If it throws, drops only that run, posts one error message and returns null. */
  const attempt = <T>(runId: RunId, work: () => T): T | null => {
    try {
      return work();
    } catch (error) {
      runs.delete(runId);
      ports.post(failureMessage(runId, error), []);
      return null;
    }
  };

  const keepWorking = (): void => {
    if (scheduled) return;
    scheduled = true;
    ports.defer(() => {
      scheduled = false;
      let more = false;
      const working = [...runs.values()].filter(({ isLookaheadStopped }) => !isLookaheadStopped);
      const budget = SLICE_MS / Math.max(1, working.length);
      for (const [runId, { host, isLookaheadStopped }] of runs) {
        if (!isLookaheadStopped && attempt(runId, () => host.simulateAhead(budget)) === true)
          more = true;
        if (runs.get(runId)?.queryRunner?.work(budget)) more = true;
      }
      for (const runner of replays.values()) if (runner.work(SLICE_MS)) more = true;
      if (more) keepWorking();
    });
  };

  const register = (runId: RunId, host: RunHost, summarySender = new SummarySender()): void => {
    runs.set(runId, {
      host,
      isLookaheadStopped: false,
      summarySender,
      eventLog: new EventLogSender(),
    });
    ports.post({ type: 'loaded', runId, scenario: host.scenario }, []);
  };

  const load = ({ runId, checkpoint, from = runId }: ToWorkerMessage & { type: 'load' }): void => {
    const previous = runs.get(from);
    runs.delete(from);
    const reused = previous?.host.canReuseFor(checkpoint.run) ? previous.host : undefined;
    reused?.switchToCheckpoint(checkpoint);
    register(runId, reused ?? new RunHost(checkpoint, ports), previous?.summarySender);
  };

  const handle = (message: ToWorkerMessage): void => {
    const { runId } = message;
    attempt(runId, () => {
      if (message.type === 'drop') runs.delete(runId);
      else if (message.type === 'load') load(message);
      else if (message.type === 'replay') changeReplays(ports, replays, message, keepWorking);
      const hosted = runs.get(runId);
      if (hosted) answer(ports, hosted, message, keepWorking, register);
    });
    if (runs.size > 0) keepWorking();
  };

  const replayRuns = (): void => {
    for (const [runId, { host }] of runs) {
      attempt(runId, () => {
        host.replay();
        ports.post({ type: 'upgraded', runId }, []);
      });
    }
    keepWorking();
  };

  return { handle, replayRuns };
}
